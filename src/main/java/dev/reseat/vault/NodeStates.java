package dev.reseat.vault;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.reseat.vault.ExternalMounts.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/// Adds to a mount's state what single nodes report about it. The mount table shows the active node only.
final class NodeStates {
    private final Map<MountLocation, List<Row>> rows = new HashMap<>();
    private final Map<NodeAddress, Node> nodes = new HashMap<>();
    private final ServerTraits traits;

    NodeStates(ClusterSnapshot snapshot) {
        this.traits = snapshot.traits();
        snapshot.nodes()
                .known()
                .orElse(List.of())
                .forEach(
                        n -> nodes.merge(n.asked(), n, (one, other) -> one.active() ? one : other));
        for (Row row : snapshot.external().rows()) {
            rows.computeIfAbsent(row.mount(), _ -> new ArrayList<>()).add(row);
        }
    }

    ServerTraits traits() {
        return traits;
    }

    /// Returns the mounts of all namespaces that are down, with the names of the nodes.
    Map<MountLocation, List<String>> down() {
        Map<MountLocation, List<String>> found = new HashMap<>();
        rows.forEach((mount, reported) -> {
            List<Row> down = where(reported, r -> !r.down().isEmpty());
            if (!down.isEmpty()) {
                found.put(mount, names(down));
            }
        });
        return found;
    }

    /// @param own its state according to the mount table
    MountState of(Mount mount, Namespace namespace, MountState own) {
        List<Row> reported =
                rows.getOrDefault(new MountLocation(namespace, mount.path()), List.of());
        List<Row> down = where(reported, r -> !r.down().isEmpty());
        if (!down.isEmpty()) {
            boolean everywhere = down.size() == reported.size();
            return new MountState.Down(
                    names(down),
                    everywhere,
                    "It doesn’t respond on %s: %s"
                            .formatted(
                                    everywhere && traits.othersRunPlugins()
                                            ? "any node"
                                            : NodeReports.joined(names(down)),
                                    down.getFirst().down()));
        }
        if (reported.stream().anyMatch(Row::cannotSave)) {
            return new MountState.CannotSave(
                    "It was down when the active node took over. It responds again, but can’t save anything until"
                            + " another node is active.");
        }
        // The lists of the nodes can be older than the mount table. They count only if they agree
        // about the active node.
        boolean current =
                reported.stream().anyMatch(r -> active(r) && r.running().equals(mount.running()));
        List<Row> others = where(reported, r -> !r.running().equals(mount.running()));
        if (!current || others.isEmpty() || !(own instanceof MountState.InOrder)) {
            return own;
        }
        return new MountState.Differs(names(others), difference(mount, others));
    }

    private boolean active(Row row) {
        Node node = nodes.get(row.node());
        return node != null && node.active();
    }

    private static List<Row> where(List<Row> rows, Predicate<Row> wanted) {
        return rows.stream().filter(wanted).toList();
    }

    private List<String> names(List<Row> at) {
        return at.stream()
                .map(r ->
                        nodes.containsKey(r.node()) ? nodes.get(r.node()).name() : r.node().value())
                .toList();
    }

    private String difference(Mount mount, List<Row> others) {
        PluginBuild here = Objects.requireNonNull(mount.running());
        Map<PluginBuild, List<Row>> builds =
                others.stream().collect(groupingBy(Row::running, LinkedHashMap::new, toList()));
        boolean sameVersion =
                builds.keySet().stream().allMatch(b -> b.version().equals(here.version()));
        return "%s, the active node %s. %s brings it up to date."
                .formatted(
                        builds.entrySet().stream()
                                .map(e -> clause(e.getValue(), e.getKey(), here))
                                .collect(joining(", ")),
                        here.label(),
                        sameVersion || traits.standbyLearnsTune()
                                ? "A reload there"
                                : "Only a restart of " + NodeReports.joined(names(others)));
    }

    private String clause(List<Row> at, PluginBuild there, PluginBuild here) {
        return "%s %s %s%s"
                .formatted(
                        NodeReports.joined(names(at)),
                        at.size() == 1 ? "runs" : "run",
                        there.version().equals(here.version()) ? "another binary of " : "",
                        there.label());
    }
}
