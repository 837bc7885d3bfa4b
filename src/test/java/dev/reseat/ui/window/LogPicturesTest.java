package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Says;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The switch for the nodes' logs, and their lines after a reload.
@Tag("pictures")
class LogPicturesTest {
    private static final List<MountPath> SAME = List.of(MountPath.auth("corp-ci"));

    private static void failsOnOneStandby(SampleWindow window) {
        FakeRuns runs = window.begin(SampleWindow.THREE).runs.sent(0).done(0);
        int canary = runs.run().plan().steps().getFirst().mounts().getFirst();
        log(runs, 0, canary, Says.RESTART, "successfully reloaded plugin");
        log(runs, 3, -1, Says.CORE_RESTART, "config: unknown key region");
        IntStream.of(0, 1, 2, 4).forEach(n -> runs.seen(canary, n, SampleCluster.CORP_NEW));
        runs.down(canary, 3)
                .stopped(ReloadEvent.Cause.BAD_SIGN, "Stopped early: a mount is down.")
                .closed();
    }

    private static void log(FakeRuns runs, int node, int mount, Says says, String text) {
        runs.then(n -> new ReloadEvent.Logged(n, SampleCluster.READ, 0, node, mount, says, text));
    }

    private static void unverified(SampleWindow window) {
        window.begin(SAME).runs.verified().closed();
    }

    private static void verified(SampleWindow window) {
        FakeRuns runs = window.begin(SAME).runs.sent(0).done(0);
        for (int node : runs.run().plan().steps().getFirst().nodes()) {
            log(
                    runs,
                    node,
                    0,
                    Says.RESTART,
                    node == 0 ? "successfully reloaded plugin" : "plugin process exited");
            runs.seen(0, node, SampleCluster.CORP_NEW);
        }
        log(runs, 0, 0, Says.WARNING, "the signing key expires in 6 days");
        runs.closed();
    }

    @TestFactory
    Stream<DynamicTest> logs() {
        return Stream.of(
                picture(
                        "logs-plan",
                        w -> w.choose(SAME).press("#reload-details"),
                        "a failover can stall"),
                picture(
                        "logs-plan-on",
                        w -> {
                            w.choose(SAME).press("#reload-details").press("#plan-logs");
                            assertTrue(w.cluster.logsAllowed());
                        },
                        "Reseat reads the nodes’ logs"),
                picture(
                        "logs-confirm",
                        w ->
                                w.choose(SAME)
                                        .press("#reload-details")
                                        .press("#plan-logs")
                                        .press("#reload-details")
                                        .press("#reload-review"),
                        "a failover can stall"),
                picture("logs-unread", LogPicturesTest::unverified, "logs could verify a restart"),
                picture(
                        "logs-verified",
                        w -> verified(w.go(Screen.RESULTS)),
                        "auth/corp-ci/ restarted and responds on 5 nodes",
                        "the signing key expires"),
                picture(
                        "logs-cause",
                        w -> failsOnOneStandby(w.go(Screen.RESULTS)),
                        "config: unknown key region",
                        "Fix the cause that the log of bao-3 names."),
                small(
                        "logs-cause",
                        LogPicturesTest::failsOnOneStandby,
                        "config: unknown key region"));
    }
}
