package dev.reseat.ui.reload;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Replies;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.Scope;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A plan in the window while a standby gives no answer.
class SilentStandbyPlanTest {
    private static final List<MountPath> DOCS = List.of(new MountPath("docs/"));
    private static final ClusterSnapshot ANSWERING =
            Plans.snapshot(Example.BAO_2_7, List.of(Example.mount("docs/", "docs", Plans.OLD)))
                    .withExternal(Example.known(ExternalMounts.NONE));
    private static final ClusterSnapshot SILENT = Replies.silent(ANSWERING, "bao-2");

    private final PlanningDesk desk = new PlanningDesk();

    SilentStandbyPlanTest() {
        FakeCluster cluster = new FakeCluster(SILENT);
        // A long lead, so that no plan waits for the list of nodes.
        cluster.leads(() -> Example.known(ServerTime.of(Instant.EPOCH, Example.START)));
        desk.snapshots.publish(SILENT);
        desk.connection.set(Optional.of(cluster.connection(Environment.LOCAL)));
        desk.selection.set(DOCS);
    }

    @Test
    void theUserHasToAcceptThatStandby() {
        desk.model.review();
        assertFalse(desk.model.confirmedBy(""));

        desk.model.unseenAcceptedProperty().set(true);
        assertTrue(desk.model.confirmedBy(""));
    }

    @Test
    void aGlobalThatTheUserChoosesNeedsNoAcceptance() {
        desk.model.setScope(Scope.GLOBAL);
        desk.model.review();

        assertTrue(desk.model.confirmedBy(""));
    }

    @Test
    void aNextStepNeedsItUntilTheStandbyAnswers() {
        desk.model.follow(NextStep.everywhere(NextStep.Kind.DUE, DOCS, SILENT), true);
        assertTrue(desk.planned().says(Check.Code.UNSEEN_NODES));

        desk.snapshots.publish(ANSWERING);
        assertTrue(desk.planned().walksAllNodes());
        assertFalse(desk.planned().says(Check.Code.UNSEEN_NODES));
    }

    @Test
    void theSamePlanOnAnotherClusterTakesTheDefaultThere() {
        ReloadPlan other = desk.planned();
        desk.model.planLike(other);

        desk.snapshots.publish(ANSWERING);

        assertTrue(desk.planned().walksAllNodes());
    }
}
