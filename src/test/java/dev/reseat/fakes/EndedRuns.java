package dev.reseat.fakes;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.adviser.Adviser;
import dev.reseat.reload.adviser.ConnectionRules;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.execute.RunClock;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.concurrent.Executor;

/// Asks about an ended run as a session does whose history has no other run.
public final class EndedRuns {
    private EndedRuns() {}

    public static List<NextStep> nextSteps(ReloadRun run, ClusterSnapshot now) {
        return Adviser.possible(Assessment.of(now), RunSeries.of(List.of(), run)).stream()
                .filter(step -> !ConnectionRules.proposed(step, run))
                .map(NextStep.class::cast)
                .toList();
    }

    /// Returns the steps while no part of the cluster has been read again.
    public static List<NextStep> nextSteps(ReloadRun run) {
        ReloadPlan.Origin origin = run.plan().origin();
        return nextSteps(
                run,
                ClusterSnapshot.awaited(
                        origin.traits(), origin.cluster(), origin.namespace(), origin.madeAt()));
    }

    public static List<ReloadEvent> checkAgain(
            ReloadRun run, Cluster cluster, RunClock clock, Executor threads) {
        return CheckAgain.of(run, ReloadResults.of(run).failed(), cluster, clock, threads);
    }
}
