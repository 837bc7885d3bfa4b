package dev.reseat.session;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FileStart;
import dev.reseat.wave.Lanes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Probes the mount of a start before that counts as evidence for a shared file. Only a probe shows that somebody else has started
/// the mount since, and one reading probes only some mounts. Not thread-safe.
final class EvidenceProbes {
    private final Cluster cluster;

    /// Each result holds until a reading probes that mount, or lists it otherwise.
    private final Map<Row, Row> results = new ConcurrentHashMap<>();

    EvidenceProbes(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Adds the probes that a reading lacks. Sends none during a reload, which they would wait for. Blocks.
    List<FileStart> complete(List<FileStart> starts, ClusterSnapshot snapshot) {
        if (starts.isEmpty()) {
            return starts;
        }
        Set<MountLocation> mounts =
                starts.stream().map(FileStart::mount).collect(Collectors.toSet());
        List<Row> unprobed =
                snapshot.external().rows().stream()
                        .filter(row -> row.unprobed() && mounts.contains(row.mount()))
                        .toList();
        results.keySet().retainAll(Set.copyOf(unprobed));
        if (!cluster.holdsReload()) {
            new Lanes()
                    .each(
                            unprobed.stream().filter(row -> !results.containsKey(row)).toList(),
                            Row::node,
                            row -> results.put(row, probe(row)));
        }
        Map<MountLocation, List<Row>> byMount =
                results.values().stream().collect(Collectors.groupingBy(Row::mount));
        return starts.stream()
                .map(start -> start.withProbed(byMount.getOrDefault(start.mount(), List.of())))
                .toList();
    }

    private Row probe(Row row) {
        MountLocation mount = row.mount();
        Cluster there =
                mount.namespace().equals(cluster.namespace())
                        ? cluster
                        : cluster.in(mount.namespace());
        return switch (there.probe(row.node(), mount.path())) {
            case Probe.Serves _, Probe.CannotSave _ -> row.withDown("");
            case Probe.Down down -> row.withDown("status " + down.status());
            case Probe.CannotTell _ -> row;
        };
    }
}
