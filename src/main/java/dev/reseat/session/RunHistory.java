package dev.reseat.session;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads past runs from this computer's journal. All calls block, so call them on background threads. They throw a
/// [JournalException] if the journal or a run can't be read.
public interface RunHistory {
    /// Lists the newest runs on any cluster, newest first.
    List<Journal.Summary> recent(int limit) throws JournalException;

    /// Lists the newest runs that touched an item of this cluster, newest first.
    List<Journal.Summary> touching(TouchedItem what, Site site, int limit) throws JournalException;

    /// Reads a complete run; empty if the journal no longer has it.
    Optional<Journal.Stored> read(RunId run) throws JournalException;

    /// Reads the runs of these rows, and leaves out any whose record can't be used.
    default Stream<ReloadRun> runs(List<Journal.Summary> rows) {
        return rows.stream()
                .flatMap(row -> {
                    try {
                        return read(row.run()).map(Journal.Stored::run).stream();
                    } catch (JournalException | RuntimeException e) {
                        System.getLogger(RunHistory.class.getName())
                                .log(System.Logger.Level.WARNING, "a run is left out", e);
                        return Stream.empty();
                    }
                });
    }

    /// Returns true if the newest registration of a build on a cluster named environment variables. No server tells.
    default boolean hasVariables(Site site, PluginChange change) {
        return RegisteredVariables.read(this, site, change.type(), change.plugin())
                .has(change.to());
    }

    /// Creates a report, also of a run that the journal doesn't have.
    String report(Journal.Stored run, ReportFormat format);
}
