package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.plan.ExpectedNodes;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Nodes that have stopped during a series, or after a failure there. Until they are back, only the way back is offered. The cure
/// was tried on three nodes of OpenBao 2.7.2.
///
/// @param stopped empty if only the lost quorum is known
/// @param blamed true if one of them has got a reload or had a failure, so that the plugin may be the cause
record Outage(List<String> stopped, boolean leaderless, boolean blamed) {

    static Optional<Outage> of(Situation s) {
        Optional<ReloadEvent.Outage> seen = s.watched().flatMap(ReloadRun::outage);
        if (seen.isPresent()) {
            List<String> stopped = seen.get().stopped();
            boolean blamed =
                    stopped.isEmpty()
                            || stopped.stream()
                                    .anyMatch(node -> hasFailed(node, s) || wasTried(node, s));
            return Optional.of(new Outage(stopped, seen.get().leaderless(), blamed));
        }
        if (!s.traits().standbysCanCrash()) {
            return Optional.empty();
        }
        List<String> absent = ExpectedNodes.absent(s.now());
        Stream<String> failed = absent.stream().filter(node -> hasFailed(node, s));
        Stream<String> seenStopped =
                s.runs().stream()
                        .flatMap(run ->
                                run.nodes().stream()
                                        .filter(node ->
                                                run.hasStopped(node.name()) && isRecent(run, s)))
                        .filter(node ->
                                absent.contains(node.name())
                                        || isUnlisted(node, s.now().snapshot()))
                        .map(PlannedNode::name);
        List<String> stopped = Stream.concat(failed, seenStopped).distinct().sorted().toList();
        if (stopped.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Outage(
                        stopped,
                        false,
                        stopped.stream()
                                .anyMatch(node -> hasFailed(node, s) || wasTried(node, s))));
    }

    private static boolean isRecent(ReloadRun run, Situation s) {
        return run.endedAt()
                .filter(s.now().snapshot().begunAt().minus(FailedReload.RECENT)::isBefore)
                .isPresent();
    }

    /// Without raft's members, a node that has stopped simply leaves the list.
    private static boolean isUnlisted(PlannedNode node, ClusterSnapshot now) {
        FailedReload.At at = new FailedReload.At(node.name(), node.asked(), true);
        return now.listsStandbys() && at.in(now).isEmpty() && !at.removedFrom(now);
    }

    private static boolean hasFailed(String node, Situation s) {
        return s.damage().at(node) > 0
                || s.open().stream()
                        .anyMatch(f ->
                                f.node().name().equals(node)
                                        && f.recentAt(s.now().snapshot().begunAt()));
    }

    private static boolean wasTried(String node, Situation s) {
        return s.runs().stream()
                .anyMatch(run ->
                        run.placedCells()
                                .anyMatch(p ->
                                        p.node().name().equals(node) && run.touched(p.place())));
    }

    boolean allows(FollowUp step) {
        return step.kind() == NextStep.Kind.GO_BACK && !leaderless;
    }

    /// Returns the steps outside Reseat, in their order.
    List<ManualStep> cure() {
        if (!blamed) {
            return List.of(ManualSteps.start(stopped));
        }
        String nodes = stopped.isEmpty() ? "each node that has stopped" : Plurals.some(stopped);
        String cause =
                "Look for a panic in the server log of %s: a standby crashes at a write to a mount that is down there. Fix what keeps the plugin from starting."
                        .formatted(nodes);
        String otherwise =
                leaderless
                        ? " If you can’t, stop the clients that write to that mount: then the nodes may stay up, and you can go back."
                        : "";
        return List.of(
                new ManualStep(ManualStep.Kind.REMOVE_CAUSE, cause + otherwise),
                new ManualStep(
                        ManualStep.Kind.RESTART_SERVER,
                        "Start and unseal %s. While the cause remains, a node can crash at every start, also after you have gone back. Then check again."
                                .formatted(nodes)));
    }
}
