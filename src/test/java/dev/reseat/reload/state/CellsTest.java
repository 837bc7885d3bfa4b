package dev.reseat.reload.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tables of cells with more than one block of rows.
class CellsTest {
    private static final Cell SEEN = Cell.unknown("cut off");

    private static final ReloadPlan PLAN = plan();
    private static final int MOUNTS = PLAN.mounts().size();

    private static ReloadPlan plan() {
        ClusterSnapshot snapshot = LargeCluster.of(400);
        ReloadTarget all =
                new ReloadTarget.OfMounts(
                        snapshot.mounts().stream()
                                .filter(m -> !m.singleton())
                                .map(Mount::path)
                                .toList());
        return Plans.planner(() -> SampleCluster.READ)
                .plan(
                        Assessment.of(snapshot),
                        new ReloadChoice(all, ReloadScope.GLOBAL, Pace.CAREFUL),
                        Example.destination("prod-eu", SampleCluster.ADDRESS));
    }

    @Test
    void aChangeIsSeenWhereItIsAndNowhereElseAndNotInTheTableBefore() {
        Cells before = Cells.of(PLAN);
        for (int mount : List.of(0, 127, 128, 255, MOUNTS - 1)) {
            Cells after = before.with(new CellRef(mount, 1), SEEN);
            for (int m = 0; m < MOUNTS; m++) {
                assertEquals(m == mount ? SEEN : before.at(m, 1), after.at(m, 1), "mount " + m);
                if (m != mount) {
                    assertSame(before.row(m), after.row(m));
                    assertEquals(before.countsOfMount(m), after.countsOfMount(m));
                }
            }
            assertEquals(
                    1,
                    after.countsOfMount(mount).unknown() - before.countsOfMount(mount).unknown());
            assertEquals(1, after.counts().unknown() - before.counts().unknown());
            assertEquals(Cell.WAITING, before.at(mount, 1));
        }
    }

    @Test
    void manyRowsOfAllBlocksChangeAtOnce() {
        Cells before = Cells.of(PLAN);
        List<Integer> even = IntStream.range(0, MOUNTS).filter(m -> m % 2 == 0).boxed().toList();
        Cells after = before.withAll(even, (_, node, old) -> node == 0 ? SEEN : old);
        for (int m = 0; m < MOUNTS; m++) {
            assertEquals(m % 2 == 0 ? SEEN : Cell.WAITING, after.at(m, 0), "mount " + m);
        }
        assertEquals(even.size(), after.countsOf(0).unknown() - before.countsOf(0).unknown());
        assertEquals(Cell.WAITING, before.at(0, 0));
    }

    @Test
    void oneReadingTouchesOneRowOfARun() {
        RecordedCalls sent = new RecordedCalls(PLAN);
        PLAN.steps().forEach(s -> sent.step(s.number(), RecordedCalls.DONE));
        ReloadRun before = sent.run();
        ReloadRun after =
                before.after(
                        new ReloadEvent.Read(
                                before.last() + 1,
                                SampleCluster.READ,
                                new CellRef(200, 0),
                                Plans.NEW,
                                3));

        for (int m = 0; m < MOUNTS; m++) {
            boolean same = before.cells().row(m).equals(after.cells().row(m));
            assertEquals(m != 200, same, "mount " + m);
        }
        assertSame(before.cells().at(200, 1), after.cells().at(200, 1));
        assertSame(before.cells().row(0), after.cells().row(0));
        assertSame(before.steps(), after.steps());
    }
}
