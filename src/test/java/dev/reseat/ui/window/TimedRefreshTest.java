package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.plugins.MountPath;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Reading a database connection can start its plugin, so the window does that only for something that the user has done.
class TimedRefreshTest {
    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final FakeCluster cluster = new FakeCluster(SampleCluster.reachable());
    private final WindowModel model =
            Pictures.model(FakeServices.of(Pictures.HERE, clock), FakeSignIn.to(cluster));
    private final ReloadModel reload = new ReloadFeature(model, FakeRuns.willing()).reload();

    @BeforeEach
    void signInAndWait() {
        model.connect().signIn();
        waitAMinute();
    }

    private void waitAMinute() {
        clock.pass(Duration.ofMinutes(1));
        model.tick();
    }

    @Test
    void signInAndRefreshReadConnectionsButTheTimerDoesNot() {
        assertEquals(List.of(2, 1), List.of(cluster.readings(), cluster.untimedReadings()));

        model.refresh();
        assertEquals(2, cluster.untimedReadings());
    }

    @Test
    void aPlanForAnEngineReadsThemWhenItIsOpenedAndConfirmedButNotWhileItWaits() {
        model.selection().set(List.of(MountPath.secret("db-ledger")));
        assertEquals(2, cluster.untimedReadings());

        waitAMinute();
        assertEquals(2, cluster.untimedReadings());

        reload.review();
        assertEquals(3, cluster.untimedReadings());
    }

    @Test
    void aPlanForOtherMountsDoesNotReadThem() {
        model.selection().set(List.of(MountPath.auth("corp")));
        reload.review();

        assertEquals(1, cluster.untimedReadings());
    }
}
