package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.DetachedRun;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Plans, questions, runs and their verdicts, and the board before, during and after them.
@Tag("pictures")
class ReloadPicturesTest {
    private static final String FIVE = "5 mounts are down on bao-3";
    private static final PluginBuild NOW = SampleCluster.CORP_NEW;

    private static List<MountPath> all(ClusterSnapshot snapshot) {
        return snapshot.mounts().stream().filter(m -> !m.singleton()).map(Mount::path).toList();
    }

    @TestFactory
    Stream<DynamicTest> plans() {
        ClusterSnapshot many = SampleCluster.large(14_000);
        ClusterSnapshot fifty = SampleCluster.stretched(50);
        List<MountPath> builtins =
                Stream.of("kv", "pki-int", "legacy-nomad", "sys").map(MountPath::secret).toList();
        return Stream.of(
                small("plan", w -> w.choose(THREE), "Reload 3 mounts on 5 nodes…"),
                small("plan-options", ReloadPicturesTest::options, "One first, then the rest"),
                picture(
                        "plan-options",
                        ReloadPicturesTest::options,
                        "if it works everywhere, the other 2 follow."),
                picture(
                        "plan-read-only",
                        w -> {
                            w.cluster.readOnly(true);
                            w.choose(THREE).model.refresh();
                        },
                        "This connection is read-only."),
                small(
                        "plan-large-text",
                        w -> w.large().choose(THREE),
                        "Reload 3 mounts on 5 nodes…"),
                picture(
                        "plan-standbys-without-plugins",
                        () ->
                                SampleWindow.staging(
                                        SampleCluster.reachable().withTraits(Example.BAO_2_4)),
                        w -> w.choose(THREE),
                        "or the mounts go down when the active node changes"),
                picture("plan-builtins", w -> w.choose(builtins), "2 left out"),
                picture(
                        "plan-stops",
                        () -> SampleWindow.staging(SampleCluster.reachable()),
                        w -> w.choose(List.of(MountPath.secret("legacy-nomad"))),
                        "None of the selected mounts can be reloaded.",
                        "so a reload would take this mount down."),
                picture(
                        "plan-long",
                        () -> SampleWindow.staging(many),
                        w -> w.choose(all(many)),
                        "14,025 mounts"),
                picture(
                        "plan-fifty-nodes",
                        () -> SampleWindow.staging(fifty),
                        w -> w.choose(all(fifty)),
                        "50 nodes · 35 unhealthy"));
    }

    private static void options(SampleWindow window) {
        window.choose(THREE).arrange();
        window.press("#reload-details");
    }

    @TestFactory
    Stream<DynamicTest> questions() {
        return Stream.of(
                small(
                        "confirm-production",
                        w -> w.review(THREE),
                        "This is a production connection. Type"),
                small(
                        "confirm-large-text",
                        w -> w.large().review(THREE),
                        "This is a production connection. Type"),
                picture(
                        "confirm-staging",
                        () -> SampleWindow.staging(SampleCluster.reachable()),
                        w -> w.review(THREE),
                        "Reload corp-sso v0.9.2?"),
                small(
                        "leave",
                        w -> {
                            w.begin(THREE).runs.sent(0);
                            w.model.disconnect();
                        },
                        "This reload isn’t finished"),
                small(
                        "left-run",
                        w -> {
                            w.begin(THREE).runs.sent(0);
                            leave(w, w.runs.run(), false);
                        },
                        "continues in the background",
                        "Stop after this step"),
                picture(
                        "left-crash",
                        ReloadPicturesTest::left,
                        "was cut off",
                        "nothing will be sent again."),
                small(
                        "left-crash-elsewhere",
                        w -> {
                            left(w);
                            w.model.connect().signIn();
                        },
                        "Show results"));
    }

    /// A crash has interrupted the reload.
    private static void left(SampleWindow window) {
        FakeRuns runs = window.begin(THREE).runs;
        runs.sent(0).stopped(Cause.CRASH, "Reseat closed before this reload finished.").closed();
        leave(window, runs.run(), true);
    }

    private static void leave(SampleWindow window, ReloadRun run, boolean over) {
        window.model.disconnectNow();
        window.model.services().windows().background().show(new DetachedRun(run, over, () -> {}));
    }

    private static DynamicTest run(String name, Consumer<FakeRuns> events, String... words) {
        return picture(name, w -> events.accept(w.begin(THREE).runs), words);
    }

    @TestFactory
    Stream<DynamicTest> runs() {
        String full = "The journal at /home/alex/.local/share/reseat/history.db is full.";
        Answer lost = new Answer.Lost("the connection broke after 12 s");
        Answer refused = new Answer.Refused(403, "permission denied", "the token may not reload");
        return Stream.of(
                run("run-begun", r -> r.sent(0), "Stop after this step"),
                small(
                        "run-middle",
                        w -> middle(w.begin(THREE).runs),
                        "auth/corp/ is down, probe 404"),
                run(
                        "run-not-recorded",
                        r -> r.sent(0).diskFails(full).done(0),
                        "history.db is full."),
                run("ended-partial", ReloadPicturesTest::partial, "auth/corp/ is down on bao-4"),
                small("ended-down", w -> fiveDown(w.begin(THREE).runs), FIVE),
                run("ended-down-beside", ReloadPicturesTest::fiveDown, FIVE),
                picture("ended-down-large-text", w -> fiveDown(w.large().begin(THREE).runs), FIVE),
                run("ended-accepted", ReloadPicturesTest::ended, "done, partly verified"),
                small(
                        "ended-verified",
                        w -> ended(w.begin(THREE.subList(0, 2)).runs),
                        "2 mounts now run v0.9.2 on 5 nodes."),
                picture(
                        "ended-large-text",
                        w -> partial(w.large().begin(THREE).runs),
                        "auth/corp/ is down on bao-4"),
                run(
                        "ended-unknown",
                        r -> r.sent(0).answered(0, lost).givenUp(0, 3, "15 s late").closed(),
                        "so it’s unknown whether auth/corp-partners/ was reloaded"),
                run(
                        "ended-refused",
                        r -> r.sent(0).answered(0, refused).closed(),
                        "Nothing was reloaded: the token may not reload."));
    }

    private static void ended(FakeRuns runs) {
        runs.verified().closed();
    }

    private static void middle(FakeRuns runs) {
        runs.verified(0).sent(1).done(1);
        int mount = runs.run().plan().steps().get(1).mounts().getFirst();
        IntStream.range(0, 3).forEach(n -> runs.seen(mount, n, NOW));
        runs.down(mount, 4);
    }

    static void partial(FakeRuns runs) {
        middle(runs);
        runs.stopped(Cause.BAD_SIGN, "Stopped early: auth/corp/ is down on bao-4.").closed();
    }

    /// One node lacks the new program, so everything that is set to it goes down there.
    static void fiveDown(FakeRuns runs) {
        runs.sent(0).done(0);
        int canary = runs.run().plan().steps().getFirst().mounts().getFirst();
        IntStream.of(0, 1, 2, 4).forEach(n -> runs.seen(canary, n, NOW));
        runs.down(canary, 3);
        ReloadEvent.DownMount[] others =
                Stream.of("auth/corp-ci/", "auth/corp/", "auth/corp-old/", "auth/corp-new/")
                        .map(path ->
                                new ReloadEvent.DownMount(
                                        new MountLocation(
                                                path.endsWith("new/")
                                                        ? new Namespace("team-identity")
                                                        : SampleCluster.reachable().namespace(),
                                                new MountPath(path)),
                                        "bao-3",
                                        "route entry found, but backend is nil"))
                        .toArray(ReloadEvent.DownMount[]::new);
        runs.alsoDown(others)
                .stopped(Cause.BAD_SIGN, "Stopped early: auth/corp-partners/ is down on bao-3.")
                .closed();
    }

    private static DynamicTest board(String name, Consumer<SampleWindow> act, String... words) {
        return picture("board-" + name, w -> act.accept(w.go(Screen.BOARD)), words);
    }

    @TestFactory
    Stream<DynamicTest> boards() {
        return Stream.of(
                board(
                        "hovering",
                        w -> point(w, 480, 90),
                        "Mount auth/corp-ci/ of plugin corp-sso: v0.9.2, not selected."),
                board(
                        "reloading",
                        w -> {
                            w.begin(THREE).runs.sent(0);
                            w.laidOut().workspace().panel().hide();
                            w.press("#board-stage-find");
                        },
                        "Mount auth/corp-partners/ of plugin corp-sso"),
                board("choosing", w -> w.choose(THREE), "v0.9.2, selected."),
                board("due", w -> w.model.board().show(MountFilter.DUE), "Needs reload 3"),
                board(
                        "connections",
                        ReloadPicturesTest::connections,
                        "Mount db-ledger/ of plugin database: as configured, selected."),
                picture(
                        "board-changed",
                        () -> SampleWindow.troubled().go(Screen.BOARD),
                        SampleWindow::change,
                        "1 change since 14:02"),
                small(
                        "board-run",
                        w -> middle(w.go(Screen.BOARD).begin(THREE).runs),
                        "1 of 3 mounts done"),
                board("down", w -> fiveDown(w.begin(THREE).runs), FIVE),
                board("partial", w -> partial(w.begin(THREE).runs), "auth/corp/ is down on bao-4"));
    }

    @TestFactory
    Stream<DynamicTest> largeBoards() {
        ClusterSnapshot large = SampleCluster.reachable(LargeCluster.of(14_000));
        ClusterSnapshot some = SampleCluster.reachable(SampleCluster.large(300));
        return Stream.of(
                picture(
                        "board-14000",
                        () -> SampleWindow.staging(large).go(Screen.BOARD),
                        ReloadPicturesTest::ordinaryPlan,
                        "149 mounts"),
                picture(
                        "board-300-run",
                        () -> SampleWindow.staging(some).go(Screen.BOARD),
                        w -> run(w.begin(all(some)).runs),
                        "2 of 325 mounts done"));
    }

    /// Selects the mounts that need a reload. The guide shows this picture, so its plan must be an ordinary one.
    private static void ordinaryPlan(SampleWindow window) {
        window.model.board().settings().groupingProperty().set(Grouping.PATH.place());
        press(window, KeyCode.F8, KeyCode.F8, KeyCode.F8);
        window.model.board().select(MountFilter.DUE);
        assertTrue(
                window.plan().checks().stream()
                        .noneMatch(check -> check.code() == Check.Code.CLUSTER_MAY_STOP));
    }

    /// Two steps have ended with the same binary, the third is out and has failed on one node.
    private static void run(FakeRuns runs) {
        for (int step = 0; step < 2; step++) {
            runs.sent(step).done(step);
            for (int mount : runs.run().plan().steps().get(step).mounts()) {
                PluginBuild same =
                        Objects.requireNonNull(runs.run().plan().mounts().get(mount).before());
                IntStream.range(0, 5).forEach(n -> runs.seen(mount, n, same));
            }
        }
        runs.sent(2).down(runs.run().plan().steps().get(2).mounts().getFirst(), 3);
    }

    private static void connections(SampleWindow window) {
        press(window, KeyCode.DOWN, KeyCode.END, KeyCode.LEFT);
        window.model.selection().set(List.of(MountPath.secret("db-ledger")));
    }

    private static Node surface(SampleWindow window) {
        return window.laidOut().lookup("#board-surface");
    }

    private static void press(SampleWindow window, KeyCode... codes) {
        for (KeyCode code : codes) {
            Events.press(surface(window), code);
        }
    }

    private static void point(SampleWindow window, double x, double y) {
        Events.mouse(surface(window), MouseEvent.MOUSE_MOVED, x, y, MouseButton.NONE, false, false);
    }
}
