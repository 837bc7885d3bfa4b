package dev.reseat.ui.search;

import dev.reseat.ui.kit.LineCell;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.popup.SearchPopover;
import dev.reseat.ui.search.PaletteModel.Found;
import dev.reseat.ui.search.PaletteRow.Entry;
import dev.reseat.ui.search.PaletteRow.Heading;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.Pos;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;

/// The search popup with a text field and its results. It closes on Escape, Enter or a click beside it.
public final class PaletteView extends SearchPopover<PaletteRow> {
    private final PaletteModel model;
    private @Nullable String waiting;

    public PaletteView(PaletteModel model, Runnable elsewhere) {
        super(Pos.TOP_CENTER, elsewhere, model.queryProperty());
        this.model = model;
        getStyleClass().add("palette-ground");
        field.setId("palette-query");
        list.setId("palette-entries");
        label(Messages.text("palette.prompt"), Messages.text("palette.nothing"));
        // until the first search has ended
        list.getPlaceholder().setVisible(false);
        list.setCellFactory(_ -> new LineCell<>(this::line, PaletteView::words, this::take));
        show(PanelWidgets.column("palette", field, list));
        model.foundProperty().addListener((_, before, now) -> show(before, now));
        list.getSelectionModel().selectedItemProperty().subscribe(this::announce);
    }

    public void open() {
        waiting = null;
        model.begin();
        open(field);
    }

    /// Shows new results. Keeps the selected one if only the data has changed.
    private void show(Found before, Found now) {
        list.getPlaceholder().setVisible(true);
        PaletteRow selected = list.getSelectionModel().getSelectedItem();
        show(now.rows());
        if (selected instanceof Entry kept && before.query().equals(now.query())) {
            List<PaletteRow> rows = now.rows();
            IntStream.range(0, rows.size())
                    .filter(i -> rows.get(i) instanceof Entry e && e.id().equals(kept.id()))
                    .findFirst()
                    .ifPresent(i -> move(i, 1));
        }
        if (now.query().equals(waiting) && model.upToDate() && isVisible()) {
            waiting = null;
            enter();
        }
    }

    /// Waits for the results of the typed text, because Enter would run a result of an earlier one.
    @Override
    protected void enter() {
        if (model.upToDate()) {
            super.enter();
        } else {
            waiting = field.getText();
        }
    }

    /// Describes the selected result for screen readers. The focus stays in the field.
    private void announce(@Nullable PaletteRow row) {
        field.setAccessibleHelp(row == null ? "" : words(row));
        field.notifyAccessibleAttributeChanged(AccessibleAttribute.HELP);
    }

    @Override
    protected boolean selectable(PaletteRow row) {
        return row instanceof Entry;
    }

    @Override
    protected void take(PaletteRow row) {
        if (row instanceof Entry entry) {
            close();
            model.run(entry);
        }
    }

    private static String words(PaletteRow row) {
        return switch (row) {
            case Heading h when h.more() ->
                    Messages.text("palette.heading.more", h.section().label(), h.count());
            case Heading h -> h.section().label();
            case Entry e when e.key().isEmpty() -> e.title() + ", " + e.beside().get();
            case Entry e -> Messages.text("palette.say.command", e.title(), e.key());
        };
    }

    private Node line(PaletteRow row) {
        return switch (row) {
            case Heading h -> PanelWidgets.row("heading-line", PanelWidgets.section(words(h)));
            case Entry e -> line(e);
        };
    }

    private HBox line(Entry e) {
        List<String> found = Fuzzy.words(model.foundProperty().get().query());
        Label detail = PanelWidgets.label(e.beside().get(), "subtle");
        detail.setMinWidth(0);
        HBox line =
                PanelWidgets.row(
                        "list-line",
                        e.icon().node(),
                        title(PaletteRow.Title.of(e.title(), found)),
                        PanelWidgets.space(),
                        detail);
        if (!e.key().isEmpty()) {
            Label key = PanelWidgets.label(e.key(), "key");
            key.setMinWidth(USE_PREF_SIZE);
            line.getChildren().add(key);
        }
        return line;
    }

    private static TextFlow title(PaletteRow.Title title) {
        TextFlow flow = new TextFlow();
        for (PaletteRow.Part part : title.parts()) {
            Text text = new Text(part.text());
            text.getStyleClass().add(part.found() ? "found" : "plain");
            flow.getChildren().add(text);
        }
        flow.setMinWidth(USE_PREF_SIZE);
        flow.setMaxHeight(USE_PREF_SIZE);
        return flow;
    }
}
