package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.table.ExportFormat;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.text.Messages;
import java.util.List;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The context menu of a table and its shortcuts.
final class TableMenu<R extends Row> {
    private static final List<ExportFormat> EXPORTED =
            List.of(ExportFormat.CSV, ExportFormat.JSON, ExportFormat.TEXT);

    private final RowTable<R> table;
    private final TableModel<R> model;

    TableMenu(RowTable<R> table, TableModel<R> model) {
        this.table = table;
        this.model = model;
    }

    void bind(TableKeys keys) {
        keys.on("Shortcut+C", () -> copy(ExportFormat.TEXT));
        keys.on("Shortcut+Shift+C", () -> copy(ExportFormat.CSV));
        keys.on("Shortcut+Alt+C", () -> copy(ExportFormat.JSON));
        keys.on("Shortcut+E", this::export);
    }

    ContextMenu menu(boolean selects) {
        ColumnMenus columns = new ColumnMenus(model, table::openFilter);
        MenuItem toggle = columns.item("toggle", "table.toggle", table::toggle);
        MenuItem all = columns.item("tick-all", "table.all", table::tickAll);
        Menu copyAll = new Menu(Messages.text("table.copy.all"));
        copyAll.setId(model.name() + "-copy-all");
        for (ExportFormat form : ExportFormat.values()) {
            Runnable copy = () -> copy(List.copyOf(table.getItems()), form);
            copyAll.getItems().add(columns.item("copy-all-" + form.extension(), form.key(), copy));
        }
        ContextMenu menu =
                new ContextMenu(
                        columns.item("open", "table.open", table::openFirst),
                        toggle,
                        all,
                        new SeparatorMenuItem(),
                        columns.item("copy", "table.copy", () -> copy(ExportFormat.TEXT)),
                        columns.item("copy-csv", "table.copy.csv", () -> copy(ExportFormat.CSV)),
                        columns.item("copy-json", "table.copy.json", () -> copy(ExportFormat.JSON)),
                        copyAll,
                        columns.item("export", "table.export", this::export));
        toggle.setVisible(selects);
        all.setVisible(selects);
        return menu;
    }

    private void copy(ExportFormat form) {
        copy(table.rowsToCopy(), form);
    }

    private void copy(List<R> rows, ExportFormat form) {
        model.export().copy(table.copiedColumns(), rows, form, TextClipboard::copy);
    }

    private void export() {
        String title = Messages.text("table.export.title");
        String proposed = model.export().proposed(EXPORTED.getFirst());
        List<FileQuestion.Kind> kinds =
                EXPORTED.stream()
                        .map(f -> new FileQuestion.Kind(Messages.text(f.key()), f.extension()))
                        .toList();
        FileQuestion.ask(table, new FileQuestion.Asked(title, proposed, kinds), this::save);
    }

    private void save(FileQuestion.Answer to) {
        model.export()
                .save(
                        table.copiedColumns(),
                        List.copyOf(table.getItems()),
                        EXPORTED.get(to.kind()),
                        to);
    }
}
