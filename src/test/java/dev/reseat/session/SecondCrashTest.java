package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A move crashes the first standby, and so does its repair. The last standby has got no request.
class SecondCrashTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWayBackIsRecommendedAlsoIfTheFirstAnswerWasLost(boolean lost) throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        site.cluster.with(Program.FAILS_TO_INITIALIZE, "bao-1", "bao-2").crashStandbys();
        if (lost) {
            site.cluster.lose(3);
        }
        site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), "bao-0", "bao-1", "bao-2"));
        site.cluster.bringBack("bao-1");
        ReloadRun repair = site.send(site.plan(site.recommended()));

        Session session = site.session();
        NextSteps steps = CheckedRun.of(session, repair, true).advice(session).steps();
        assertEquals(
                Optional.of(NextStep.Kind.GO_BACK),
                steps.recommended().map(NextSteps.Offer::kind),
                steps::toString);
    }
}
