package dev.reseat.reload.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.session.Scope;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A policy that refuses a reload without `scope=global`, although Reseat couldn't read that.
class RefusedScopeTest {

    private final FakeClock clock = new FakeClock();
    private final LivingCluster cluster = new LivingCluster(Example.BAO_2_7, 1, clock);

    private ReloadRun refusedMove(ReloadChoice choice) throws JournalException {
        cluster.refuse(2, new Answer.Refused(403, "permission denied", "no policy allows it"));
        return new Runner(cluster, new MemoryJournal(), clock, Runnable::run)
                .start(Plans.of(cluster.snapshot(), choice), SecretValues.NONE, _ -> {})
                .progress()
                .run();
    }

    private ReloadChoice walk() {
        return Plans.moving(
                Plans.atNodes(cluster.snapshot(), Example.threeNodes()).choice(),
                Plans.NEW.version());
    }

    @Test
    void theSameMoveIsOfferedGlobally() throws JournalException {
        ReloadChoice global =
                RefusedScope.globally(refusedMove(walk()), Assessment.of(cluster.snapshot()))
                        .orElseThrow();
        assertEquals(
                List.of(Scope.GLOBAL, Plans.NEW.version()),
                Arrays.asList(Scope.of(global), global.version()));
    }

    @Test
    void notIfTheTokenHasLostItsRight() throws JournalException {
        ReloadRun run = refusedMove(walk());
        ClusterSnapshot after =
                cluster.snapshot().withRights(Example.known(new Capabilities(Map.of())));
        assertEquals(Optional.empty(), RefusedScope.globally(run, Assessment.of(after)));
    }

    @Test
    void notAfterAGlobalRun() throws JournalException {
        assertEquals(
                Optional.empty(),
                RefusedScope.globally(
                        refusedMove(cluster.move().choice()), Assessment.of(cluster.snapshot())));
    }
}
