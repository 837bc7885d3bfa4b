package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Pace;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.PlanSample;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plan and confirmation say the important things first, and keep the rest in one fold.
@Headless
class CalmPlanTest {
    static Stream<ServerTraits> servers() {
        return Stream.of(Example.BAO_2_7, Example.VAULT_1_20);
    }

    private static SampleWindow plan(SampleWindow window, List<MountPath> mounts) {
        window.shown(1280, 800);
        window.laidOut();
        return settled(window.choose(mounts));
    }

    private static SampleWindow usual(ServerTraits traits) {
        ClusterSnapshot sample = SampleCluster.inRoot(traits);
        return plan(SampleWindow.staging(sample.withRights(Example.known(Trials.all()))), THREE);
    }

    private static SampleWindow settled(SampleWindow window) {
        for (int pulses = 0; pulses < 3; pulses++) {
            window.arrange();
        }
        return window;
    }

    private static Node node(SampleWindow window, String id) {
        return window.laidOut().lookup(id);
    }

    /// Returns the text as it is drawn, so that what is cut is missing.
    private static String drawn(SampleWindow window, String id) {
        return Gallery.visible(node(settled(window), id))
                .flatMap(n ->
                        n instanceof Text t
                                ? Stream.of(t.getText().replace("\n", ""))
                                : Stream.empty())
                .collect(Collectors.joining("|"));
    }

    private static void assertSays(String text, String... words) {
        assertEquals(List.of(), Stream.of(words).filter(w -> !text.contains(w)).toList(), text);
    }

    @ParameterizedTest
    @MethodSource("servers")
    @Tag("layout")
    void theUsualPlanNeedsNoScrolling(ServerTraits traits) {
        Toolkit.run(() -> {
            SampleWindow window = usual(traits);
            ScrollPane scroll = (ScrollPane) node(window, "#reload-scroll");
            assertEquals(
                    traits.nodesTakeTurns(),
                    node(window, "#reload-risks") == null,
                    "node by node has no risk");
            assertTrue(
                    scroll.getContent().getLayoutBounds().getHeight()
                            <= scroll.getViewportBounds().getHeight());
            assertTrue(
                    Gallery.visible(scroll)
                            .noneMatch(n -> n.getStyleClass().contains("scroll-bar")));
            assertFalse(node(window, "#reload-below").isVisible(), "they are in sight");
        });
    }

    @Test
    @Tag("layout")
    void theRowsHaveOneHeightAndOneLeftEdge() {
        Toolkit.run(() -> {
            SampleWindow window = usual(Example.BAO_2_7);
            List<Bounds> rows =
                    Stream.of(
                                    node(window, "#reload-target-mounts").getParent(),
                                    node(window, "#reload-scope-local").getParent(),
                                    node(window, "#reload-version"),
                                    node(window, "#reload-pace"))
                            .map(n -> n.localToScene(n.getLayoutBounds()))
                            .toList();
            assertEquals(
                    1,
                    rows.stream().map(b -> List.of(b.getMinX(), b.getHeight())).distinct().count(),
                    rows::toString);
        });
    }

    @ParameterizedTest
    @MethodSource("servers")
    void evenAfterAFailedRehearsalThereAreTwoLinksAtMost(ServerTraits traits) {
        Toolkit.run(() -> {
            SampleWindow window = usual(traits);
            assertTrue(links(window, "#reload-panel") <= 2);
            window.runs.rehearsing(Trials.of(window.plan(), _ -> new Missing(Trials.MISSING)));
            window.press("#reload-rehearse");
            assertTrue(links(window, "#reload-panel") <= 2);
            assertTrue(links(window.press("#reload-review"), "#reload-confirm") <= 2);
            window.press("#reload-confirm-cancel").press("#reload-details");
            assertSays(drawn(window, "#reload-panel"), Trials.MISSING.strip(), "Copy path");
        });
    }

    private static long links(SampleWindow window, String id) {
        return Gallery.visible(node(window, id)).filter(Hyperlink.class::isInstance).count();
    }

    @Test
    void theRiskOfLogsStandsBesideTheirCheckBoxBeforeItIsOn() {
        Toolkit.run(() -> {
            SampleWindow window = usual(Example.BAO_2_7).press("#reload-details");
            assertFalse(((CheckBox) node(window, "#plan-logs")).isSelected());
            assertFalse(window.cluster.logsAllowed());
            assertSays(drawn(window, "#reload-panel"), "stall the cluster");
        });
    }

    @Test
    void planAndConfirmationSayThatLogsAreReadOnlyWhileTheyAre() {
        Toolkit.run(() -> {
            SampleWindow window = usual(Example.BAO_2_7);
            window.press("#reload-details").press("#plan-logs").press("#reload-details");
            assertTrue(window.cluster.logsAllowed());
            assertSays(drawn(window, "#reload-panel"), "reads the nodes’ logs");
            assertSays(
                    drawn(window.press("#reload-review"), "#reload-confirm"),
                    "reads the nodes’ logs",
                    "stall the cluster");

            window.press("#reload-confirm-cancel");
            window.press("#reload-details").press("#plan-logs").press("#reload-details");
            assertFalse(window.cluster.logsAllowed());
            assertFalse(drawn(window, "#reload-panel").contains("logs"));
            assertFalse(drawn(window.press("#reload-review"), "#reload-confirm").contains("logs"));
        });
    }

    @Test
    void builtinsAreNotPromisedACanary() {
        Toolkit.run(() -> {
            List<MountPath> builtins = List.of(MountPath.secret("kv"), MountPath.secret("pki-int"));
            SampleWindow window = plan(SampleWindow.connected(), builtins);
            assertEquals(1, window.plan().steps().size());
            assertEquals("All together", drawn(window, "#reload-pace"));
        });
    }

    @ParameterizedTest
    @MethodSource("servers")
    void theConfirmationCanBeReadWithoutThePanel(ServerTraits traits) {
        Toolkit.run(() -> {
            SampleWindow window = plan(PlanSample.window(traits), PlanSample.MOUNTS);
            window.press("#reload-scope-local").press("#reload-review");
            assertSays(
                    drawn(window, "#reload-confirm"),
                    "Reload corp-sso v0.9.2?",
                    "Cluster|payments-prod",
                    PlanSample.CONTEXT,
                    "Namespace|root",
                    "Scope|This node (" + PlanSample.HOST + ")",
                    PlanSample.LONG + "|v0.9.1 → |v0.9.2");
        });
    }

    @Test
    void theConfirmationListsEightRowsAndCountsTheRest() {
        Toolkit.run(() -> {
            ClusterSnapshot many = SampleCluster.large(30);
            List<MountPath> teams =
                    many.mounts().stream()
                            .map(Mount::path)
                            .filter(p -> p.value().startsWith("team-0"))
                            .toList();
            SampleWindow window = plan(SampleWindow.staging(many), teams).press("#reload-review");
            assertEquals(
                    8, ((ListView<?>) node(window, "#reload-confirm-mounts")).getItems().size());
            assertSays(drawn(window, "#reload-confirm"), "and 22 more", "Plugins|kv, pki");
        });
    }

    @Test
    @Tag("layout")
    void aLongNameOfTheChosenNodeIsShownInFull() {
        Toolkit.run(() -> {
            SampleWindow window = plan(PlanSample.window(Example.BAO_2_7), PlanSample.MOUNTS);
            assertEquals(
                    PlanSample.HOST + " · active",
                    drawn(window.press("#reload-scope-local"), "#reload-node"));
            assertTrue(
                    node(window, "#reload-node").getLayoutBounds().getHeight()
                            > node(window, "#reload-pace").getLayoutBounds().getHeight());
        });
    }

    @Test
    void everyControlHasANameForScreenReaders() {
        Toolkit.run(() -> {
            SampleWindow window =
                    usual(Example.BAO_2_7).press("#reload-scope-local").press("#reload-details");
            assertNamed(window, "#reload-panel");
            assertEquals("Scope: Global", name(node(window, "#reload-scope-global")));
            assertNamed(window.press("#reload-review"), "#reload-confirm");
        });
    }

    private static String name(Node node) {
        return node.queryAccessibleAttribute(AccessibleAttribute.TEXT) instanceof String s ? s : "";
    }

    private static void assertNamed(SampleWindow window, String id) {
        List<Node> stops = TabStops.in((Parent) node(settled(window), id));
        assertTrue(stops.size() > 3, stops::toString);
        assertEquals(List.of(), stops.stream().filter(n -> name(n).isBlank()).toList());
    }

    @Test
    void theKeyboardAloneChoosesThePaceAndReloads() {
        KeyboardWindow window = KeyboardWindow.at(Screen.MOUNTS, Environment.PRODUCTION, 1280);
        window.act(() -> window.model.selection().set(THREE));
        tabTo(window, "#reload-pace").type(KeyCode.SPACE);
        ChoiceBox<?> pace = (ChoiceBox<?>) window.node("#reload-pace");
        QuickRobot.until(pace::isShowing);
        window.type(KeyCode.DOWN).type(KeyCode.ENTER);
        tabTo(window, "#reload-details").type(KeyCode.SPACE);
        tabTo(window, "#reload-review").type(KeyCode.SPACE);
        if (window.robot.shows("#reload-confirm-unseen")) {
            tabTo(window, "#reload-confirm-unseen").type(KeyCode.SPACE);
        }
        tabTo(window, "#reload-confirm-name").robot.write("bao.eu.example.com");
        window.type(KeyCode.ENTER);
        QuickRobot.until(() -> !window.runs.started().isEmpty());
        assertEquals(Pace.ONE_BY_ONE, window.runs.started().getFirst().choice().pace());
    }

    private static KeyboardWindow tabTo(KeyboardWindow window, String id) {
        for (int keys = 0; keys < 80 && !window.robot.focused(id); keys++) {
            window.type(KeyCode.TAB);
        }
        assertTrue(window.robot.focused(id), id);
        return window;
    }
}
