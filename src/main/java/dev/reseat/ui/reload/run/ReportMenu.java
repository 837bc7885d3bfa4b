package dev.reseat.ui.reload.run;

import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.reload.model.ReportModel;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.MenuButton;

/// A menu to copy and save a run's report. A message tells the result.
final class ReportMenu extends MenuButton {
    private static final List<ReportFormat> FORMATS = List.of(ReportFormat.values());

    private final ReportModel report;

    ReportMenu(ReportModel report, Supplier<Optional<RunView>> shown) {
        super(Messages.text("report"));
        this.report = report;
        setId("reload-report");
        setMinWidth(USE_PREF_SIZE);
        Runnable copy = () -> shown.get().ifPresent(s -> report.copy(s, TextClipboard::copy));
        Runnable save = () -> shown.get().ifPresent(this::choose);
        getItems()
                .add(
                        PanelWidgets.menuItem(
                                "reload-report-copy", Messages.text("report.copy"), copy));
        getItems()
                .add(
                        PanelWidgets.menuItem(
                                "reload-report-save", Messages.text("report.save"), save));
    }

    private void choose(RunView run) {
        FileQuestion.ask(
                this,
                new FileQuestion.Asked(
                        Messages.text("report.title"),
                        ReportModel.name(run, FORMATS.getFirst()),
                        FORMATS.stream().map(ReportMenu::kind).toList()),
                to -> report.save(run, FORMATS.get(to.kind()), to));
    }

    private static FileQuestion.Kind kind(ReportFormat format) {
        String title =
                switch (format) {
                    case MARKDOWN -> "report.markdown";
                    case CSV -> "report.csv";
                    case JSON -> "report.json";
                };
        return new FileQuestion.Kind(Messages.text(title), format.extension());
    }
}
