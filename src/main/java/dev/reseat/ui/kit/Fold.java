package dev.reseat.ui.kit;

import dev.reseat.ui.text.Messages;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// A link that shows and hides what belongs to it. Stays as the user left it when its words change.
public final class Fold extends VBox {
    private final ButtonBase link;
    private final Label summary = PanelWidgets.words("", "muted");
    private final Lazy<Node> content;
    private Runnable fill = () -> {};

    public Fold(String id, Node content) {
        this(id, () -> content);
    }

    /// @param content is created when the user unfolds it for the first time
    public Fold(String id, Supplier<Node> content) {
        this(PanelWidgets.link(id, "", () -> {}), content);
        link.setWrapText(true);
        link.setMinWidth(0);
        // otherwise they would be cut instead of wrapped
        link.maxWidthProperty().bind(widthProperty());
        summary.maxWidthProperty().bind(widthProperty());
        FlowPane head = new FlowPane(8, 2, link, summary);
        head.setMinWidth(0);
        getChildren().setAll(head);
    }

    private Fold(ButtonBase link, Supplier<Node> content) {
        this.content = new Lazy<>(content);
        this.link = link;
        getStyleClass().add("fold");
        Visibility.whileNotEmpty(summary);
        link.setOnAction(_ -> open(!isOpen()));
        link.setAccessibleHelp(Messages.text("fold.closed"));
    }

    /// Creates the one fold of a plan or a run.
    public static Fold details(String id, Supplier<Node> content) {
        return row(id, Messages.text("fold.details"), content);
    }

    /// Creates a row with a chevron, a title, and the [#summary] at the right.
    public static Fold row(String id, String title, Supplier<Node> content) {
        Button button = PanelWidgets.button(id, title, () -> {});
        button.getStyleClass().setAll("fold-button", "strong");
        button.setGraphic(Icon.FORWARD.node(14));
        Fold fold = new Fold(button, content);
        fold.getStyleClass().add("details-fold");
        fold.summary.setOnMouseClicked(_ -> button.fire());
        fold.getChildren().setAll(new PairPane(button, fold.summary));
        return fold;
    }

    /// Says what is inside, in a few words.
    public void summary(String beside) {
        title(link.getText(), beside);
    }

    /// Names the link.
    ///
    /// @param beside what is inside, in a few words; may be empty
    public void title(String text, String beside) {
        link.setText(text);
        summary.setText(beside);
        link.setAccessibleText(beside.isEmpty() ? text : text + ": " + beside);
    }

    /// Sets what updates the content, which happens only while it is open.
    public void fill(Runnable newest) {
        fill = newest;
        if (isOpen()) {
            fill.run();
        }
    }

    public boolean isOpen() {
        return getChildren().size() > 1;
    }

    /// Adds the content to the window or removes it, because the toolkit would style and lay out hidden content, too.
    public void open(boolean shown) {
        if (shown && !isOpen()) {
            fill.run();
            getChildren().add(content.get());
        } else if (!shown && isOpen()) {
            getChildren().removeLast();
        }
        if (link.getGraphic() != null) {
            link.getGraphic().setRotate(shown ? 90 : 0);
        }
        link.setAccessibleHelp(Messages.text(shown ? "fold.open" : "fold.closed"));
    }
}
