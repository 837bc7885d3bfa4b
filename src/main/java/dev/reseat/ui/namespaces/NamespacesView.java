package dev.reseat.ui.namespaces;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.LineCell;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.kit.popup.SearchPopover;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// A popup with a searchable tree of namespaces. Enter switches to the selected one.
public final class NamespacesView extends SearchPopover<NamespaceRow> {
    private static final double STEP = 16;

    private final NamespacesModel model;

    /// @param selection the selection, which a switch clears
    /// @param all the switch for the mounts of child namespaces
    /// @param elsewhere moves the focus on if the earlier owner is gone
    public NamespacesView(
            NamespacesModel model, Selection selection, CheckBox all, Runnable elsewhere) {
        super(Pos.TOP_LEFT, elsewhere, model.filterProperty());
        this.model = model;
        setId("namespaces");
        getStyleClass().add("namespaces-ground");
        field.setId("namespaces-filter");
        list.setId("namespaces-list");
        list.setAccessibleText(Messages.text("namespaces.title"));
        label(Messages.text("namespaces.prompt"), Messages.text("namespaces.nothing"));
        list.setCellFactory(
                _ -> new LineCell<>(this::line, NamespacesView::accessibleText, this::take));
        VBox.setVgrow(list, Priority.ALWAYS);
        VBox box =
                PanelWidgets.column(
                        "namespaces",
                        field,
                        list,
                        all,
                        words("namespaces-note", model.noteProperty()),
                        words("namespaces-choice", drops(selection)),
                        waiting());
        show(box);
        model.rowsProperty().subscribe(this::list);
    }

    private static ObservableValue<String> drops(Selection selection) {
        return selection
                .mountsProperty()
                .map(m -> m.isEmpty() ? "" : Messages.text("namespaces.drops", m.size()));
    }

    private static Label words(String id, ObservableValue<String> text) {
        Label label = new Label();
        label.setId(id);
        label.setWrapText(true);
        label.getStyleClass().add("muted");
        label.textProperty().bind(text);
        Visibility.whileNotEmpty(label);
        return label;
    }

    /// Creates the message about a waiting switch, with a button to cancel it.
    private CardStack waiting() {
        CardStack waiting = new CardStack("namespaces-waiting", field::requestFocus);
        model.waitingProperty()
                .subscribe(w -> waiting.show(w.map(this::waiting).stream().toList()));
        return waiting;
    }

    private Card waiting(OtherNamespace going) {
        String sentence = Messages.text("namespaces.waiting", going.namespace().label());
        return Card.banner("namespaces-waiting", Tone.ATTENTION, sentence)
                .with(
                        Action.plain(
                                "namespaces-stay", Messages.text("namespaces.stay"), model::stay));
    }

    public void open() {
        if (model.offered()) {
            model.refresh();
            open(field);
            selectCurrent();
        }
    }

    private void list(List<NamespaceRow> rows) {
        show(rows);
        selectCurrent();
    }

    private void selectCurrent() {
        if (field.getText().isBlank()) {
            List<Boolean> current = list.getItems().stream().map(NamespaceRow::current).toList();
            move(Math.max(0, current.indexOf(true)), 1);
        }
    }

    @Override
    protected void take(NamespaceRow row) {
        if (!row.current()) {
            model.go(row.namespace());
        }
        if (row.current() || model.waitingProperty().get().isEmpty()) {
            close();
        }
    }

    private static String accessibleText(NamespaceRow row) {
        return Messages.text(
                row.current() ? "namespaces.say.current" : "namespaces.say",
                row.namespace().label(),
                row.note());
    }

    private Node line(NamespaceRow row) {
        boolean flat = !field.getText().isBlank();
        Label name = PanelWidgets.label(flat ? row.namespace().label() : row.name(), "code");
        name.setMinWidth(60);
        HBox.setMargin(name, new Insets(0, 0, 0, flat ? 0 : row.depth() * STEP));
        Label note = PanelWidgets.label(row.note(), "subtle");
        note.setMinWidth(0);
        HBox line = PanelWidgets.row("list-line", name, PanelWidgets.space(), note);
        if (row.current()) {
            line.getChildren().add(1, Icon.CHECK.node(14));
        }
        return line;
    }
}
