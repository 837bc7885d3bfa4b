package dev.reseat.ui.table;

import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.function.Consumer;

/// Copies rows to the clipboard or saves them to a file. Formats them in the background. FX thread only; needs no toolkit.
public final class TableExport<R extends Row> {
    private static final String FAILED = Messages.text("table.export.failed");

    private final String name;
    private final UiServices services;

    TableExport(String name, UiServices services) {
        this.name = name;
        this.services = services;
    }

    public void copy(
            List<Column<R>> columns, List<R> rows, ExportFormat form, Consumer<String> clipboard) {
        services.notifications()
                .showResultOf(
                        () -> {
                            String text = form.write(columns, rows);
                            services.threads().fx().execute(() -> clipboard.accept(text));
                            return Messages.text("table.copied", rows.size());
                        },
                        FAILED);
    }

    public void save(
            List<Column<R>> columns, List<R> rows, ExportFormat form, FileQuestion.Answer to) {
        services.notifications()
                .showResultOf(
                        () -> {
                            String text = form.write(columns, rows);
                            String trouble =
                                    services.files().write(to.file(), text, to.confirmed());
                            return trouble.isEmpty()
                                    ? Messages.text("table.exported", rows.size(), to.file())
                                    : trouble;
                        },
                        FAILED);
    }

    /// Suggests a file name, such as `mounts-2026-11-24.csv`.
    public String proposed(ExportFormat form) {
        return name
                + "-"
                + services.clock().instant().atZone(services.clock().getZone()).toLocalDate()
                + "."
                + form.extension();
    }
}
