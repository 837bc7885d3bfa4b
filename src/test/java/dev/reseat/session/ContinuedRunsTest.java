package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.EarlierRun;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunId;
import dev.reseat.reload.memory.ContinuedRuns;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The report for a ticket names what went before a good end.
class ContinuedRunsTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};

    private final AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 4);

    private ReloadRun run(ReloadPlan plan) throws Exception {
        return site.send(site.approved(plan));
    }

    private ReloadRun follow(NextStep.Kind kind) throws Exception {
        assertEquals(kind, site.recommended().kind());
        return run(site.plan(site.recommended()));
    }

    private static List<RunId> continued(ReloadRun run) {
        return run.plan().origin().continues().stream().map(EarlierRun::id).toList();
    }

    @Test
    void theLastRunNamesTheFailureAndTheRepairAndALaterOneNamesNothing() throws Exception {
        site.cluster.with(Program.MISSING, "bao-2");
        ReloadRun failed = site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL));
        site.cluster.with(Program.WORKS, "bao-2");
        ReloadRun repair = follow(NextStep.Kind.HEAL);
        ReloadRun rest = follow(NextStep.Kind.CONTINUE);

        assertEquals(List.of(failed.plan().id()), continued(repair));
        assertEquals(List.of(failed.plan().id(), repair.plan().id()), continued(rest));
        List<String> rows =
                site.newestReport()
                        .lines()
                        .dropWhile(line -> !line.startsWith("## Earlier runs"))
                        .filter(line -> line.startsWith("| 20"))
                        .toList();
        assertEquals(2, rows.size(), site::newestReport);
        assertTrue(
                rows.getFirst().contains("| docs-0/, docs-1/, docs-2/, docs-3/ | **partial**: ")
                        && rows.getFirst().contains("down on bao-2"),
                rows::getFirst);
        assertTrue(rows.getLast().contains("| docs-0/ | **verified**: "), rows::getLast);

        assertEquals(List.of(), continued(run(site.plan(ReloadScope.LOCAL, null, ALL))));
        assertFalse(site.newestReport().contains("Earlier runs"));
    }

    @Test
    void theLastRunAloneIsEnoughToNameAllUpToTheLimit() throws Exception {
        site.cluster.with(Program.MISSING, ALL);
        List<ReloadRun> runs =
                new ArrayList<>(
                        List.of(site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL))));
        for (int attempt = 0; attempt <= EarlierRun.MOST; attempt++) {
            ReloadPlan plan = site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL);
            runs.add(site.send(plan.continuing(ContinuedRuns.of(plan, List.of(runs.getLast())))));
        }

        assertEquals(
                runs.subList(1, EarlierRun.MOST + 1).stream().map(r -> r.plan().id()).toList(),
                continued(runs.getLast()));
        assertTrue(site.newestReport().contains("These are the last 20."));
    }

    @Test
    void aRunThatTheUserFollowsIsNamedHoweverOldItIs() throws Exception {
        site.cluster.with(Program.MISSING, "bao-2");
        ReloadRun failed = site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL));
        site.cluster.with(Program.WORKS, "bao-2");

        assertEquals(
                List.of(failed.plan().id()),
                continued(site.send(site.approvedAfterCheck(site.plan(site.recommended())))));
    }
}
