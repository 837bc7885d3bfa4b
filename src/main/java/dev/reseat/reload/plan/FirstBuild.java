package dev.reseat.reload.plan;

import dev.reseat.reload.PlannedNode;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The build with which a rehearsal's temporary mount begins on all nodes at once.
/// A standby that can't start it restarts all its plugins, and keeps a dead mount.
final class FirstBuild {
    private final PluginChange change;
    private final Assessment now;
    private final ClusterSnapshot snapshot;
    private final List<Row> rows;
    private final Set<NodeAddress> responding;

    FirstBuild(PluginChange change, Assessment now) {
        this.change = change;
        this.now = now;
        this.snapshot = now.snapshot();
        this.rows =
                snapshot.external().rows().stream()
                        .filter(r ->
                                r.plugin().equals(change.plugin())
                                        && r.mount().path().type() == change.type())
                        .toList();
        this.responding =
                rows.stream()
                        .filter(r -> runsIt(r) && r.down().isEmpty() && r.unanswered().isEmpty())
                        .map(Row::node)
                        .collect(Collectors.toSet());
    }

    /// Names the nodes on which it is known to fail.
    ///
    /// @param rehearsed the nodes on which it didn't start in an earlier rehearsal
    List<String> failsOn(List<PlannedNode> rehearsed) {
        Stream<String> tried =
                rehearsed.stream()
                        .filter(n -> !responding.contains(n.asked()))
                        .map(PlannedNode::name);
        return Stream.of(down(), remembered(), tried).flatMap(s -> s).distinct().sorted().toList();
    }

    /// A mount that is down reports no build, so the other nodes tell what it should run.
    private Stream<String> down() {
        Set<MountLocation> mounts =
                rows.stream().filter(this::runsIt).map(Row::mount).collect(Collectors.toSet());
        Set<NodeAddress> nodes =
                rows.stream()
                        .filter(r -> !r.down().isEmpty() && !Probe.Down.tainted(r.down()))
                        .filter(r -> !failedWithAnother(r))
                        .filter(r ->
                                mounts.contains(r.mount())
                                        || r.setTo().equals(change.from().version()))
                        .map(Row::node)
                        .collect(Collectors.toSet());
        return snapshot.nodes().known().orElse(List.of()).stream()
                .filter(n -> nodes.contains(n.asked()))
                .map(Node::name);
    }

    /// After a failed reload of its own node, a mount goes on showing the build that it ran before.
    private boolean failedWithAnother(Row row) {
        return now.failuresOf(row.mount()).stream()
                .anyMatch(f ->
                        f.node().asked().equals(row.node())
                                && !f.ofNeighbor()
                                && !f.tried(change.from()));
    }

    private Stream<String> remembered() {
        return Stream.concat(
                        now.failures().open(),
                        now.failures().past().stream().filter(this::stillCounts))
                .filter(f -> f.type() == change.type() && f.plugin().equals(change.plugin()))
                .filter(f -> !f.unanswered() && f.tried(change.from()))
                .map(f -> f.node().name());
    }

    /// No success can follow on a mount that is gone, so after a day another mount may speak for its node.
    private boolean stillCounts(FailedReload past) {
        return past.recentAt(snapshot.begunAt())
                || past.node()
                        .in(snapshot)
                        .filter(n -> !responding.contains(n.asked()))
                        .isPresent();
    }

    private boolean runsIt(Row row) {
        return row.running().equals(change.from());
    }
}
