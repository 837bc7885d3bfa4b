package dev.reseat.ui.reload;

import static dev.reseat.ui.reload.PlanningDesk.CORP;
import static dev.reseat.ui.reload.PlanningDesk.PARTNERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Conditions for sending a plan: the typed name, and an unchanged cluster.
class ConfirmingTest {
    private final PlanningDesk desk = new PlanningDesk();

    @Test
    void aPlanThatTheChoiceHasLeftBehindCannotBeSent() {
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP));
        desk.hold();
        desk.selection.set(List.of(PARTNERS));
        desk.model.review();
        desk.model.send("");
        desk.letGo();
        assertFalse(desk.model.confirmedBy(""));
        assertEquals(List.of(), desk.runs.started());
    }

    @Test
    void aNodeThatCannotBeSeenHasToBeAcceptedInEachConfirmation() {
        desk.connect(Environment.LOCAL);
        ClusterSnapshot all = SampleCluster.reachable();
        desk.snapshots.publish(
                all.withNodes(
                        all.nodes()
                                .map(nodes ->
                                        nodes.stream()
                                                .map(n ->
                                                        n.active()
                                                                ? n
                                                                : n.failed(Example.refused()))
                                                .toList())));
        desk.selection.set(List.of(CORP));
        desk.model.review();
        desk.model.unseenAcceptedProperty().set(true);
        desk.model.cancel();
        desk.model.review();

        desk.model.send("");
        assertEquals(List.of(), desk.runs.started());

        desk.model.unseenAcceptedProperty().set(true);
        desk.model.send("");
        assertEquals(1, desk.runs.started().size());
    }

    private void refreshSlowly(ClusterSnapshot picture) {
        desk.hold();
        desk.snapshots.publish(picture);
    }

    @Test
    void aClickDuringARefreshIsSentOnceTheNewPictureSaysTheSame() {
        desk.review(Environment.LOCAL, CORP);
        refreshSlowly(SampleCluster.reachable());
        assertTrue(desk.model.confirmedBy(""), "a refresh that says the same disables nothing");
        desk.model.send("");
        assertEquals(
                List.of(), desk.runs.started(), "it is not known yet whether it says the same");
        assertTrue(desk.model.heldProperty().get());
        assertFalse(desk.model.confirmedBy(""), "one click is enough");
        desk.letGo();
        assertEquals(1, desk.runs.started().size());
        assertFalse(desk.model.heldProperty().get());
    }

    @Test
    void aClickDuringARefreshIsForgottenWhenTheNewPictureDiffersOrThePersonGoesBack() {
        desk.review(Environment.LOCAL, CORP);
        refreshSlowly(SampleCluster.denied());
        desk.model.send("");
        desk.letGo();
        assertEquals(List.of(), desk.runs.started());
        assertFalse(desk.model.heldProperty().get());
        desk.model.cancel();
        desk.snapshots.publish(SampleCluster.reachable());
        desk.model.review();
        refreshSlowly(SampleCluster.reachable());
        desk.model.send("");
        desk.model.cancel();
        desk.letGo();
        desk.model.review();
        assertEquals(List.of(), desk.runs.started());
        assertTrue(desk.model.confirmedBy(""));
    }

    @Test
    void aNameFinishedDuringARefreshCounts() {
        desk.review(Environment.PRODUCTION, CORP);
        refreshSlowly(SampleCluster.reachable());
        assertTrue(desk.model.confirmedBy("prod-eu"));
        assertFalse(desk.model.confirmedBy("prod-e"));
    }

    @Test
    void aProtectedConnectionWithoutANameIsNotConfirmedByTypingNothing() {
        desk.connect(Environment.PRODUCTION);
        desk.connection.set(
                desk.connection
                        .get()
                        .map(c ->
                                Example.connection(
                                        c.cluster(), " ", c.environment(), c.address())));
        desk.selection.set(List.of(CORP));
        desk.model.review();
        assertFalse(desk.model.confirmedBy(""));
        assertFalse(desk.model.confirmedBy(" "));
    }

    @Test
    void onProductionTheNameMustBeTyped() {
        desk.review(Environment.PRODUCTION, CORP);
        desk.model.send("");
        desk.model.send("prod-e");
        assertEquals(List.of(), desk.runs.started());
        assertFalse(desk.model.confirmedBy("prod-e"));
        assertTrue(desk.model.confirmedBy("prod-eu"));
        desk.model.send("prod-eu");
        assertEquals(1, desk.runs.started().size());
    }

    @Test
    void whileItIsConfirmedAClusterThatChangedHoldsThePlanBack() {
        desk.review(Environment.LOCAL, CORP);
        desk.snapshots.publish(SampleCluster.reachable());
        assertTrue(desk.model.confirmedBy(""), "the same picture once more changes nothing");
        desk.snapshots.publish(SampleCluster.denied());
        assertFalse(desk.model.confirmedBy(""));
        desk.model.send("");
        assertEquals(List.of(), desk.runs.started());
        ReloadState.Confirming c =
                assertInstanceOf(ReloadState.Confirming.class, desk.model.stateProperty().get());
        desk.model.cancel();
        assertEquals(c.newer().orElseThrow(), desk.planned());
    }

    @Test
    void theTicketIsInTheReportAndEndsWithItsRun() {
        desk.review(Environment.LOCAL, CORP);
        desk.model.noteProperty().set("CHG-7");
        desk.model.send("");
        assertEquals("CHG-7", desk.runs.started().getFirst().origin().note());
        desk.runs.sent(0).done(0).closed();
        desk.model.done();
        desk.selection.set(List.of(CORP));
        desk.model.review();
        assertEquals("", desk.model.noteProperty().get());
    }

    @Test
    void aTypedTicketOutlastsACancelButNotAnotherSelectionOrConnection() {
        desk.review(Environment.LOCAL, CORP);
        desk.model.noteProperty().set("CHG-7");
        desk.model.cancel();
        desk.model.review();
        assertEquals("CHG-7", desk.model.noteProperty().get());
        desk.model.cancel();
        desk.selection.set(List.of(PlanningDesk.CI));
        assertEquals("", desk.model.noteProperty().get());
        desk.model.noteProperty().set("CHG-8");
        desk.disconnect();
        assertEquals("", desk.model.noteProperty().get());
    }

    @Test
    void onlyANextStepOfARunTakesOverItsTicket() {
        desk.review(Environment.LOCAL, CORP, PlanningDesk.PARTNERS);
        desk.model.noteProperty().set("CHG-7");
        desk.model.send("");
        desk.refuse();
        FollowUp next = desk.model.nextSteps().of(desk.runs.run(), true).offers().getFirst().step();

        desk.model.follow(next);
        desk.model.review();
        assertEquals("CHG-7", desk.model.noteProperty().get());

        desk.model.cancel();
        desk.model.follow(
                new NextStep(
                        NextStep.Kind.HEAL,
                        List.of(PlanningDesk.CI),
                        ReloadScope.LOCAL,
                        List.of(),
                        null));
        assertEquals("", desk.model.noteProperty().get());
    }

    @Test
    void aReloadCanBeCanceledWhileTheNodesAreAsked() {
        desk.review(Environment.LOCAL, CORP);
        desk.hold();
        desk.model.send("");
        assertInstanceOf(ReloadState.Starting.class, desk.model.stateProperty().get());

        desk.model.cancel();
        assertEquals(1, desk.planned().mounts().size());
        desk.letGo();
        assertEquals(List.of(), desk.runs.started());
    }
}
