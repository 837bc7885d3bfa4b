package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.FixedAppearance;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.session.Scope;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.FocusRings;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.TabWalk;
import dev.reseat.ui.window.fixtures.TabWalk.Stop;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The tab order. It contains every control exactly once, in reading order, and only visible ones.
@Tag("pictures")
@Headless
class TabOrderTest {
    /// The parts of the window in reading order.
    private static final List<String> PARTS =
            List.of(
                    ".header",
                    ".rail",
                    ".connect-side",
                    ".connect-form",
                    ".page",
                    ".evidence-pane",
                    ".panel",
                    ".status-line");

    private static final FocusRings RINGS = new FocusRings();

    private static void check(KeyboardWindow window) {
        check(window, assertSameWayBack(window.scene));
    }

    /// Checks only one way, because both have the same rule and this takes half as long.
    private static void checkOneWay(KeyboardWindow window) {
        List<Stop> stops = new TabWalk(window.scene).forwards();
        assertSeen(stops);
        check(window, stops);
    }

    private static void check(KeyboardWindow window, List<Stop> stops) {
        Toolkit.run(() -> assertReadingOrder(stops));
        assertRings(window.scene, stops);
    }

    private static List<Stop> assertSameWayBack(Scene scene) {
        TabWalk walk = new TabWalk(scene);
        List<Stop> stops = walk.forwards();
        assertSeen(stops);
        assertEquals(TabWalk.names(stops), TabWalk.names(walk.backwards()), "the way back");
        return stops;
    }

    private static void assertRings(Scene scene, List<Stop> stops) {
        List<Node> fresh = RINGS.fresh(stops.stream().map(Stop::node).toList());
        for (Theme theme : fresh.isEmpty() ? List.<Theme>of() : List.of(Theme.DARK, Theme.LIGHT)) {
            List<String> missing =
                    Toolkit.on(() -> {
                        FixedAppearance.of(theme).applyTo(scene);
                        return FocusRings.missing(fresh);
                    });
            assertEquals(List.of(), missing, () -> "look the same with the keyboard, " + theme);
        }
    }

    private static int part(Node node) {
        for (Node n = node; n != null; n = n.getParent()) {
            for (String name : n.getStyleClass()) {
                int at = PARTS.indexOf("." + name);
                if (at >= 0) {
                    return at;
                }
            }
        }
        throw new AssertionError(TabWalk.name(node) + " is in no part of the window");
    }

    /// Checks that the stops are in reading order. They start somewhere in the middle of the window, so the order may wrap once.
    private static void assertReadingOrder(List<Stop> stops) {
        List<Node> nodes = new ArrayList<>(stops.stream().map(Stop::node).toList());
        int begin = 0;
        for (int i = 1; i < nodes.size(); i++) {
            if (goesBack(nodes.get(i - 1), nodes.get(i))) {
                begin = i;
            }
        }
        Collections.rotate(nodes, -begin);
        for (int i = 1; i < nodes.size(); i++) {
            Node before = nodes.get(i - 1);
            Node now = nodes.get(i);
            assertFalse(
                    goesBack(before, now),
                    () ->
                            TabWalk.name(now)
                                    + " comes after "
                                    + TabWalk.name(before)
                                    + " in "
                                    + TabWalk.names(stops));
        }
    }

    private static boolean goesBack(Node before, Node now) {
        int from = part(before);
        int to = part(now);
        if (from != to) {
            return to < from;
        }
        boolean together = scrolled(before).equals(scrolled(now));
        Bounds a = place(together ? before : scrolled(before).orElse(before));
        Bounds b = place(together ? now : scrolled(now).orElse(now));
        boolean above = b.getMaxY() <= a.getMinY() + 1;
        boolean beside =
                Math.min(a.getMaxY(), b.getMaxY()) - Math.max(a.getMinY(), b.getMinY())
                        > Math.min(a.getHeight(), b.getHeight()) / 2;
        return above || (beside && b.getMaxX() <= a.getMinX() + 1);
    }

    private static Bounds place(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    /// Returns the scroll pane around a node. Its position is stable, but the node's position changes while scrolling.
    private static Optional<Node> scrolled(Node node) {
        Node n = node;
        while (n != null && !(n instanceof ScrollPane)) {
            n = n.getParent();
        }
        return Optional.ofNullable(n);
    }

    private static KeyboardWindow window() throws Exception {
        return window(Screen.MOUNTS);
    }

    private static KeyboardWindow window(Screen place) throws Exception {
        return KeyboardWindow.at(place, Environment.PRODUCTION, 1280);
    }

    @Test
    void throughConnect() throws Exception {
        check(KeyboardWindow.connect(FakeSignIn.to(new FakeCluster(SampleCluster.reachable()))));
    }

    @Test
    void overTheBoardAndThePlanBesideIt() throws Exception {
        KeyboardWindow window = window(Screen.BOARD);
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        check(window);
    }

    @Test
    void overTablesAndTheDetailsBesideThem() throws Exception {
        KeyboardWindow window = window();
        window.act(() -> {
            window.model.mounts().table().data().filterProperty().set("corp");
            window.model.mounts().table().data().facetProperty().set(1);
        });
        check(window);
        window.act(() ->
                window.model
                        .detailsHistory()
                        .open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        checkOneWay(window);
        window.go(Screen.PLUGINS);
        window.act(() ->
                window.model
                        .detailsHistory()
                        .open(new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso")));
        checkOneWay(window);
        checkOneWay(window.go(Screen.NODES).type(KeyCode.ENTER));
    }

    @Test
    void throughARunAndItsResults() throws Exception {
        KeyboardWindow window = window();
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.act(() -> {
            window.parts.reload().review();
            window.parts.reload().send("bao.eu.example.com");
            window.runs.verified().closed();
        });
        check(window.type(KeyCode.TAB));
        check(window.go(Screen.RESULTS));
    }

    /// A dialog keeps the focus inside.
    @Test
    void aQuestionKeepsTheKeyboardAndLeadsItRoundBothWays() throws Exception {
        KeyboardWindow window = window();
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.act(() -> window.parts.reload().setScope(Scope.GLOBAL));
        window.act(() -> window.parts.reload().review());
        window.at("#reload-confirm-name").robot.write("bao.eu.example.com");
        List<Stop> stops = assertSameWayBack(window.scene);
        assertEquals(
                "#reload-confirm-name #reload-confirm-cancel #reload-confirm-send #reload-confirm-mounts #reload-confirm-risks #reload-confirm-note",
                TabWalk.names(stops));
        assertRings(window.scene, stops);
    }

    /// In a narrow window, the side panel covers the screen. It must close when a covered control gets the focus.
    @Test
    void inANarrowWindowNothingIsCoveredWhileItHasTheKeyboard() throws Exception {
        KeyboardWindow window = KeyboardWindow.at(Screen.BOARD, Environment.PRODUCTION, 900);
        for (Screen place : List.of(Screen.BOARD, Screen.MOUNTS)) {
            window.go(place);
            window.act(() -> window.model.selection().set(SampleWindow.THREE));
            window.act(() -> window.parts.window().workspace().panel().show());
            assertSeen(new TabWalk(window.scene).forwards());
            assertFalse(Toolkit.on(() -> window.parts.window().workspace().panel().shows()));
            window.act(() -> window.parts.window().workspace().panel().show());
            assertSeen(new TabWalk(window.scene).backwards());
        }
        window.go(Screen.MOUNTS);
        window.act(() ->
                window.model
                        .detailsHistory()
                        .open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        assertSeen(new TabWalk(window.scene).forwards());
        assertTrue(
                Toolkit.on(() -> window.model.detailsHistory().openedProperty().get().isEmpty()),
                "details that nobody sees are closed");
    }

    private static void assertSeen(List<Stop> stops) {
        assertEquals(
                List.of(), stops.stream().filter(s -> s.covered() || !s.whole()).toList(), "seen");
    }
}
