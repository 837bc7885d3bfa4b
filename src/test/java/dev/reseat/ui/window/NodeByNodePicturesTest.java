package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static dev.reseat.ui.window.fixtures.Gallery.whole;
import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.ui.window.fixtures.SampleWindow;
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

    /// The first node is done, and at the second the canary is out.
    private static void middle(FakeRuns runs) {
        runs.verified(0).verified(1).sent(2);
    }

    private static void failed(FakeRuns runs) {
        middle(runs);
        runs.done(2).down(runs.run().plan().steps().get(2).mounts().getFirst(), 1);
        runs.stopped(Cause.BAD_SIGN, "Stopped early: a mount is down.").closed();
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
                        "One node at a time, bao-1 first."),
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
                        "One node at a time, bao-1 first."),
                small("each-run", w -> middle(begin(w)), "1 of 5 nodes"),
                picture("each-run-board", w -> middle(begin(w.go(Screen.BOARD))), "on bao-2"),
                small("each-failed", w -> failed(begin(w)), "Not reached: bao-3, bao-4, bao-0"),
                picture("each-failed", w -> failed(begin(w)), "other option"),
                picture(
                        "each-failed-board",
                        w -> {
                            failed(begin(w.go(Screen.BOARD)));
                            w.press("#run-evidence");
                        },
                        "Continue with 3 mounts on bao-3, bao-4, bao-0"));
    }
}
