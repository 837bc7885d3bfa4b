package dev.reseat.ui.kit;

import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Control;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/// Small widgets for the side panels.
public final class PanelWidgets {
    private static final List<String> LOOKS = List.of("primary", "danger-button");

    private PanelWidgets() {}

    public static Label label(String text, String... styleClasses) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styleClasses);
        return label;
    }

    public static Label section(String title) {
        return label(title, "section");
    }

    /// Creates a label that wraps.
    public static Label words(String text, String... styleClasses) {
        Label label = new WrappingLabel(text);
        label.getStyleClass().addAll(styleClasses);
        return label;
    }

    public static Label muted(String text) {
        return words(text, "muted");
    }

    /// Creates an input below its label.
    public static VBox field(String label, TextInputControl input) {
        Label above = label(label, "muted");
        above.setLabelFor(input);
        input.setAccessibleText(label);
        return column("field", above, input);
    }

    /// Creates a link that is never truncated.
    public static Hyperlink link(String id, String text, Runnable action) {
        Hyperlink link = new Hyperlink(text);
        link.setId(id);
        link.getStyleClass().add("link");
        link.setMinWidth(Region.USE_PREF_SIZE);
        link.setOnAction(_ -> action.run());
        return link;
    }

    /// Creates a button with an icon. Its text is the tooltip.
    public static Button iconButton(String id, Node icon, String text) {
        return iconButton(id, icon, text, text);
    }

    /// Creates a button with an icon.
    ///
    /// @param text for screen readers
    public static Button iconButton(String id, Node icon, String text, String tooltip) {
        Button button = new Button("", icon);
        button.setId(id);
        button.getStyleClass().add("icon-button");
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setAccessibleText(text);
        explain(button, tooltip);
        return button;
    }

    /// Sets the text of the tooltip. Each tooltip is a window, so a control that has nothing to say gets none.
    public static void explain(Control control, String about) {
        Tooltip tooltip = control.getTooltip();
        if (about.isEmpty()) {
            control.setTooltip(null);
        } else if (tooltip == null) {
            control.setTooltip(tooltip(about));
        } else {
            tooltip.setText(about);
        }
    }

    /// Creates a tooltip that wraps, so that a long text stays near its control.
    public static Tooltip tooltip(String about) {
        Tooltip tooltip = new Tooltip(about);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(420);
        return tooltip;
    }

    /// Sets the tooltip of a pane, which can't keep one itself.
    public static void explain(Node pane, Lazy<Tooltip> tooltip, String about) {
        if (about.isEmpty()) {
            tooltip.ifMade().ifPresent(made -> Tooltip.uninstall(pane, made));
        } else {
            tooltip.get().setText(about);
            Tooltip.install(pane, tooltip.get());
        }
    }

    /// Shows a text with short names of nodes. The tooltip has the whole ones.
    public static void shorten(Labeled control, String text, NodeNames names) {
        control.setText(names.shorten(text));
        explain(control, names.wholeIn(text));
    }

    /// Shows the whole text in the tooltip wherever the control has no room for it.
    public static void wholeInTooltip(Labeled control, Supplier<String> whole) {
        control.setOnMouseMoved(_ -> {
            boolean cut = control.isTextTruncated() || !whole.get().equals(control.getText());
            explain(control, cut ? whole.get() : "");
        });
    }

    public static Circle dot(Tone tone) {
        Circle dot = new Circle(3.5);
        dot.getStyleClass().addAll("lamp", tone.styleClass());
        return dot;
    }

    public static HBox row(String styleClass, Node... content) {
        HBox row = new HBox(content);
        row.getStyleClass().add(styleClass);
        return row;
    }

    /// Creates the title of a screen with its tools at the right.
    public static HBox heading(String title, Region tools) {
        Label words = label(title, "page-title");
        words.setMinWidth(Region.USE_PREF_SIZE);
        tools.getStyleClass().add("page-tools");

        tools.setMinWidth(0);
        HBox.setHgrow(tools, Priority.ALWAYS);
        HBox heading = row("page-heading", words, tools);
        heading.getStyleClass().add("tools-heading");
        return heading;
    }

    public static VBox column(String styleClass, Node... content) {
        VBox column = new VBox(content);
        column.getStyleClass().add(styleClass);
        return column;
    }

    /// Creates a pane that scrolls only up and down. The scroll bar stands in the content's right margin, or with the style
    /// class `bar-outside` beside the pane.
    public static ScrollPane scroll(Region content) {
        ScrollPane scroll = new ScrollPane(content);
        upAndDown(scroll, content);
        return scroll;
    }

    /// Keeps the content's width with or without a scroll bar. Otherwise the bar could change the height that decides about it.
    static void upAndDown(ScrollPane scroll, Region content) {
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        content.minWidthProperty()
                .bind(
                        Bindings.createDoubleBinding(
                                () ->
                                        scroll.getWidth()
                                                - scroll.snappedLeftInset()
                                                - scroll.snappedRightInset(),
                                scroll.widthProperty(),
                                scroll.insetsProperty()));
        // a touchpad could still scroll to the margin below the bar
        scroll.hvalueProperty().subscribe(_ -> scroll.setHvalue(0));
    }

    /// Creates a button that wraps, because names of nodes can be long. JavaFX would hide an underscore in a name, and take the next
    /// letter for a shortcut (mnemonic).
    public static Button button(String id, String text, Runnable action) {
        Button button = new WrappingButton(text);
        button.setMnemonicParsing(false);
        button.setId(id);
        button.setOnAction(_ -> action.run());
        return button;
    }

    public static MenuItem menuItem(String id, String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setId(id);
        item.setOnAction(_ -> action.run());
        return item;
    }

    public static Button primary(String id, String text, Runnable action) {
        Button button = button(id, text, action);
        button.getStyleClass().add("primary");
        return button;
    }

    /// Shows a button as the recommended one (`primary`), as a risk (`danger-button`) or plain.
    public static void emphasize(Button button, String styleClass) {
        List<String> now = button.getStyleClass();
        now.removeIf(s -> LOOKS.contains(s) && !s.equals(styleClass));
        if (!styleClass.isEmpty() && !now.contains(styleClass)) {
            now.add(styleClass);
        }
    }

    /// Creates a choice between items; select one afterwards.
    public static <T> ChoiceBox<T> choice(String id, List<T> items, Function<T, String> text) {
        ChoiceBox<T> choice = new ChoiceBox<>(FXCollections.observableArrayList(items));
        return prepared(choice, id, text);
    }

    static <T> ChoiceBox<T> prepared(ChoiceBox<T> choice, String id, Function<T, String> text) {
        // The toolkit would create and style the whole menu to measure it, at every start.
        choice.setMinWidth(0);
        choice.setPrefWidth(0);
        choice.setId(id);
        choice.setMaxWidth(Double.MAX_VALUE);
        choice.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable T item) {
                        return item == null ? "" : text.apply(item);
                    }

                    @Override
                    public T fromString(String typed) {
                        throw new UnsupportedOperationException("not editable");
                    }
                });
        return choice;
    }

    /// Creates a spacer that pushes the following nodes to the right.
    public static Region space() {
        Region space = new Region();
        HBox.setHgrow(space, Priority.ALWAYS);
        return space;
    }
}
