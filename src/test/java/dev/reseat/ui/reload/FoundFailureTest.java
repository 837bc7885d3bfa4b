package dev.reseat.ui.reload;

import static dev.reseat.ui.reload.PlanningDesk.CORP;
import static dev.reseat.ui.reload.PlanningDesk.PARTNERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.session.Refusal;
import dev.reseat.session.Scope;
import dev.reseat.ui.reload.plan.ConfirmView;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;

/// The nodes' answers decide what a plan says and what its buttons do.
@Headless
class FoundFailureTest {
    private static final String GENERAL = "If a standby can’t start v0.9.2";

    private final PlanningDesk desk = new PlanningDesk();

    private ReloadPlan plan(Environment environment) {
        desk.connect(environment);
        desk.snapshots.publish(SampleCluster.reachable().withRights(Example.known(Trials.all())));
        desk.selection.set(List.of(CORP, PARTNERS));
        desk.model.setScope(Scope.GLOBAL);
        return desk.planned();
    }

    private static Outcome lastLacksIt(int node) {
        return node == 4 ? new Missing(Trials.MISSING) : new Starts();
    }

    private void rehearse(IntFunction<Outcome> outcomes) {
        desk.runs.rehearsing(Trials.of(desk.planned(), outcomes));
        desk.model.rehearsal().rehearse(desk.planned());
        desk.model.rehearsal().confirm("prod-eu");
    }

    private static boolean says(ReloadPlan plan, String text) {
        return plan.checks().stream().anyMatch(c -> c.text().contains(text));
    }

    @Test
    void aFailedRehearsalIsTheFirstCheckOfThePlan() {
        assertTrue(says(plan(Environment.LOCAL), GENERAL));

        rehearse(FoundFailureTest::lastLacksIt);

        Check first = desk.planned().checks().getFirst();
        assertTrue(first.fails());
        assertTrue(
                first.text().startsWith("v0.9.2 doesn’t start on bao-4, so a reload would"),
                first::text);
        assertTrue(says(desk.planned(), GENERAL), "bao-4 restarts the other plugins too");
    }

    @Test
    void aPassedRehearsalReplacesTheGeneralWarning() {
        plan(Environment.LOCAL);

        rehearse(_ -> new Starts());

        assertFalse(desk.planned().fails());
        assertFalse(says(desk.planned(), GENERAL));
        assertTrue(says(desk.planned(), "v0.9.2 starts on all 5 nodes."));
    }

    @Test
    void whatWasNotTriedKeepsTheGeneralWarning() {
        plan(Environment.LOCAL);

        rehearse(n -> n == 4 ? new RehearsalResult.CannotTell("it is sealed") : new Starts());

        assertTrue(says(desk.planned(), GENERAL));
        assertTrue(says(desk.planned(), "It’s unknown whether v0.9.2 starts on bao-4"));
        assertTrue(says(desk.planned(), "v0.9.2 starts on bao-0, bao-1, bao-2, bao-3."));
    }

    /// Enter presses the button that has the keyboard.
    @Test
    void enterNeverSendsWhatIsKnownToFail() {
        plan(Environment.PRODUCTION);
        rehearse(FoundFailureTest::lastLacksIt);
        Toolkit.on(() -> {
            ConfirmView view = new ConfirmView(desk.model);
            Scene scene = new Scene(view);
            desk.model.review();
            scene.getRoot().applyCss();
            TextField name = (TextField) view.lookup("#reload-confirm-name");
            name.setText("prod-eu");
            name.fireEvent(new ActionEvent());
            return view;
        });
        assertEquals(List.of(), desk.runs.started());
    }

    @Test
    void theConfirmationBeginsWithTheFailureAndOffersToGoBack() {
        plan(Environment.LOCAL);
        rehearse(FoundFailureTest::lastLacksIt);
        List<String> seen =
                Toolkit.on(() -> {
                    ConfirmView view = new ConfirmView(desk.model);
                    Scene scene = new Scene(view);
                    desk.model.review();
                    scene.getRoot().applyCss();
                    Node card = view.lookup("#reload-confirm-fails");
                    Button send = (Button) view.lookup("#reload-confirm-send");
                    return List.of(
                            ((Label) card.lookup(".label")).getText(),
                            view.first().getId(),
                            send.getText(),
                            String.valueOf(send.getStyleClass().contains("primary")));
                });
        assertTrue(seen.getFirst().startsWith("v0.9.2 doesn’t start on bao-4"), seen::toString);
        assertEquals(
                List.of("reload-confirm-cancel", "Reload anyway", "false"), seen.subList(1, 4));
    }

    @Test
    void theJournaledPlanCarriesWhatTheUserOverrode() {
        plan(Environment.LOCAL);
        rehearse(FoundFailureTest::lastLacksIt);

        desk.model.review();
        desk.model.send("");

        assertTrue(desk.runs.started().getFirst().fails());
    }

    @Test
    void theNodesAreAskedWithoutARehearsal() {
        ReloadPlan before = plan(Environment.LOCAL);
        desk.runs.having(
                Trials.of(before, n -> n == 3 ? new Missing(Trials.MISSING) : new Awaited()));
        desk.selection.set(List.of());

        desk.selection.set(List.of(CORP));
        desk.model.rehearsal().askAgain(desk.planned());

        assertTrue(desk.planned().checks().getFirst().text().contains("start on bao-3"));
        assertFalse(says(desk.planned(), "starts on"), "a file is no proof of a start");
    }

    @Test
    void aRestartWhoseOwnProgramIsGoneIsKnownToFail() {
        plan(Environment.LOCAL);
        desk.selection.set(List.of(PlanningDesk.CI));
        desk.runs.having(
                Trials.of(
                        desk.planned(), n -> n == 3 ? new Missing(Trials.MISSING) : new Awaited()));
        desk.model.rehearsal().askAgain(desk.planned());

        assertTrue(says(desk.planned(), "v0.9.2 doesn’t start on bao-3"));
        Check others = desk.planned().checks().get(2);
        assertEquals(Check.Level.WARNING, others.level());
        assertTrue(others.text().endsWith("goes down."), "a restart can't be rehearsed");
    }

    /// The standby restarts them too, if it can't start the plan's own.
    @Test
    void programsOfOtherMountsThatAStandbyLacksAreNamed() {
        ReloadPlan plan = plan(Environment.LOCAL);
        PluginBuild dns = new PluginBuild("v1.6.0", "d15");
        PluginChange other = new PluginChange(PluginType.SECRET, "acme-dns", dns, dns);
        desk.runs.having(
                new RehearsalResult(
                        List.of(
                                new Finding(
                                        other, plan.nodes().get(0), new Missing(Trials.MISSING)),
                                new Finding(
                                        other, plan.nodes().get(3), new Missing(Trials.MISSING))),
                        ""));
        desk.model.rehearsal().askAgain(plan);

        assertTrue(says(desk.planned(), "Missing now: acme-dns v1.6.0 on bao-3."));
        assertFalse(desk.planned().fails(), "this plan starts something else");
    }

    @Test
    void aNodeThatHasLostTheProgramSinceTheReviewPreventsTheReload() {
        ReloadPlan before = plan(Environment.LOCAL);
        desk.runs.having(
                Trials.of(before, n -> n == 3 ? new Missing(Trials.MISSING) : new Awaited()));
        desk.model.review();
        desk.model.send("");

        assertEquals(List.of(), desk.runs.started());
        assertEquals(Refusal.Code.CHANGED, desk.model.refusal().orElseThrow().code());
        assertTrue(desk.planned().fails());
    }

    @Test
    void onProductionARehearsalWaitsForTheNameAndTheMoveNeedsItNoMore() {
        ReloadPlan plan = plan(Environment.PRODUCTION);
        desk.runs.rehearsing(Trials.of(plan, _ -> new Starts()));
        desk.model.rehearsal().rehearse(plan);
        desk.model.rehearsal().confirm("prod");
        assertEquals(Optional.empty(), desk.model.rehearsal().newestProperty().get());

        desk.model.rehearsal().confirm("prod-eu");
        desk.model.review();
        desk.model.send("");

        assertEquals(1, desk.runs.started().size());
    }
}
