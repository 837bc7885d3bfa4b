package dev.reseat.ui.namespaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.session.Connection;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.text.Notice;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.junit.jupiter.api.Test;

class AllNamespacesModelTest {
    private static final Threads HERE = new Threads(Runnable::run, Runnable::run);

    private final FakeCluster cluster =
            new FakeCluster(SampleCluster.full()).spread(SpreadCluster.all());
    private final ReadOnlyObjectWrapper<Optional<Connection>> connection =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(HERE);
    private List<Assessed> mounts = List.of();
    private boolean reloading;

    private AllNamespacesModel model(Threads threads) {
        snapshots.mounts().follow(a -> mounts = a.map(Assessment::mounts).orElse(List.of()));
        snapshots.publish(SampleCluster.full());
        AllNamespacesModel model =
                new AllNamespacesModel(
                        connection.getReadOnlyProperty(),
                        snapshots.mounts(),
                        FakeServices.of(threads, clock),
                        () -> reloading);
        connection.set(Optional.of(cluster.connection(Environment.PRODUCTION)));
        return model;
    }

    private static AllNamespacesFacts facts(AllNamespacesModel model) {
        return model.factsProperty().getValue();
    }

    private static List<String> sentences(AllNamespacesModel model) {
        return facts(model).notices().stream().map(Notice::sentence).toList();
    }

    private Assessed mount(Namespace namespace, String path) {
        return mounts.stream()
                .filter(a -> a.namespace().equals(namespace))
                .filter(a -> a.mount().path().value().equals(path))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theMountsOfAllNamespacesAreShownWithTheirStatesUntilNotWanted() {
        AllNamespacesModel model = model(HERE);
        int here = mounts.size();
        model.toggle();
        assertEquals(35, mounts.size());
        assertTrue(mount(SpreadCluster.EU, "auth/corp-guests/").needsReload());
        assertTrue(mount(SpreadCluster.EU, "auth/corp-guests/").elsewhere());
        assertFalse(mount(SpreadCluster.TOP, "auth/corp/").elsewhere());
        model.toggle();
        assertEquals(here, mounts.size());
        assertFalse(model.shownProperty().get());
    }

    @Test
    void howOldTheMountsAreIsSaidAndThatAReloadHasEndedSince() {
        AllNamespacesModel model = model(HERE);
        model.toggle();
        String read = "team-payments and its child namespaces · 4 of 5 namespaces read · ";
        assertEquals(read + "just now", model.summaryProperty().getValue());
        clock.pass(Duration.ofMinutes(3));
        model.tick();
        assertEquals(read + "3 min ago", model.summaryProperty().getValue());
        model.reloaded();
        assertEquals(
                read + "3 min ago, before the last reload", model.summaryProperty().getValue());
        model.read();
        assertFalse(model.summaryProperty().getValue().contains("before"));
    }

    @Test
    void whatMayNotBeReadIsNamedWithTheMissingRight() {
        AllNamespacesModel model = model(HERE);
        model.toggle();
        assertEquals(List.of("Couldn’t read all of team-payments/vip: denied."), sentences(model));
        assertEquals(
                "Ask for a policy with read on sys/mounts.",
                facts(model).notices().getFirst().advice());
    }

    @Test
    void thousandsThatCannotBeReadForManyReasonsTakeOneSentence() {
        cluster.spread(SpreadCluster.torn(10_000));
        AllNamespacesModel model = model(HERE);
        model.toggle();
        assertEquals(
                List.of(
                        "Canceled: 50 namespaces have not been read.",
                        "9,150 of 10,000 namespaces couldn’t be read completely."),
                sentences(model));
    }

    @Test
    void nothingIsReadWhileAReloadMayBeOutAndWhatWasReadStays() {
        AllNamespacesModel model = model(HERE);
        int here = mounts.size();
        reloading = true;
        model.toggle();
        assertEquals(here, mounts.size());
        assertTrue(model.summaryProperty().getValue().startsWith("A reload is running"));
        reloading = false;
        model.read();
        reloading = true;
        model.read();
        assertEquals(35, mounts.size());
        assertTrue(
                model.summaryProperty().getValue().contains(" · just now · A reload is running"));
    }

    @Test
    void theProgressIsShownAndCancellingKeepsWhatHasBeenRead() {
        List<AllNamespacesFacts> seen = new ArrayList<>();
        AllNamespacesModel model = model(HERE);
        model.factsProperty()
                .subscribe(f -> {
                    seen.add(f);
                    if (f.running() && f.progress() >= 0.4) {
                        model.cancel();
                    }
                });
        model.toggle();
        assertTrue(seen.stream().anyMatch(f -> f.running() && f.progress() == 0.2), seen::toString);
        assertFalse(facts(model).running());
        assertEquals(35, mounts.size());
        assertEquals("Canceled: 2 namespaces have not been read.", sentences(model).getFirst());
    }

    @Test
    void aReadingThatWasLeftBehindShowsNothing() {
        QueuedTasks waiting = new QueuedTasks();
        AllNamespacesModel model = model(new Threads(Runnable::run, waiting));
        int here = mounts.size();
        model.toggle();
        connection.set(Optional.empty());
        waiting.runAll();
        assertEquals(here, mounts.size());
        assertFalse(facts(model).running());
        assertFalse(model.shownProperty().get());
    }

    @Test
    void inAnotherNamespaceAllStayShownAsTheyWereReadLast() {
        model(HERE).toggle();
        ClusterSnapshot full = SampleCluster.full();
        snapshots.publish(full.withSecrets(new Part.Known<>(List.of(), SampleCluster.READ)));
        int left = mounts.size();
        assertTrue(left < 35);
        snapshots.clear();
        snapshots.publish(
                ClusterSnapshot.awaited(full.traits(), "", SpreadCluster.EU, SampleCluster.READ));
        assertEquals(left, mounts.size());
        assertFalse(mount(SpreadCluster.EU, "auth/corp/").elsewhere());
        assertTrue(mount(SpreadCluster.EU, "auth/corp/").needsReload(), "by the same catalog");
        assertTrue(mount(SpreadCluster.TOP, "auth/corp/").elsewhere());
    }
}
