package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The window's content while the test runs the tasks of its two threads one by one.
class WindowThreadsTest {
    private static final MountPath CORP = MountPath.auth("corp");

    private final Queue<Runnable> fx = new ArrayDeque<>();
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final UiServices services =
            FakeServices.of(
                    new Threads(fx::add, background::add), new HandClock(SampleCluster.READ));
    private final FakeRuns runs = FakeRuns.willing();
    private final FakeCluster cluster =
            new FakeCluster(SampleCluster.reachable()).spread(SpreadCluster.all());
    private final WindowModel model = Pictures.model(services, FakeSignIn.to(cluster));
    private final ReloadModel reload = new ReloadFeature(model, runs).reload();

    private Runnable afterEachTurn = () -> {};

    private void begin() {
        model.connect().signIn();
        settle();
        model.selection().set(List.of(CORP));
        settle();
        reload.review();
        reload.send(model.connectionProperty().get().orElseThrow().name());
        settle();
    }

    private @Nullable ReloadRun panel() {
        return reload.shownProperty().get().map(s -> s.run()).orElse(null);
    }

    private @Nullable ReloadRun board() {
        return model.board().runProperty().get().map(s -> s.run()).orElse(null);
    }

    /// Takes one turn of a thread that has work.
    private void turn(Queue<Runnable> thread) {
        if (!thread.isEmpty()) {
            thread.remove().run();
            afterEachTurn.run();
        }
    }

    private void settle() {
        while (!fx.isEmpty() || !background.isEmpty()) {
            turn(fx);
            turn(background);
        }
    }

    @Test
    void panelAndBoardNeverShowDifferentStatesOfARun() {
        afterEachTurn = () -> assertSame(panel(), board());
        begin();
        runs.sent(0);
        turn(background);
        runs.done(0);
        turn(fx);
        turn(background);
        runs.down(0, 4);
        settle();
        assertSame(runs.run(), board());
        int before = cluster.readings();
        runs.closed();
        settle();
        assertSame(runs.run(), board());
        assertEquals(before + 1, cluster.readings(), "everything is read again after a run");
    }
}
