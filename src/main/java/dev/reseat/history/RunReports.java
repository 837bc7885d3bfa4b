package dev.reseat.history;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// Renders runs as JSON, CSV and Markdown.
public final class RunReports {
    /// Name and version of the document format, for programs that read it.
    static final String FORMAT = "reseat-run/1";

    private final ZoneId zone;

    /// Writes the times of a page for people in this computer's time zone.
    public RunReports() {
        this(ZoneId.systemDefault());
    }

    RunReports(ZoneId zone) {
        this.zone = zone;
    }

    /// Renders a running, ended or interrupted run, ending in a line break.
    public String render(Journal.Stored run, ReportFormat format) {
        return switch (format) {
            case JSON -> json(run);
            case CSV -> CsvReport.of(run.run());
            case MARKDOWN -> MarkdownReport.of(run, zone);
        };
    }

    private record Document(
            String format,
            ObjectNode plan,
            List<ReloadEvent> events,
            List<CellEntry> cells,
            boolean closed,
            Verdict verdict) {}

    private record CellEntry(
            String mount,
            String node,
            String state,
            @Nullable PluginBuild before,
            @Nullable PluginBuild after,
            long evidence,
            @Nullable Instant time,
            String why) {}

    private static String json(Journal.Stored stored) {
        ReloadRun run = stored.run();
        List<ReloadEvent> events = stored.events();
        // A run without an end gets the verdict that its events support now.
        Verdict verdict =
                events.reversed().stream()
                        .filter(ReloadEvent.Closed.class::isInstance)
                        .map(e -> ((ReloadEvent.Closed) e).verdict())
                        .findFirst()
                        .orElseGet(() -> Verdicts.of(run));
        return StoredJson.plain()
                        .writerWithDefaultPrettyPrinter()
                        .writeValueAsString(
                                new Document(
                                        FORMAT,
                                        StoredJson.tree(stored.plan()),
                                        events,
                                        run.placedCells().map(RunReports::line).toList(),
                                        run.verdict().isPresent(),
                                        verdict))
                + "\n";
    }

    private static CellEntry line(ReloadRun.Placed placed) {
        Cell cell = placed.cell();
        return new CellEntry(
                placed.mount().path().value(),
                placed.node().name(),
                cell.state().word(),
                cell.before(),
                cell.seen(),
                cell.evidence(),
                cell.at(),
                why(cell.state()));
    }

    /// Returns the evidence for a state or the obstacle. Empty if its word says it all.
    static String why(CellState state) {
        return (state instanceof CellState.Verified ? "now runs " : "") + state.detail();
    }
}
