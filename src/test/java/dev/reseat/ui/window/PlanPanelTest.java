package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.reload.ReloadPanelView;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The plan in the smallest window.
@Headless
class PlanPanelTest {
    /// Lays out the plan for mounts whose paths are as long as they get, after a failed rehearsal.
    private static Scene plan(int percent) {
        SampleWindow window =
                SampleWindow.staging(
                        SampleCluster.stretched(5).withRights(Example.known(Trials.all())));
        window.model.textPercentProperty().set(percent);
        Scene scene = window.shown(900, 640);
        window.laidOut();
        List<MountPath> corp =
                SampleCluster.stretched(5).mounts().stream()
                        .filter(m -> m.plugin().equals("corp-sso"))
                        .map(Mount::path)
                        .toList();
        window.choose(corp).arrange();
        ReloadPlan plan = window.plan();
        window.runs.rehearsing(
                Trials.of(plan, n -> n == 4 ? new Missing(Trials.MISSING) : new Starts()));
        window.press("#reload-rehearse");
        for (int pulses = 0; pulses < 3; pulses++) {
            window.laidOut();
        }
        return scene;
    }

    private static Stream<Node> below(Scene scene, String id) {
        return scene.lookup(id).lookupAll("*").stream().filter(Node::isVisible);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 200})
    @Tag("layout")
    void theSmallestWindowShowsItWhole(int percent) {
        Toolkit.run(() -> {
            Scene scene = plan(percent);
            assertEquals(List.of(), cut(scene), "no path and no version is cut");
            Bounds mounts = bounds(scene.lookup("#reload-mounts"));
            Bounds button = bounds(scene.lookup("#reload-review"));
            assertTrue(scene.lookup("#reload-scroll .scroll-bar:vertical").isVisible());
            assertEquals(button.getMinX(), mounts.getMinX(), 0.5, "the same edges");
            assertEquals(button.getMaxX(), mounts.getMaxX(), 0.5, "the same edges");
            if (percent == 100) {
                Bounds result = bounds(scene.lookup("#reload-rehearsal-0"));
                assertTrue(
                        bounds(scene.lookup("#reload-scroll")).contains(result),
                        "the answer to the button is in sight");
            }
        });
    }

    private static List<String> cut(Scene scene) {
        Bounds list = bounds(scene.lookup("#reload-mounts"));
        List<Text> texts =
                below(scene, "#reload-mounts")
                        .filter(n -> n instanceof Text)
                        .map(Text.class::cast)
                        .toList();
        assertTrue(texts.size() > 3, texts::toString);
        return texts.stream()
                .filter(t -> bounds(t).getMaxX() > list.getMaxX() || shortened(t))
                .map(Text::getText)
                .toList();
    }

    private static boolean shortened(Text text) {
        return text.getParent() instanceof Label l
                && !l.getText().equals(text.getText().replace("\n", ""));
    }

    private static void assertSeenAtOnce(Scene scene, String... ids) {
        ScrollPane scroll = (ScrollPane) scene.lookup("#reload-scroll");
        assertEquals(0, scroll.getVvalue());
        for (String id : ids) {
            Bounds seen = bounds(scene.lookup(id));
            assertTrue(
                    seen.getHeight() > 0 && seen.getMaxY() <= bounds(scroll).getMaxY(),
                    () -> id + " " + seen);
        }
    }

    @Test
    @Tag("layout")
    void theLowestWindowShowsScopeVersionAndTheNumberOfRisks() {
        Toolkit.run(() -> {
            SampleWindow window =
                    SampleWindow.staging(
                            SampleCluster.full().withRights(Example.known(Trials.all())));
            Scene scene = window.shown(900, 460);
            window.laidOut();
            window.choose(SampleWindow.THREE).arrange();
            window.laidOut();
            window.laidOut();
            assertSeenAtOnce(scene, "#reload-scope-global", "#reload-version");
            assertTrue(scene.lookup("#reload-below").isVisible());

            ScrollPane scroll = (ScrollPane) scene.lookup("#reload-scroll");
            Bounds page = bounds(scroll);
            scroll.setVvalue(1);
            window.laidOut();
            assertFalse(scene.lookup("#reload-below").isVisible(), "the user has scrolled down");
            assertEquals(page, bounds(scroll));
        });
    }

    @Test
    void aNewVersionOffersOneTestReadForAllMounts() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.staging(SampleCluster.reachable());
            window.cluster.testing((_, _) -> new TestResult.Works(List.of("max_ttl"), 0));
            window.shown(1280, 800);
            window.choose(SampleWindow.THREE).arrange();
            String path = window.plan().mounts().getFirst().path() + "config";
            window.press("#reload-details")
                    .write("#reload-test-path", path)
                    .press("#reload-test-try");
            assertEquals(
                    List.of("auth/corp-partners/config", "auth/corp/config", "auth/corp-ci/config"),
                    window.plan().mounts().stream()
                            .map(m -> String.valueOf(m.testRead()))
                            .toList());
        });
    }

    @Test
    @Tag("layout")
    void anotherPlanOpensAtItsTop() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.staging(SampleCluster.full());
            Scene scene = Pictures.scene(window.parts.window(), Theme.LIGHT, 900, 640);
            window.choose(SampleWindow.THREE).arrange();
            window.press("#reload-details").laidOut();
            ScrollPane scroll = (ScrollPane) scene.lookup("#reload-scroll");
            scroll.setVvalue(1);
            window.press("#reload-scope-each").laidOut();
            assertTrue(scroll.getVvalue() > 0.5, "the user is still choosing");
            window.choose(SampleWindow.THREE.subList(0, 2)).laidOut();
            assertEquals(0, scroll.getVvalue());
        });
    }

    @Test
    void aMissingRightComesFirstAndReloadingIsNotRecommended() {
        Toolkit.run(() -> {
            SampleWindow window =
                    SampleWindow.staging(
                            SampleCluster.full()
                                    .withRights(
                                            Example.known(
                                                    new Capabilities(
                                                            Map.of(
                                                                    Capabilities.RELOAD,
                                                                    Set.of())))));
            Scene scene = Pictures.scene(window.parts.window(), Theme.LIGHT, 1280, 800);
            window.choose(SampleWindow.THREE).arrange();
            List<String> said =
                    below(scene, "#reload-denied")
                            .filter(n -> n instanceof Text)
                            .map(n -> ((Text) n).getText())
                            .toList();
            assertEquals(
                    List.of(
                            "Your token lacks update on sys/plugins/reload/backend, so the server will refuse the reload.",
                            "Ask for a policy that allows this, or sign in with another token."),
                    said);
            Node reload = scene.lookup("#reload-review");
            assertFalse(reload.isDisabled(), "only the server knows for certain");
            assertFalse(reload.getStyleClass().contains("primary"));
        });
    }

    @Test
    void theKeyboardFollowsARehearsalToItsResult() {
        Toolkit.run(() -> {
            SampleWindow window =
                    SampleWindow.staging(
                            SampleCluster.full().withRights(Example.known(Trials.all())));
            Scene scene = Pictures.scene(window.parts.window(), Theme.LIGHT, 1280, 800);
            window.choose(SampleWindow.THREE).arrange();
            window.runs.rehearsing(Trials.of(window.plan(), _ -> new Missing(Trials.MISSING)));
            scene.lookup("#reload-rehearse").requestFocus();
            window.press("#reload-rehearse");
            Node result = scene.lookup("#reload-rehearsal-0");
            assertTrue(result.getAccessibleText().startsWith("v0.9.2 doesn’t start on bao-0"));
            assertSame(result, scene.getFocusOwner());
            Button again = (Button) scene.lookup("#reload-rehearse");
            assertEquals("Check again", again.getText());
            ((ReloadPanelView) scene.lookup("#reload-panel")).focusButton();
            assertSame(again, scene.getFocusOwner(), "not the button that reloads anyway");
        });
    }

    private static Bounds bounds(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }
}
