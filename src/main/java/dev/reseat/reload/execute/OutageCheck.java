package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnconfirmedNodes;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Finds out whether standbys have crashed, and whether the cluster still has its quorum. A node that only Reseat can't reach hasn't
/// stopped, so this waits for the cluster to miss it too.
record OutageCheck(Cluster cluster, EventRecorder recorder, RunClock clock) {
    /// The active node lists a crashed standby for up to 15 s. An election takes less.
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /// An active node without a quorum goes on answering for up to 2.5 s.
    private static final Duration LEASE = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// Records an outage or its end. Without an answer of any node, the last finding stands.
    ///
    /// @param listed the nodes as they were just read
    void take(List<Node> listed, BooleanSupplier watching) {
        ReloadPlan plan = recorder.run().plan();
        if (!plan.traits().newBuildCanCrashStandby() && !plan.spreadsToStandbys()) {
            return;
        }
        Duration end = clock.elapsed().plus(LIMIT);
        List<Node> nodes = listed;
        if (mayHaveCrashedUnseen() && watching.getAsBoolean()) {
            clock.pause(LEASE);
            nodes = cluster.readNodes().known().orElse(List.of());
        }
        while (undecided(nodes) && clock.elapsed().compareTo(end) < 0) {
            if (!watching.getAsBoolean()) {
                return;
            }
            clock.pause(PAUSE);
            nodes = cluster.readNodes().known().orElse(List.of());
        }
        if (nodes.stream().noneMatch(OutageCheck::answers) || onlyNamesLeader(nodes)) {
            return;
        }
        List<String> stopped = stopped(nodes);
        boolean leaderless = leaderless(nodes);
        if (leaderless || !stopped.isEmpty() || recorder.run().outage().isPresent()) {
            recorder.record((n, at) -> new ReloadEvent.Outage(n, at, stopped, leaderless));
        }
    }

    /// A load balancer hides crashed standbys until the active node gives up.
    private boolean mayHaveCrashedUnseen() {
        ReloadRun run = recorder.run();
        return run.verdict().isEmpty()
                && run.plan().everywhere()
                && run.nodes().getFirst().balanced()
                && run.plan().mounts().stream().anyMatch(PlannedMount::external);
    }

    /// A standby goes on naming the last leader, so that alone doesn't show that the quorum is back.
    private boolean onlyNamesLeader(List<Node> nodes) {
        return recorder.run().outage().filter(ReloadEvent.Outage::leaderless).isPresent()
                && nodes.stream().anyMatch(n -> n.active() && n.unrouted())
                && nodes.stream().allMatch(n -> n.lastEcho() == null);
    }

    private boolean undecided(List<Node> nodes) {
        if (leaderless(nodes)) {
            // The run may have waited for an active node already.
            return recorder.run().verdict().isPresent()
                    || recorder.run().takenOver().filter(t -> t.asked() == null).isEmpty();
        }
        return nodes.stream()
                .anyMatch(n ->
                        refuses(n)
                                && !n.absent()
                                && suspects().anyMatch(p -> p.unseen() == null && p.is(n)));
    }

    private static boolean leaderless(List<Node> nodes) {
        return nodes.stream().anyMatch(OutageCheck::answers)
                && nodes.stream().noneMatch(Node::active);
    }

    private List<String> stopped(List<Node> nodes) {
        return suspects()
                .filter(planned -> hasStopped(planned, nodes))
                .map(PlannedNode::name)
                .toList();
    }

    /// A later connection doesn't list a node that has stopped. One that was started since is still away while it is sealed.
    private boolean hasStopped(PlannedNode planned, List<Node> nodes) {
        boolean before = recorder.run().hasStopped(planned.name());
        return nodes.stream()
                .filter(planned::is)
                .findFirst()
                .map(n ->
                        n.absent()
                                && (before
                                        || (planned.unseen() == null
                                                ? refuses(n)
                                                : listIsSettled(nodes))))
                .orElse(before);
    }

    /// Only the cluster's list tells of a node without a route. After an election, it lacks standbys that run.
    private boolean listIsSettled(List<Node> nodes) {
        PlannedNode leader = recorder.run().plan().nodes().getFirst();
        return nodes.stream().anyMatch(n -> n.active() && leader.is(n))
                && nodes.stream().anyMatch(n -> n.lastEcho() != null);
    }

    /// After the verdict, a node on which all has worked has stopped for another reason.
    private Stream<PlannedNode> suspects() {
        ReloadRun run = recorder.run();
        Set<String> troubled = new HashSet<>(Damage.of(run).nodes());
        troubled.addAll(UnconfirmedNodes.nodes(run));
        return run.reached().stream()
                .filter(n ->
                        run.verdict().isEmpty()
                                || troubled.contains(n.name())
                                || run.hasStopped(n.name()));
    }

    private static boolean answers(Node node) {
        return node.failure().isEmpty() && !node.seal().closed();
    }

    private static boolean refuses(Node node) {
        return node.trouble() instanceof VaultFailure.Unreachable;
    }
}
