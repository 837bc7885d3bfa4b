package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds standbys on which a mount is set to another version than on the active node. Pure.
///
/// A standby that catches up while it starts can miss such a change, although its raft index is current. It keeps the earlier
/// version until it restarts (observed with OpenBao 2.7.2). One that only lags looks the same.
public final class MissedSettings {
    private MissedSettings() {}

    /// Returns the names of the standbys that have missed a change to one of these mounts.
    public static List<String> standbys(ClusterSnapshot snapshot, Set<MountLocation> mounts) {
        List<Node> nodes = snapshot.nodes().known().orElse(List.of());
        List<Row> rows =
                snapshot.external().rows().stream()
                        .filter(r -> mounts.contains(r.mount()))
                        .toList();
        Map<MountLocation, String> set = new HashMap<>();
        nodes.stream()
                .filter(Node::active)
                .flatMap(active -> rows.stream().filter(r -> r.node().equals(active.asked())))
                .forEach(r -> set.put(r.mount(), r.setTo()));
        List<Row> other =
                rows.stream()
                        .filter(r -> !set.getOrDefault(r.mount(), r.setTo()).equals(r.setTo()))
                        .toList();
        return nodes.stream()
                .filter(n -> other.stream().anyMatch(r -> r.node().equals(n.asked())))
                .map(Node::name)
                .toList();
    }

    /// Says what helps, in a sentence.
    public static String cure(List<String> standbys) {
        return (standbys.size() == 1
                        ? "%s lacks a change of version. If that stays so, restart and unseal it first, while all other nodes run."
                        : "%s lack a change of version. If that stays so, restart and unseal each of them first, while all other nodes run.")
                .formatted(NodeReports.joined(standbys));
    }
}
