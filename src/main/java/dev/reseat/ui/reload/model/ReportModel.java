package dev.reseat.ui.reload.model;

import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import java.time.ZoneOffset;
import java.util.function.Consumer;

/// Copies and saves reports of a run. Creates them in the background. Uses the window's own data, so a report works even without
/// a journal entry.
public final class ReportModel {
    private static final String FAILED = Messages.text("report.failed");

    private final UiServices services;

    public ReportModel(UiServices services) {
        this.services = services;
    }

    /// Suggests a file name, such as `reseat-2026-11-24-verified.md`. The date is the run's start in UTC.
    public static String name(RunView shown, ReportFormat format) {
        Journal.Stored stored = stored(shown);
        var begun = shown.since() == null ? stored.plan().origin().madeAt() : shown.since();
        String verdict =
                shown.run()
                        .verdict()
                        .map(Verdict::word)
                        .map(w -> "-" + w.label().replace(' ', '-'))
                        .orElse("");
        return "reseat-"
                + begun.atOffset(ZoneOffset.UTC).toLocalDate()
                + verdict
                + "."
                + format.extension();
    }

    public void copy(RunView shown, Consumer<String> clipboard) {
        services.notifications()
                .showResultOf(
                        () -> {
                            String text =
                                    services.history().report(stored(shown), ReportFormat.MARKDOWN);
                            services.threads().fx().execute(() -> clipboard.accept(text));
                            return Messages.text("report.copied");
                        },
                        FAILED);
    }

    public void save(RunView shown, ReportFormat format, FileQuestion.Answer to) {
        services.notifications()
                .showResultOf(
                        () -> {
                            String text = services.history().report(stored(shown), format);
                            String trouble =
                                    services.files().write(to.file(), text, to.confirmed());
                            return trouble.isEmpty()
                                    ? Messages.text("report.saved", to.file())
                                    : trouble;
                        },
                        FAILED);
    }

    private static Journal.Stored stored(RunView shown) {
        return new Journal.Stored(shown.run().plan(), shown.events().all());
    }
}
