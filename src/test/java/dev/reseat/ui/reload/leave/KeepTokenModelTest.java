package dev.reseat.ui.reload.leave;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.ui.reload.PlanningDesk;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.TokenFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Leaving while the auth mount is down that has issued the token.
class KeepTokenModelTest {

    private final PlanningDesk desk = new PlanningDesk();
    private final List<String> done = new ArrayList<>();
    private boolean refused;
    private final KeepTokenModel model =
            new KeepTokenModel(
                    desk.model, () -> refused, mount -> done.add("repair " + mount.fullPath()));

    private FakeCluster signIn(String error) {
        ExternalMounts.Row row =
                Example.running("bao-0", "", "auth/corp/", Plans.OLD).withDown(error);
        ClusterSnapshot now =
                Plans.snapshot(
                                Example.BAO_2_7,
                                List.of(Example.mount("auth/corp/", "docs", Plans.OLD)))
                        .withToken(
                                Example.known(
                                        new TokenFacts(
                                                "ann",
                                                List.of(),
                                                null,
                                                0,
                                                Namespace.ROOT,
                                                "auth/corp/login",
                                                false)))
                        .withExternal(Example.known(Example.external(row)));
        FakeCluster cluster = new FakeCluster(now);
        desk.snapshots.publish(now);
        desk.connection.set(Optional.of(cluster.connection(Environment.LOCAL)));
        return cluster;
    }

    private boolean mayLeave() {
        return model.mayLeave(() -> done.add("left"));
    }

    @Test
    void theUserIsAskedAndCanSeeTheNextStepOrLeaveAnyway() {
        signIn("backend is nil").issued(Optional::empty);
        assertFalse(mayLeave());
        model.showNextStep();
        assertFalse(mayLeave());
        model.giveUp();
        assertEquals(List.of("repair auth/corp/", "left"), done);
        assertEquals(List.of(), desk.runs.started());
    }

    @Test
    void nobodyIsAskedWhileTheMountWorks() {
        signIn("").issued(Optional::empty);
        assertTrue(mayLeave());
    }

    @Test
    void orIfTheTokenWasEnteredOrHasEnded() {
        FakeCluster cluster = signIn("backend is nil");
        assertTrue(mayLeave());
        cluster.issued(Optional::empty);
        refused = true;
        assertTrue(mayLeave());
    }
}
