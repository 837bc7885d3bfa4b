package dev.reseat.reload.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Healthy standbys of OpenBao 2.6.3 to 2.7.1 restart their core at each change.
class CoreRestartWaitTest {
    private final FakeClock clock = new FakeClock();
    private final LivingCluster cluster = new LivingCluster(Example.BAO_2_6_6, 2, clock);

    private ReloadRun run(ReloadPlan plan) throws Exception {
        RunExecution running =
                new Runner(cluster, new MemoryJournal(), clock, clock.threads())
                        .start(plan, SecretValues.NONE, _ -> {});
        running.awaitEnd();
        return running.progress().run();
    }

    private static Verdict.Word word(ReloadRun run) {
        return run.verdict().orElseThrow().word();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12, 50})
    void aSlowRestartStopsNoHealthyMove(int seconds) throws Exception {
        cluster.restartingCoresFor(Duration.ofSeconds(seconds));

        assertEquals(Verdict.Word.VERIFIED, word(run(cluster.move())));
    }

    @Test
    void norTheReloadOfAnotherBuild() throws Exception {
        cluster.tune("docs-0/", Plans.NEW.version());
        cluster.restartingCoresFor(Duration.ofSeconds(30))
                .after(1, () -> Stream.of("bao-1", "bao-2").forEach(cluster::bringBack));
        ClusterSnapshot now = cluster.snapshot();

        ReloadRun run =
                run(
                        Plans.ofMounts(
                                now, ReloadScope.LOCAL, Pace.CAREFUL, now.mounts().subList(0, 1)));

        assertEquals(Verdict.Word.VERIFIED, word(run));
    }

    /// The standbys of this fake don't follow a reload.
    @Test
    void aStandbyThatAnswersAndShowsNoChangeIsNotAwaitedForAMinute() throws Exception {
        cluster.tune("docs-0/", Plans.NEW.version());
        ClusterSnapshot now = cluster.snapshot();

        run(Plans.ofMounts(now, ReloadScope.LOCAL, Pace.CAREFUL, now.mounts().subList(0, 1)));

        assertEquals(10, clock.elapsed().toSeconds());
    }

    @Test
    void aStandbyThatStaysAwayForMoreThanAMinuteStopsIt() throws Exception {
        cluster.restartingCoresFor(Duration.ofMinutes(10));

        assertFalse(run(cluster.move()).verdict().orElseThrow().good());
        assertEquals(List.of("set docs-0/"), cluster.requests());
    }

    @Test
    void aStandbyThatHasCrashedStopsItWithoutThatWait() throws Exception {
        cluster.after(1, () -> cluster.stop("bao-2"));

        ReloadRun run = run(cluster.move());

        assertEquals(List.of("set docs-0/"), cluster.requests());
        assertTrue(run.hasStopped("bao-2"));
        assertTrue(
                clock.elapsed().compareTo(WaitTimes.FOR_CORE_RESTART) < 0,
                clock.elapsed()::toString);
    }

    @Test
    void standbysOutOfReachGetAFixedTimeBeforeTheReload() throws Exception {
        List<Duration> sent = new ArrayList<>();
        Stream.of("bao-1", "bao-2").forEach(cluster::hide);
        cluster.after(1, () -> sent.add(clock.elapsed())).after(2, () -> sent.add(clock.elapsed()));

        run(cluster.move());

        assertEquals(WaitTimes.FOR_STANDBYS, sent.getLast().minus(sent.getFirst()));
    }
}
