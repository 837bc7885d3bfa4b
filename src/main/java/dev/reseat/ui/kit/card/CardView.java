package dev.reseat.ui.kit.card;

import dev.reseat.ui.kit.Children;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.Lazy;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.card.Card.Look;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.text.LocalTimes;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Draws a [Card]. Updates it in place, so that a refresh moves neither the focus nor the buttons. A screen reader reads the whole
/// card at its tab stop, and Ctrl+C copies it there.
public final class CardView extends HBox {
    private static final KeyCodeCombination COPY =
            new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private final Node info = Icon.INFO.node(15);
    private final Node warning = Icon.WARNING.node(15);
    private final VBox column = new VBox();
    private final Label title = PanelWidgets.words("");
    private final FactList facts = new FactList(this::control);
    private final FlowPane buttons = new FlowPane(8, 8);
    private final HBox head = new HBox(10);
    private final ReusedNodes<Numbered, TextLineView> lines = new ReusedNodes<>();
    private final ReusedNodes<Action, ButtonBase> controls = new ReusedNodes<>();
    private final Lazy<Tooltip> wholeNames = new Lazy<>(() -> PanelWidgets.tooltip(""));
    private Card card;

    /// The card with whole names of nodes, for the clipboard.
    private Card whole;

    /// @param step its number, if it is a step
    private record Numbered(TextLine line, int step) {}

    public CardView(String id) {
        card = Card.section(id, "");
        whole = card;
        setId(id);
        title.setId(id + "-title");
        column.getStyleClass().add("card-column");
        column.setMinWidth(0);
        // Only the card computes a minimum size. Inner containers would each lay out all texts.
        setMinHeight(USE_PREF_SIZE);
        column.setMinHeight(0);
        buttons.setMinWidth(0);
        // An HBox asks for the height at the preferred width, even if it is wider.
        buttons.setPrefWrapLength(1000);
        head.setAlignment(Pos.CENTER_LEFT);
        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
        HBox.setHgrow(column, Priority.ALWAYS);
        setOnContextMenuRequested(this::offerCopy);
        addEventHandler(
                KeyEvent.KEY_PRESSED,
                e -> {
                    if (isFocused() && COPY.match(e)) {
                        TextClipboard.copy(whole.text());
                        e.consume();
                    }
                });
    }

    private void offerCopy(ContextMenuEvent e) {
        MenuItem copy = new MenuItem(Messages.text("card.copy"));
        copy.setOnAction(_ -> TextClipboard.copy(whole.text()));
        new ContextMenu(copy).show(this, e.getScreenX(), e.getScreenY());
        e.consume();
    }

    /// Shows a newer version of the card, which has the same id and look.
    public void show(Card now) {
        show(now, NodeNames.WHOLE);
    }

    /// Shows it with short names of nodes. Its tooltip and its copy have the whole ones.
    public void show(Card now, NodeNames names) {
        whole = now;
        card = now.shortened(names);
        PanelWidgets.explain(this, wholeNames, names.wholeIn(now.text()));
        if (!TabStops.update(this, this::draw)) {
            // a button that is gone leaves the focus to its card
            requestFocus();
        }
    }

    private void draw() {
        boolean banner = card.look() == Look.BANNER;
        Children.style(this, card.look().frame, card.tone().styleClass());
        setFocusTraversable(card.look() != Look.SECTION);
        setAccessibleText(LocalTimes.in(card.accessibleText()));
        title.setText(LocalTimes.in(banner ? sentences(card) : card.title()));
        Children.style(title, "label", card.look().heading);
        List<ButtonBase> actions = controls.show(card.actions(), this::control);
        Children.set(column, banner ? List.of(title) : content(actions));
        Children.set(this, banner ? across(actions) : List.of(column));
    }

    private ButtonBase control(Action action) {
        return ActionControls.of(action, this::run);
    }

    private void run(String action) {
        card.everyAction()
                .filter(a -> a.id().equals(action))
                .findFirst()
                .ifPresent(a -> a.run().run());
    }

    /// Puts the links of a section beside its title, if it has one, and everything else below each other.
    private List<Node> content(List<ButtonBase> actions) {
        boolean titled = !card.title().isEmpty();
        boolean beside = titled && card.look() == Look.SECTION;
        List<ButtonBase> links =
                actions.stream().filter(a -> beside && a instanceof Hyperlink).toList();
        List<ButtonBase> below = actions.stream().filter(a -> !links.contains(a)).toList();
        // only a button of its own can wrap
        Children.set(buttons, below.size() > 1 ? below : List.of());
        if (beside) {
            Children.set(head, Stream.concat(Stream.of(title), links.stream()).toList());
        }
        facts.show(card.facts());
        List<Node> content = new ArrayList<>();
        if (titled) {
            content.add(beside ? head : title);
        }
        content.addAll(
                lines.show(
                        IntStream.range(0, card.lines().size())
                                .mapToObj(i -> new Numbered(card.lines().get(i), card.step(i)))
                                .toList(),
                        n -> new TextLineView(n.line, n.step, this::control, getId() + "-quote")));
        if (!card.facts().isEmpty()) {
            content.add(facts);
        }
        content.addAll(below.size() > 1 ? List.of(buttons) : below);
        return content;
    }

    private static String sentences(Card banner) {
        return Stream.concat(Stream.of(banner.title()), banner.lines().stream().map(TextLine::text))
                .collect(Collectors.joining(" "));
    }

    private List<Node> across(List<ButtonBase> actions) {
        List<Node> parts = new ArrayList<>();
        parts.add(card.tone().compareTo(Tone.ATTENTION) < 0 ? info : warning);
        parts.add(column);
        // the text wraps instead
        actions.forEach(a -> a.setMinWidth(USE_PREF_SIZE));
        parts.addAll(actions);
        return parts;
    }
}
