package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Automatic refresh of the window over time.
class AutomaticRefreshTest {
    private static final VaultFailure GONE =
            new VaultFailure.Unreachable(
                    new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/health"),
                    "connection refused");

    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final FakeCluster cluster = new FakeCluster(SampleCluster.full());

    private WindowModel connected(Threads threads) {
        WindowModel model = Pictures.model(FakeServices.of(threads, clock), FakeSignIn.to(cluster));
        model.connect().signIn();
        return model;
    }

    private void pass(WindowModel model, long seconds) {
        clock.pass(Duration.ofSeconds(seconds));
        model.tick();
    }

    private ClusterSnapshot shown(WindowModel model) {
        return model.snapshots().shownProperty().get().orElseThrow().snapshot();
    }

    @Test
    void thePictureIsReadAnewByItselfAndNodesMoreOften() {
        WindowModel model = connected(Pictures.HERE);
        assertEquals(1, cluster.readings());
        for (int i = 0; i < 60; i++) {
            pass(model, 1);
        }
        assertEquals(3, cluster.readings());
        assertEquals(4, cluster.nodeReadings());
    }

    @Test
    void onlyTheUserAndAVerdictClearTheCache() {
        WindowModel model = connected(Pictures.HERE);
        for (int i = 0; i < 60; i++) {
            pass(model, 1);
        }
        assertEquals(0, cluster.forgotten());
        model.refresh();
        assertEquals(1, cluster.forgotten());
        model.readAgain();
        assertEquals(2, cluster.forgotten());
    }

    @Test
    void aReadingOfNodesLeavesTheMountsAsTheyAreAndSaysWhenWhatWasRead() {
        WindowModel model = connected(Pictures.HERE);
        Part<List<Node>> later =
                new Part.Known<>(
                        SampleNodes.all().subList(0, 3), SampleCluster.READ.plusSeconds(10));
        cluster.become(SampleCluster.full().withNodes(later));
        pass(model, 10);
        assertEquals(later, shown(model).nodes());
        assertEquals(30, shown(model).mounts().size());
        assertEquals("prod-eu", shown(model).clusterName());
        assertEquals(
                "Updated 14:02:11 · 26 mounts · 3 nodes",
                model.texts().statusProperty().get().snapshot());
    }

    @Test
    void theLastGoodPictureStaysWhileTheServerIsGoneAndItComesBackByItself() {
        WindowModel model = connected(Pictures.HERE);
        model.selection().set(List.of(MountPath.auth("corp")));
        cluster.become(allUnreadable());
        pass(model, 10);
        assertEquals(30, shown(model).mounts().size());
        assertEquals(Set.of(MountPath.auth("corp")), model.selection().mounts());
        pass(model, 5);
        assertEquals("no answer · 15 s old", model.texts().liveProperty().get().pill().word());
        assertTrue(
                model.texts().statusProperty().get().snapshot().startsWith("Updated 14:02:11"),
                "the picture keeps its own time");
        int before = cluster.readings();
        cluster.become(SampleCluster.full());
        pass(model, 15);
        assertEquals(before, cluster.readings());
        pass(model, 1);
        assertEquals(before + 1, cluster.readings());
        assertEquals("live", model.texts().liveProperty().get().pill().word());
    }

    private static ClusterSnapshot allUnreadable() {
        return SampleCluster.awaited()
                .withCatalog(new Part.Unreadable<>(SampleCluster.GONE))
                .withSecrets(new Part.Unreadable<>(SampleCluster.GONE))
                .withAuths(new Part.Unreadable<>(SampleCluster.GONE))
                .withNodes(new Part.Unreadable<>(SampleCluster.GONE))
                .withToken(new Part.Unreadable<>(SampleCluster.GONE))
                .withRights(new Part.Unreadable<>(SampleCluster.GONE));
    }

    @Test
    void aTokenThatTheServerRefusesIsSaidByOnePill() {
        WindowModel model = connected(Pictures.HERE);
        VaultFailure refused =
                new VaultFailure.TokenRefused(
                        new FailedRequest(
                                "GET", SampleCluster.ADDRESS, "/v1/auth/token/lookup-self"));
        cluster.become(SampleCluster.full().withToken(new Part.Unreadable<>(refused)));
        pass(model, 10);
        assertEquals("token refused", model.texts().liveProperty().get().little());
        assertEquals(Optional.empty(), model.texts().headerProperty().get().orElseThrow().token());
    }

    @Test
    void whileAReloadIsUnderWayEvenAPersonsRefreshReadsNoLists() {
        WindowModel model = connected(Pictures.HERE);
        model.live().hold(true);
        model.refresh();
        assertEquals(1, cluster.readings());
        assertEquals(1, cluster.nodeReadings());
    }

    @Test
    void whatAReloadFindsOutAboutTheNodesIsShownAtOnce() {
        WindowModel model = connected(Pictures.HERE);
        model.live().hold(true);
        Part<List<Node>> gone =
                SampleCluster.full()
                        .nodes()
                        .map(all -> all.stream().map(n -> n.failed(GONE)).toList());
        cluster.become(SampleCluster.full().withNodes(gone));

        cluster.readNodes();

        assertEquals(gone, shown(model).nodes());
        assertEquals(30, shown(model).mounts().size());
    }

    @Test
    void aFullRefreshIsNotLostBehindAReadOfNodes() {
        QueuedTasks waiting = new QueuedTasks();
        WindowModel model = connected(new Threads(Runnable::run, waiting));
        waiting.runAll();
        pass(model, 10);
        model.refresh();
        waiting.runAll();
        assertEquals(2, cluster.readings());
        assertEquals(1, cluster.nodeReadings());
    }
}
