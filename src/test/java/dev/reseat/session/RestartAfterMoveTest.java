package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.RunName;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A mount has moved. Its version is then chosen again, as the window does after each registration.
class RestartAfterMoveTest {
    private static final String MOUNT = "docs-0/";

    private final AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);
    private ReloadRun move;

    @BeforeEach
    void moves() throws Exception {
        move = site.send(site.planFor(MOUNT, Plans.NEW));
    }

    private NextSteps afterMove() {
        Session session = site.session();
        return session.nextSteps(session.series(move), session.read());
    }

    @Test
    void onlyAChangeOfVersionIsCalledAMove() {
        assertEquals("Move of docs to v2.0.0: docs-0/", RunName.title(move.plan()));
        assertEquals(
                "Reload of docs v2.0.0: docs-0/", RunName.title(site.planFor(MOUNT, Plans.NEW)));

        site.cluster.unregister(Plans.NEW);
        site.cluster.register(new PluginBuild(Plans.NEW.version(), "c".repeat(64)));

        assertEquals(
                "Reload of docs v2.0.0 → another binary: docs-0/",
                RunName.title(site.planFor(MOUNT, Plans.NEW)));
    }

    @Test
    void theMoveKeepsItsWayBackAfterAGoodRestart() throws Exception {
        site.send(site.planFor(MOUNT, Plans.NEW));

        assertEquals(1, afterMove().of(NextStep.Kind.GO_BACK).size());
    }

    @Test
    void aRestartThatFailsOvertakesTheMove() throws Exception {
        site.cluster.fail(Plans.NEW, MOUNT, "bao-0");
        site.send(site.planFor(MOUNT, null));

        assertInstanceOf(Recommendation.Later.class, afterMove().best());
    }

    @Test
    void anotherMoveOvertakesIt() throws Exception {
        site.send(site.planFor(MOUNT, Plans.OLD));

        assertInstanceOf(Recommendation.Later.class, afterMove().best());
    }
}
