package dev.reseat.session;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialResult;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Site;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Carries out what a [Session] has approved, and checks nothing itself. So only a session may start a run or a rehearsal here.
/// All calls block, except [#connected] and [#leave].
public interface Runs {
    /// Returns the past runs. Empty if there is no journal yet.
    Optional<RunHistory> history();

    /// Tells a new connection what the journal knows of its mounts, and removes what an interrupted rehearsal left there.
    void connected(Connection on);

    /// Starts a run. Returns once it has started or failed to.
    ///
    /// @param secrets the values that the plan's requests need and no plan contains
    /// @param publish receives each change: one call per event, in order, possibly before this returns
    StartResult start(
            Connection on, ReloadPlan plan, SecretValues secrets, Consumer<Progress> publish);

    /// Leaves a run whose user has disconnected. It sends no further request, unless the user wants it to finish.
    void leave(RunId run);

    /// Reads what has gone wrong on a cluster from the history. Cheap while no run has changed.
    Ledger memory(Site cluster) throws JournalException;

    /// Reads the runs that a plan may follow: those of the day before it in its namespace, since one had trouble. The oldest comes
    /// first.
    List<ReloadRun> before(ReloadPlan plan) throws JournalException;

    /// Finds the newest run that has overtaken a series. See [RunSeries#overtakenBy].
    Optional<ReloadRun> overtaking(RunSeries series) throws JournalException;

    /// Adds to recent runs the reports of Vault Enterprise that came after their verdicts.
    void readLateReports(Connection on, Site cluster);

    /// Waits by the clock of the runs.
    void pause(Duration time);

    /// Checks an ended run again.
    ///
    /// @return the events to append
    List<ReloadEvent> checkAgain(Connection on, ReloadRun run);

    /// Asks each node if it has the programs of these builds. Changes nothing there.
    ///
    /// @return no findings if the token may not ask
    RehearsalResult askNodes(Connection on, List<PlannedNode> nodes, List<PluginChange> builds);

    /// Makes some trials at once, before their plan changes anything.
    ///
    /// @return empty if an earlier one still waits at this cluster; no results if the connection has ended
    Optional<List<TrialResult>> tryFirst(Connection on, ReloadPlan plan, List<Trial> trials);

    /// Tries the plan's new plugin versions on every node, without touching its mounts.
    RehearsalResult rehearse(Connection on, ReloadPlan plan, Consumer<RehearsalResult> publish);
}
