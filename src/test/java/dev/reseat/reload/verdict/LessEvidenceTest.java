package dev.reseat.reload.verdict;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.state.ReloadRun;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Knowing less never makes a run look better. The seed is fixed, so each run of this test plays the same bad days.
class LessEvidenceTest {
    private static final int DAYS = 80;
    private static final int SUBSETS = 30;

    private final Random random = new Random(20_261_225);

    @Test
    void takingAwayReadingsOrProbesNeverTurnsAVerdictGreenNorLetsAStepGo() throws Exception {
        int notGreen = 0;
        int stopped = 0;
        for (int day = 0; day < DAYS; day++) {
            SimulatedRun stage = new SimulatedRun();
            LivingCluster cluster = badDay(stage.clock);
            ReloadPlan plan = cluster.move();
            ReloadRun whole = stage.run(cluster, plan);
            List<ReloadEvent> events =
                    stage.journal.events().stream()
                            .filter(e -> !(e instanceof ReloadEvent.Closed))
                            .toList();
            if (whole.verdict().orElseThrow().confirmed()) {
                continue;
            }
            notGreen++;
            OptionalInt last =
                    IntStream.range(0, plan.steps().size())
                            .filter(s -> whole.steps().get(s).touched())
                            .max();
            boolean stops =
                    last.isPresent()
                            && StopConditions.after(ReloadRun.of(plan, events), last.getAsInt())
                                    .isPresent();
            stopped += stops ? 1 : 0;
            for (Set<ReloadEvent> without : choices(events)) {
                ReloadRun less =
                        ReloadRun.of(
                                plan, events.stream().filter(e -> !without.contains(e)).toList());
                String what = "day " + day + " without " + without;
                assertFalse(Verdicts.of(less).confirmed(), what);
                // With several events gone, an older probe can stand in for the one that found the
                // damage later.
                if (stops && without.size() == 1) {
                    assertTrue(StopConditions.after(less, last.getAsInt()).isPresent(), what);
                }
            }
        }
        assertTrue(notGreen > DAYS / 2 && stopped > DAYS / 4, notGreen + " and " + stopped);
    }

    @Test
    void aGreenRunNeedsTheProbesOfEveryMountOnEveryNode() throws Exception {
        SimulatedRun stage = new SimulatedRun();
        LivingCluster cluster = new LivingCluster(BAO_2_7, 3, stage.clock);
        ReloadPlan plan = cluster.move();
        ReloadRun whole = stage.run(cluster, plan);
        assertTrue(whole.verdict().orElseThrow().confirmed());
        assertEquals(9, whole.placedCells().count());
        whole.placedCells()
                .map(ReloadRun.Placed::place)
                .forEach(place -> {
                    ReloadRun less =
                            ReloadRun.of(
                                    plan,
                                    stage.journal.events().stream()
                                            .filter(e ->
                                                    !(e instanceof ReloadEvent.Probed p
                                                            && p.place().equals(place)))
                                            .toList());
                    assertFalse(Verdicts.of(less).confirmed(), place::toString);
                    assertTrue(
                            StopConditions.after(less, less.stepOf(place)).isPresent(),
                            place::toString);
                });
    }

    /// Each single reading or probe, and random sets of them.
    private List<Set<ReloadEvent>> choices(List<ReloadEvent> events) {
        List<ReloadEvent> evidence =
                events.stream()
                        .filter(e ->
                                e instanceof ReloadEvent.Read
                                        || e instanceof ReloadEvent.NotRead
                                        || e instanceof ReloadEvent.Probed)
                        .toList();
        List<Set<ReloadEvent>> choices = new ArrayList<>();
        evidence.forEach(e -> choices.add(Set.of(e)));
        for (int i = 0; i < SUBSETS; i++) {
            double share = random.nextDouble();
            choices.add(
                    evidence.stream()
                            .filter(_ -> random.nextDouble() < share)
                            .collect(Collectors.toSet()));
        }
        return choices;
    }

    private LivingCluster badDay(FakeClock clock) {
        LivingCluster cluster =
                new LivingCluster(
                        random.nextBoolean() ? BAO_2_7 : VAULT_1_20, 1 + random.nextInt(3), clock);
        String node = "bao-" + random.nextInt(3);
        Program program =
                List.of(Program.HANGS, Program.MISSING, Program.GIVES_NO_SIGN)
                        .get(random.nextInt(3));
        List<Runnable> faults =
                List.of(
                        () -> cluster.with(program, node),
                        () -> cluster.with(program, "bao-0", "bao-1", "bao-2"),
                        () -> cluster.with(program, node).lead(node),
                        () -> cluster.hide(node),
                        () -> cluster.seal(node),
                        () -> cluster.tune("docs-0/", "v3.0.0"),
                        cluster::endToken);
        return cluster.after(1 + random.nextInt(2), faults.get(random.nextInt(faults.size())));
    }
}
