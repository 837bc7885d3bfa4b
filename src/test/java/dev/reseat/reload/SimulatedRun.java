package dev.reseat.reload;

import static dev.reseat.fakes.Example.BAO_2_7;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.Cluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Parts for simulating a run: a clock that the test moves, a journal in memory, and a cluster that follows a script.
public final class SimulatedRun {
    public final FakeClock clock = new FakeClock();
    public final MemoryJournal journal = new MemoryJournal();

    /// Published progress, oldest first.
    public final List<Progress> shown = Collections.synchronizedList(new ArrayList<>());

    /// A careful plan for every node; each mount would change its build.
    public static ReloadPlan global(int mounts) {
        return Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, mounts);
    }

    /// A plan for the active node, one mount after the other; each would change its build.
    public static ReloadPlan local(int mounts) {
        return Plans.changing(BAO_2_7, ReloadScope.LOCAL, Pace.ONE_BY_ONE, mounts);
    }

    /// The verdict's word; fails if the run wasn't closed.
    public static Word word(ReloadRun run) {
        return run.verdict().orElseThrow().word();
    }

    /// A cluster on this clock in which the plan succeeds.
    public ScriptedCluster cluster(ReloadPlan plan) {
        return new ScriptedCluster(plan, clock);
    }

    /// A runner with this clock and this journal.
    public Runner runner(Cluster cluster) {
        return new Runner(cluster, journal, clock, clock.threads());
    }

    /// Starts a run and returns at once.
    public RunExecution start(Cluster cluster, ReloadPlan plan) throws JournalException {
        return runner(cluster).start(plan, SecretValues.NONE, shown::add);
    }

    /// Runs a plan to its end.
    public ReloadRun run(Cluster cluster, ReloadPlan plan) throws Exception {
        RunExecution running = start(cluster, plan);
        running.awaitEnd();
        assertTrue(running.ended());
        return running.progress().run();
    }

    /// Checks an ended run again.
    public ReloadRun again(ReloadRun run, Cluster cluster) {
        ReloadRun later = run;
        for (ReloadEvent e : EndedRuns.checkAgain(run, cluster, clock, clock.threads())) {
            later = later.after(e);
        }
        return later;
    }
}
