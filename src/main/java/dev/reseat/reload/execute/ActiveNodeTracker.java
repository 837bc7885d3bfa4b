package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.StepState;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Finds the node that is active after a change. If standbys run no plugins, the results of a run follow it.
record ActiveNodeTracker(Cluster cluster, EventRecorder recorder, RunClock clock) {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// Waits until another node is active, or until the user stops watching. A node that was elected just before can answer
    /// with success and stay active (OpenBao 2.6.2).
    void awaitOther(BooleanSupplier watching) {
        clock.pause(PAUSE);
        PlannedNode former = recorder.run().plan().nodes().getFirst();
        record(await(n -> !former.is(n), watching).or(this::active));
    }

    /// Reads and probes what the run touched until the node that is active has answered for all of it. Returns true if
    /// another node has become active. A step-down that has waited for a reload needs no pause: it comes before any later request.
    boolean follow(Executor threads, BooleanSupplier watching) {
        boolean follows = recorder.run().plan().followsActive() && sent();
        boolean changed = false;
        Duration since = clock.elapsed();
        while (follows && watching.getAsBoolean() && !isTokenRefused()) {
            Optional<Node> active = await(_ -> true, watching);
            if (active.isEmpty() || !isShown(active.get())) {
                record(active);
                changed = true;
                since = clock.elapsed();
            }
            List<Step> open = active.isEmpty() ? List.of() : open();
            if (open.isEmpty()) {
                return changed;
            }
            look(open, since, threads, watching);
            if (!open().isEmpty()) {
                clock.pause(PAUSE);
            }
        }
        return changed;
    }

    /// Records a change of the active node on any server. Returns true if there was one.
    ///
    /// @param listed a reading of the nodes; if it has failed, no active node is waited for where standbys run plugins
    boolean catchUp(Supplier<Part<List<Node>>> listed, Executor threads, BooleanSupplier watching) {
        return recorder.run().plan().followsActive()
                ? follow(threads, watching)
                : noticeChange(listed, watching);
    }

    /// Records a change of the active node where standbys run plugins too. The new one has restarted them all. Returns true if
    /// there was one.
    private boolean noticeChange(Supplier<Part<List<Node>>> listed, BooleanSupplier watching) {
        Optional<PlannedNode> planned = plannedActive();
        if (planned.isEmpty() || listed.get().known().isEmpty()) {
            return false;
        }
        Optional<Node> active = await(_ -> true, watching);
        if (active.filter(planned.get()::is).isPresent()) {
            return false;
        }
        record(active);
        return true;
    }

    /// Returns true if a reading of the nodes leaves nothing to [#catchUp] with.
    boolean isUndisturbed(Part<List<Node>> listed) {
        Optional<Node> active = active(listed);
        if (recorder.run().plan().followsActive()) {
            return active.filter(this::isShown).isPresent() && open().isEmpty();
        }
        Optional<PlannedNode> planned = plannedActive();
        return planned.isEmpty()
                || listed.known().isEmpty()
                || active.filter(planned.get()::is).isPresent();
    }

    private Optional<PlannedNode> plannedActive() {
        return recorder.run().plan().nodes().stream()
                .filter(n -> n.role() == NodeRole.ACTIVE)
                .findFirst();
    }

    /// A refused token says nothing about which node is active, and waiting doesn't help.
    private boolean isTokenRefused() {
        return cluster.readNodes()
                instanceof Part.Unreadable<List<Node>>(VaultFailure.TokenRefused _);
    }

    private boolean sent() {
        return recorder.run().steps().stream()
                .anyMatch(s -> !(s instanceof StepState.Pending) && !s.neverLeft());
    }

    /// Returns true if the run's cells are about this node. After a time without an active node they are about none.
    boolean isShown(Node active) {
        if (recorder.run().takenOver().filter(t -> t.asked() == null).isPresent()) {
            return false;
        }
        return recorder.run().nodes().getFirst().is(active);
    }

    /// Steps with mounts that the active node hasn't answered for.
    private List<Step> open() {
        Cells cells = recorder.run().cells();
        return recorder.run().plan().steps().stream()
                .filter(s ->
                        s.mounts().stream()
                                .anyMatch(
                                        m -> cells.at(m, 0).state() instanceof CellState.Reloading))
                .toList();
    }

    private void look(
            List<Step> steps, Duration since, Executor threads, BooleanSupplier watching) {
        Runnable task =
                () ->
                        steps.forEach(s ->
                                new NodeWatcher(
                                                new Readings(cluster, clock),
                                                recorder,
                                                threads,
                                                s,
                                                0)
                                        .follow(watching, () -> since));
        recorder.perform(threads, List.of(task));
    }

    private Optional<Node> await(Predicate<Node> wanted, BooleanSupplier watching) {
        Duration end = clock.elapsed().plus(LIMIT);
        Optional<Node> found = active().filter(wanted);
        while (found.isEmpty() && watching.getAsBoolean() && clock.elapsed().compareTo(end) < 0) {
            clock.pause(PAUSE);
            found = active().filter(wanted);
        }
        return found;
    }

    Optional<Node> active() {
        return active(cluster.readNodes());
    }

    private static Optional<Node> active(Part<List<Node>> listed) {
        return listed.known().orElse(List.of()).stream()
                .filter(n -> n.active() && !hasLeft(n))
                .findFirst();
    }

    private static boolean hasLeft(Node node) {
        return !node.unrouted() && node.failure().filter(ActiveNodeTracker::isGone).isPresent();
    }

    static boolean isGone(VaultFailure why) {
        return why instanceof VaultFailure.Unreachable || why instanceof VaultFailure.TimedOut;
    }

    /// @param active empty if there was none in time
    void record(Optional<Node> active) {
        recorder.record((n, at) ->
                new ReloadEvent.TakenOver(
                        n,
                        at,
                        active.map(Node::name).orElse(""),
                        active.map(Node::asked).orElse(null)));
    }
}
