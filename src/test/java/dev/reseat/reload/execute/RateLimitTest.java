package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.ScriptedCluster.own;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// A quota of the server delays a run, but doesn't end it half-way.
class RateLimitTest {
    private static final VaultFailure LIMITED =
            new VaultFailure.RateLimited(
                    Example.tried(), "rate limit quota exceeded", Duration.ofSeconds(7));

    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void theListOfNodesIsReadAgainAfterTheTimeThatTheServerTells() throws Exception {
        ReloadPlan plan = SimulatedRun.local(2);
        ScriptedCluster cluster = stage.cluster(plan);
        AtomicInteger refused = new AtomicInteger();
        cluster.nodes(() ->
                cluster.sends().size() == 1 && refused.getAndIncrement() < 2
                        ? new Part.Unreadable<>(LIMITED)
                        : known(Example.threeNodes()));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Word.VERIFIED, SimulatedRun.word(run));
        assertEquals(2, cluster.sends().size());
        assertTrue(
                Duration.between(Example.START, stage.clock.now()).toSeconds() >= 14,
                stage.clock.now()::toString);
    }

    @Test
    void aMountIsReadAgainToo() throws Exception {
        ReloadPlan plan = SimulatedRun.local(1);
        AtomicInteger refused = new AtomicInteger();
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((_, _, since) ->
                                refused.getAndIncrement() == 0
                                        ? new MountReading.NotReadable(LIMITED)
                                        : own(since == null ? OLD : NEW));

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
    }

    @Test
    void aLimitWithoutAnEndStopsTheRun() throws Exception {
        ReloadPlan plan = SimulatedRun.local(1);
        ScriptedCluster cluster = stage.cluster(plan).nodes(() -> new Part.Unreadable<>(LIMITED));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(0, cluster.sends().size());
        assertTrue(run.stopped().orElseThrow().why().contains("rate limit"));
    }
}
