package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static dev.reseat.ui.window.fixtures.Gallery.whole;
import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.ui.window.fixtures.SampleWindow;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// A plan that reloads one node after the other, on its way and stopped by a failure.
@Tag("pictures")
class NodeByNodePicturesTest {
    private static SampleWindow plan(SampleWindow window, String scope) {
        window.choose(THREE).arrange();
        return window.press("#reload-scope-" + scope);
    }

    private static FakeRuns begin(SampleWindow window) {
        plan(window, "each").parts.reload().review();
        window.parts.reload().send("bao.eu.example.com");
        return window.runs;
    }

    /// The canary works on two nodes, and is out at the third.
    private static void middle(FakeRuns runs) {
        runs.verified(0).verified(1).sent(2);
    }

    private static FakeRuns down(FakeRuns runs) {
        middle(runs);
        return runs.done(2).down(0, 2).stopped(Cause.BAD_SIGN, "Stopped early: a mount is down.");
    }

    private static void failed(FakeRuns runs) {
        down(runs).closed();
    }

    private static void crashed(FakeRuns runs, boolean leaderless, String... nodes) {
        down(runs)
                .then(n ->
                        new ReloadEvent.Outage(n, SampleCluster.READ, List.of(nodes), leaderless))
                .closed();
    }

    private static void details(SampleWindow window) {
        window.arrange();
        window.press("#reload-details");
    }

    @TestFactory
    Stream<DynamicTest> nodeByNode() {
        return Stream.of(
                small(
                        "each-plan",
                        w -> details(plan(w, "each")),
                        "One node at a time, bao-0 first."),
                whole("each-plan", w -> details(plan(w, "each")), "A problem stops the rest."),
                picture(
                        "each-older-server",
                        () ->
                                SampleWindow.staging(
                                        SampleCluster.full().withTraits(Example.BAO_2_6)),
                        w -> plan(w, "each"),
                        "Restart bao-1, bao-2, bao-3: on this version"),
                small("each-one-node", w -> plan(w, "local"), "bao-0 · active"),
                picture(
                        "each-confirm",
                        w -> plan(w, "each").parts.reload().review(),
                        "Node by node"),
                picture("each-global", w -> plan(w, "global"), "The whole cluster can stop"),
                picture(
                        "each-impossible",
                        () ->
                                SampleWindow.staging(
                                        SampleCluster.reachable()
                                                .withNodes(
                                                        Example.partial(
                                                                Example.threeNodes(),
                                                                "read on sys/ha-status"))),
                        w -> w.choose(THREE).arrange(),
                        "Node by node is safer, but"),
                picture(
                        "each-crashed",
                        w -> crashed(begin(w), false, "bao-2"),
                        "bao-2 has crashed or stopped",
                        "Start and unseal bao-2"),
                small(
                        "each-no-quorum",
                        w -> crashed(begin(w), true, "bao-2", "bao-3", "bao-4"),
                        "The cluster has lost its quorum"),
                small("each-run", w -> middle(begin(w)), "0 of 3 mounts"),
                picture("each-run-board", w -> middle(begin(w.go(Screen.BOARD))), "on bao-2"),
                small("each-failed", w -> failed(begin(w)), "is down on bao-2"),
                picture("each-failed", w -> failed(begin(w)), "That can crash bao-2"),
                picture(
                        "each-failed-board",
                        w -> {
                            failed(begin(w.go(Screen.BOARD)));
                            w.press("#run-evidence");
                        },
                        "Reload auth/corp-partners/ on bao-2"));
    }
}
