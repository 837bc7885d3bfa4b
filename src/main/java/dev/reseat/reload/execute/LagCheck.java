package dev.reseat.reload.execute;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Optional;

/// Finds out after a verdict whether a standby that lagged has received the reload since. Until then its old processes answer.
///
/// @param listed the cluster's nodes as they are now
record LagCheck(Cluster cluster, EventRecorder recorder, RunClock clock, List<Node> listed) {
    /// Returns true if the node has every step now, and records that.
    boolean caughtUp(int node, NodeAddress asked) {
        for (ReloadEvent.RaftChecked lag : recorder.run().facts().lagging().values()) {
            if (lag.node() == node) {
                Optional<Long> goal = lag.index() > 0 ? Optional.of(lag.index()) : currentIndex();
                if (goal.isEmpty()
                        || applied(asked).filter(own -> own == 0 || own >= goal.get()).isEmpty()) {
                    return false;
                }
                clock.pause(RaftWait.START);
                recorder.record((n, at) ->
                        new ReloadEvent.RaftChecked(n, at, lag.step(), node, goal.get(), true));
            }
        }
        return true;
    }

    /// The fallback if the active node reported no raft index after its answer.
    private Optional<Long> currentIndex() {
        return listed.stream().filter(Node::active).findFirst().flatMap(n -> applied(n.asked()));
    }

    private Optional<Long> applied(NodeAddress node) {
        return cluster.readRaftPosition(node).known().map(RaftPosition::applied);
    }
}
