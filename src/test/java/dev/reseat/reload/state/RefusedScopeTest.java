package dev.reseat.reload.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.session.ChoiceBuilder;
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
        NextSteps next = Plans.after(RunSeries.of(refusedMove(walk())), cluster.snapshot());

        ReloadChoice global =
                ChoiceBuilder.of(next.recommended().orElseThrow().step(), Pace.CAREFUL);
        assertEquals(
                List.of(Scope.GLOBAL, Plans.NEW.version()),
                Arrays.asList(Scope.of(global), global.version()));
        assertEquals(1, next.of(NextStep.Kind.GO_BACK).size());
    }

    @Test
    void notOnceThatWasRefusedToo() throws JournalException {
        ReloadRun first = refusedMove(walk());
        cluster.refuse(3, new Answer.Refused(403, "permission denied", "no policy allows it"));
        RunSeries both = new RunSeries(List.of(first, refusedMove(cluster.move().choice())));

        assertEquals(
                Optional.empty(),
                Plans.after(both, cluster.snapshot())
                        .recommended()
                        .filter(o -> o.kind() != NextStep.Kind.GO_BACK));
    }

    @Test
    void notIfTheTokenHasLostItsRight() throws JournalException {
        ReloadRun run = refusedMove(walk());
        ClusterSnapshot after =
                cluster.snapshot().withRights(Example.known(new Capabilities(Map.of())));
        assertFalse(RefusedScope.needsGlobal(run, Assessment.of(after)));
    }

    @Test
    void notAfterAGlobalRun() throws JournalException {
        assertFalse(
                RefusedScope.needsGlobal(
                        refusedMove(cluster.move().choice()), Assessment.of(cluster.snapshot())));
    }
}
