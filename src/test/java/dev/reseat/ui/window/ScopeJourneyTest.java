package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.session.Scope;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.search.PaletteRow;
import dev.reseat.ui.search.Rows;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// Each combination of `mounts` or `plugin` with a scope is sent from the window, or refused with its reason.
@Headless
class ScopeJourneyTest {
    private static final Map<Scope, String> BUTTONS =
            Map.of(
                    Scope.THIS_NODE, "#reload-scope-local",
                    Scope.GLOBAL, "#reload-scope-global",
                    Scope.NODE_BY_NODE, "#reload-scope-each");

    private final QuickRobot robot = new QuickRobot();
    private final FakeRuns runs = FakeRuns.willing();

    private WindowParts open(ServerTraits traits) {
        WindowParts parts =
                WindowParts.signedIn(
                        FakeServices.of(Toolkit.THREADS, Pictures.CLOCK),
                        new FakeCluster(SampleCluster.inRoot(traits)),
                        runs,
                        Environment.LOCAL,
                        Screen.MOUNTS,
                        1200);
        select(parts, SampleWindow.THREE);
        return parts;
    }

    private void select(WindowParts parts, List<MountPath> mounts) {
        robot.interact(() -> parts.reload().choose(mounts));
        planned(parts, p -> p.mounts().size() == mounts.size());
    }

    private static void planned(WindowParts parts, Predicate<ReloadPlan> wanted) {
        until(() ->
                !parts.reload().planning()
                        && parts.reload().stateProperty().get() instanceof ReloadState.Planning p
                        && wanted.test(p.plan()));
    }

    /// Sends by mounts and by plugin, and checks the first request and the number of nodes that get one.
    private void sends(WindowParts parts, Scope scope, String label, int asked) {
        for (boolean plugin : List.of(false, true)) {
            int before = runs.started().size();
            QuickRobot.fire(plugin ? "#reload-target-plugin" : "#reload-target-mounts");
            QuickRobot.fire(BUTTONS.getOrDefault(scope, ""));
            planned(
                    parts,
                    p ->
                            Scope.of(p.choice()) == scope
                                    && plugin
                                            == p.choice().target()
                                                    instanceof ReloadTarget.OfPlugin);
            QuickRobot.fire("#reload-review");
            until(() -> robot.shows("#reload-confirm-send"));
            assertTrue(robot.text("#reload-confirm-scope").startsWith(label), label);
            robot.interact(() -> parts.reload().unseenAcceptedProperty().set(true));
            QuickRobot.fire("#reload-confirm-send");
            until(() -> runs.started().size() > before && robot.shows("#reload-run-scope"));
            assertTrue(robot.text("#reload-run-scope").contains(label.replace(" (bao-0)", "")));
            ReloadPlan sent = runs.started().getLast();
            String what =
                    plugin
                            ? "\"plugin\":\"corp-sso\""
                            : "\"mounts\":[\"" + sent.mounts().getFirst().path() + "\"]";
            assertEquals(
                    "{" + what + (scope == Scope.GLOBAL ? ",\"scope\":\"global\"}" : "}"),
                    sent.steps().getFirst().wire().body());
            assertEquals(asked, sent.steps().stream().map(Step::asked).distinct().count());
            runs.verified().closed();
            until(() -> parts.reload().stateProperty().get() instanceof ReloadState.Ended);
            select(parts, SampleWindow.THREE);
        }
    }

    private void refuses(Scope scope, String reason) {
        assertTrue(robot.lookup(BUTTONS.getOrDefault(scope, "")).query().isDisabled());
        assertTrue(robot.shows("#reload-scope-note"));
        assertTrue(robot.text("#reload-scope-note").endsWith(reason));
    }

    @Test
    void openBaoSendsAllSix() {
        WindowParts parts = open(Example.BAO_2_7);
        assertFalse(robot.shows("#reload-scope-note"));
        sends(parts, Scope.THIS_NODE, "This node (bao-0)", 1);
        sends(parts, Scope.GLOBAL, "Global (all 5 nodes)", 1);
        sends(parts, Scope.NODE_BY_NODE, "Node by node", 5);
    }

    @Test
    void vaultEnterpriseRefusesNodeByNode() {
        WindowParts parts = open(Example.ENTERPRISE);
        refuses(Scope.NODE_BY_NODE, "what a standby runs.");
        sends(parts, Scope.THIS_NODE, "This node (bao-0)", 1);
        sends(parts, Scope.GLOBAL, "Global", 1);
    }

    @Test
    void vaultCommunityHasOnlyThisNode() {
        WindowParts parts = open(Example.VAULT_1_20);
        refuses(Scope.GLOBAL, "runs plugins on the active node only.");
        refuses(Scope.NODE_BY_NODE, "runs plugins on the active node only.");
        sends(parts, Scope.THIS_NODE, "This node (bao-0)", 1);
    }

    @Test
    void pluginIsRefusedForSomeOfItsMounts() {
        select(open(Example.BAO_2_7), SampleWindow.THREE.subList(0, 2));
        assertTrue(robot.lookup("#reload-target-plugin").query().isDisabled());
        assertEquals(
                "To reload by plugin, select exactly its mounts.",
                robot.text("#reload-target-note"));
    }

    private void reloadByName(WindowParts parts) {
        QuickRobot.fire("#reload-target-plugin");
        planned(parts, p -> p.choice().target() instanceof ReloadTarget.OfPlugin);
    }

    private void assertNextPlanHasACanary(WindowParts parts) {
        select(parts, SampleWindow.THREE);
        ReloadPlan next = plan(parts);
        assertFalse(next.choice().target() instanceof ReloadTarget.OfPlugin);
        assertEquals(Pace.CAREFUL, next.choice().pace());
    }

    private static ReloadPlan plan(WindowParts parts) {
        return Toolkit.on(
                () -> ((ReloadState.Planning) parts.reload().stateProperty().get()).plan());
    }

    @Test
    void whatSkipsTheCanaryEndsWithClear() {
        WindowParts parts = open(Example.BAO_2_7);
        ChoiceBox<?> pace = robot.lookup("#reload-pace").queryAs(ChoiceBox.class);
        robot.interact(() -> pace.getSelectionModel().selectLast());
        planned(parts, p -> p.choice().pace() == Pace.TOGETHER);
        reloadByName(parts);
        QuickRobot.fire("#reload-clear");
        assertNextPlanHasACanary(parts);
    }

    @Test
    void aReloadByNameEndsWithItsSelectionAndItsCluster() {
        WindowParts parts = open(Example.BAO_2_7);
        reloadByName(parts);
        select(parts, SampleWindow.THREE.subList(0, 2));
        assertNextPlanHasACanary(parts);

        reloadByName(parts);
        robot.interact(() -> {
            parts.model().disconnect();
            parts.model().connect().signIn();
        });
        until(() ->
                parts.model().snapshots().shownProperty().get().isPresent()
                        && !parts.model().readingProperty().get());
        assertNextPlanHasACanary(parts);
    }

    /// Shows the sample again with other nodes, and waits for the plan of it.
    private void refresh(WindowParts parts, UnaryOperator<List<Node>> change) {
        ClusterSnapshot before = SampleCluster.inRoot(Example.BAO_2_7);
        ClusterSnapshot now = before.withNodes(before.nodes().map(change));
        parts.model().snapshots().publish(now);
        until(() ->
                parts.model()
                                .snapshots()
                                .shownProperty()
                                .get()
                                .orElseThrow()
                                .snapshot()
                                .nodes()
                                .equals(now.nodes())
                        && !parts.reload().planning());
    }

    @Test
    void aRefreshLeavesTheOpenListOfNodesAlone() {
        WindowParts parts = open(Example.BAO_2_7);
        QuickRobot.fire("#reload-scope-local");
        until(() -> robot.shows("#reload-node"));
        ChoiceBox<?> list = robot.lookup("#reload-node").queryAs(ChoiceBox.class);
        robot.interact(list::show);
        List<?> seen = Toolkit.on(() -> List.copyOf(list.getItems()));
        String third = Scope.inService(SampleCluster.inRoot(Example.BAO_2_7)).get(2).name();

        refresh(parts, all -> Stream.concat(all.stream().limit(1), all.stream().skip(2)).toList());

        assertTrue(Toolkit.on(list::isShowing));
        assertEquals(seen, Toolkit.on(() -> List.copyOf(list.getItems())));
        robot.interact(() -> {
            list.getSelectionModel().select(2);
            list.hide();
        });
        planned(parts, p -> p.nodes().getFirst().name().equals(third));
        assertEquals(seen.size() - 1, Toolkit.on(() -> list.getItems().size()));
    }

    @Test
    void aRefreshKeepsWhatIsSelectedInTheRequest() {
        WindowParts parts = open(Example.BAO_2_7);
        QuickRobot.fire("#reload-details");
        until(() -> robot.shows("#reload-request-text"));
        TextArea request = robot.lookup("#reload-request-text").queryAs(TextArea.class);
        robot.interact(() -> request.selectRange(0, 4));

        refresh(parts, all -> all.subList(0, 4));

        assertEquals("http", Toolkit.on(request::getSelectedText));
    }

    @Test
    void theSearchSetsTheScope() {
        WindowParts parts = open(Example.BAO_2_7);
        robot.push(QuickRobot.SHORTCUT, KeyCode.K);
        until(() -> robot.focused("#palette-query"));
        robot.write("scope node by");
        until(() ->
                Rows.found(parts.model().palette()).size() > 1
                        && Rows.found(parts.model().palette()).get(1)
                                instanceof PaletteRow.Entry first
                        && first.title().equals("Scope: Node by node"));
        robot.push(KeyCode.ENTER);
        planned(parts, p -> p.choice().nodeByNode());
    }
}
