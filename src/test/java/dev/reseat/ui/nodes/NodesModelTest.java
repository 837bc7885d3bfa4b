package dev.reseat.ui.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.fakes.Sorted;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.table.Views;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodesModelTest {
    private final Threads here = new Threads(Runnable::run, Runnable::run);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(here);
    private Instant now = SampleCluster.READ;
    private final InstantSource source = () -> now;
    private final NodesModel model =
            new NodesModel(snapshots, FakeServices.of(here, source.withZone(ZoneOffset.UTC)));

    private NodeRow row(String name) {
        return model.table().data().rows().stream()
                .filter(r -> r.node().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anEchoIsSaidAsASpanThatGrowsWithTime() {
        snapshots.publish(SampleCluster.full());
        assertEquals("38 s ago", row("bao-4").echo());
        now = now.plusSeconds(120);
        model.tick();
        assertEquals("2 min ago", row("bao-4").echo());
        assertEquals("–", row("bao-0").echo(), "nobody sends the active node an echo");
    }

    @Test
    void aNodeThatWasNotReachedIsInTroubleAndSaysWhy() {
        snapshots.publish(SampleCluster.full());
        model.table().data().facetProperty().set(1);
        assertEquals(
                List.of("bao-4"),
                model.table().data().rows().stream().map(r -> r.node().name()).toList());
        assertEquals("unreachable", row("bao-4").seen().word());
        assertEquals(
                "No answer from https://bao-4.eu.example.com:8200 within 10 s. Check that the server is up and"
                        + " that no proxy or firewall drops the connection, then try again.",
                row("bao-4").seen().why());
    }

    @Test
    void aNodeWithAFailedConnectionIsAmongTheProblems() {
        DatabaseConnection dead =
                new DatabaseConnection(new MountPath("db/"), "main", "pg", "v1.0.0", null);
        snapshots.publish(
                Example.snapshot(Example.VAULT_1_20, List.of(), List.of())
                        .withDatabases(
                                Example.known(new Databases(List.of(dead), List.of(), false))));

        model.table().data().facetProperty().set(1);

        assertEquals(
                List.of("bao-0"),
                model.table().data().rows().stream().map(r -> r.node().name()).toList());
    }

    @Test
    void aStandbyThatWasSilentWhenItWasReadIsInTrouble() {
        snapshots.publish(SampleCluster.full());
        assertEquals("reachable", row("bao-3").seen().word());
        now = now.plusSeconds(60);
        model.tick();
        assertEquals("reachable", row("bao-3").seen().word(), "nobody has read since");
        snapshots.publish(SampleCluster.full().withNodes(SampleNodes.silentUntil(now)));
        assertEquals("late heartbeat", row("bao-3").seen().word());
        assertEquals(
                "late heartbeat", model.table().data().column("seen").value().apply(row("bao-3")));
    }

    @Test
    void sortingByEchoPutsTheNewestFirst() {
        snapshots.publish(
                SampleCluster.full()
                        .withNodes(new Part.Known<>(SampleNodes.all().reversed(), now)));
        Sorted.by(model.table().data(), "echo");
        assertEquals(
                List.of("bao-0", "bao-1", "bao-2", "bao-3", "bao-4"),
                model.table().data().rows().stream().map(r -> r.node().name()).toList());
    }

    @Test
    void aNodeIsToldByTheRaftStorageToo() {
        snapshots.publish(SampleCluster.full());
        assertEquals("leader", row("bao-0").raft().text());
        assertEquals("voter", row("bao-1").raft().text());
        assertEquals("voter, 292 behind", row("bao-4").raft().text());

        snapshots.publish(
                SampleCluster.full()
                        .withRaft(
                                new Part.Unreadable<>(
                                        new VaultFailure.NotOffered(
                                                new FailedRequest(
                                                        "GET", SampleCluster.ADDRESS, "/"),
                                                ""))));
        assertEquals("–", row("bao-0").raft().text());
    }

    /// As the first release has stored it.
    @Test
    void aSavedViewFiltersByTheWordsOfToday() {
        Preferences stored = FakeServices.preferences();
        stored.keep(
                "nodes views",
                "views 1\nClosed all  seal,not+initialised,sealed;role,performance+standby  ");
        NodesModel next =
                new NodesModel(
                        snapshots,
                        FakeServices.of(
                                here, source.withZone(ZoneOffset.UTC), stored, (_, _, _) -> ""));
        Views views = next.table().views();
        assertEquals(
                Map.of(
                        "seal",
                        Set.of("not initialized", "sealed"),
                        "role",
                        Set.of("performance standby")),
                views.savedProperty().get().getFirst().columnFilters().words());
        views.rename(views.savedProperty().get().getFirst(), "Shut");
        assertTrue(stored.read("nodes views").orElseThrow().contains("NOT_INITIALISED"));
    }
}
