package dev.reseat.ui.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CurrentSnapshotTest {
    private final CurrentSnapshot snapshots =
            new CurrentSnapshot(new Threads(Runnable::run, Runnable::run));

    private ClusterSnapshot shown() {
        return snapshots.shownProperty().get().orElseThrow().snapshot();
    }

    @Test
    void whatIsAwaitedInARefreshStaysWhatItWas() {
        Part<Replication> replication = Example.known(new Replication(List.of(), List.of()));
        snapshots.publish(SampleCluster.full().withReplication(replication));
        snapshots.publish(SampleCluster.awaited());
        assertEquals(SampleCluster.full().secrets(), shown().secrets());
        assertEquals(replication, shown().replication());
    }

    @Test
    void whatBecameUnreadableIsShownAsThatAndNotAsItWas() {
        snapshots.publish(SampleCluster.full());
        snapshots.publish(SampleCluster.denied());
        assertInstanceOf(Part.Unreadable.class, shown().auths());
    }

    @Test
    void nodesAreGrayFromAFailedReadingUntilTheNextGoodOne() {
        ClusterSnapshot good = SampleCluster.reachable();
        snapshots.publish(good);
        assertTrue(lamps().contains(Tone.SUCCESS));

        snapshots.publish(
                SampleCluster.awaited()
                        .withNodes(
                                new Part.Unreadable<>(
                                        SampleNodes.node(4).failure().orElseThrow())));
        assertEquals(Set.of(Tone.NEUTRAL), lamps());
        snapshots.publish(SampleCluster.awaited().withNodes(new Part.Awaited<>()));
        assertEquals(Set.of(Tone.NEUTRAL), lamps(), "another try is no answer");

        snapshots.publish(good);
        assertTrue(lamps().contains(Tone.SUCCESS));
    }

    private Set<Tone> lamps() {
        Assessment now = snapshots.shownProperty().get().orElseThrow();
        return shown().nodes().known().orElseThrow().stream()
                .map(node -> NodeBadge.of(node, now).tone())
                .collect(Collectors.toSet());
    }

    @Test
    void nothingIsCarriedFromOneConnectionIntoTheNext() {
        snapshots.publish(SampleCluster.full());
        snapshots.clear();
        snapshots.publish(SampleCluster.awaited());
        assertInstanceOf(Part.Awaited.class, shown().secrets());
    }

    /// Otherwise the list of changes would compare two namespaces, and call the mounts of the first unmounted.
    @Test
    void nothingIsCarriedEvenWhenTheEndItselfWasOvertakenAndFollowersAreToldOfIt() {
        QueuedTasks waiting = new QueuedTasks();
        CurrentSnapshot slow = new CurrentSnapshot(new Threads(Runnable::run, waiting));
        List<Boolean> connected = new ArrayList<>();
        slow.follow(assessment -> connected.add(assessment.isPresent()));
        slow.publish(SampleCluster.full());
        waiting.runAll();
        slow.clear();
        slow.publish(SampleCluster.awaited());
        waiting.runAll();
        assertInstanceOf(
                Part.Awaited.class, slow.shownProperty().get().orElseThrow().snapshot().secrets());
        assertEquals(List.of(true, false, true), connected);
    }

    @Test
    void followersWorkInTheBackgroundAndBeforeAnythingIsShown() {
        QueuedTasks fx = new QueuedTasks();
        CurrentSnapshot held = new CurrentSnapshot(new Threads(fx, Runnable::run));
        List<Optional<Assessment>> followed = new ArrayList<>();
        held.follow(followed::add);
        held.publish(SampleCluster.full());
        assertEquals(30, followed.getFirst().orElseThrow().mounts().size());
        assertTrue(held.shownProperty().get().isEmpty());
        fx.runAll();
        assertTrue(held.shownProperty().get().isPresent());
    }
}
