package dev.reseat.vault.reasons;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.Versions;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.NodeReports;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Input for the reasoning about one mount, with the queries that several steps share.
record Evidence(ClusterSnapshot snapshot, Assessed assessed, NodeReports words) {
    Mount mount() {
        return assessed.mount();
    }

    ServerTraits traits() {
        return snapshot.traits();
    }

    Optional<PluginBuild> running() {
        return Optional.ofNullable(mount().running());
    }

    /// The server's error text where the mount is down; empty if it isn't.
    String serverError() {
        return snapshot.external().rows().stream()
                .filter(r -> !r.down().isEmpty() && r.mount().equals(assessed.location()))
                .map(ExternalMounts.Row::down)
                .findFirst()
                .orElse("");
    }

    /// Names the nodes on which the mount is down with [#serverError]. Others may have another cause.
    List<String> nodesWithServerError() {
        String error = serverError();
        Set<NodeAddress> said =
                snapshot.external().rows().stream()
                        .filter(r ->
                                r.mount().equals(assessed.location()) && r.down().equals(error))
                        .map(ExternalMounts.Row::node)
                        .collect(Collectors.toSet());
        return snapshot.nodes().known().orElse(List.of()).stream()
                .filter(node -> said.contains(node.asked()))
                .map(Node::name)
                .sorted()
                .toList();
    }

    /// Label of the version that runs according to the mount table.
    String runningLabel() {
        return running().map(b -> b.blank() ? "no plugin" : b.label()).orElse("unknown");
    }

    /// The build that would start, if the catalog has its row.
    Optional<PluginBuild> next() {
        return assessed.next() instanceof NextStart.Row r
                ? Optional.of(r.plugin().build())
                : Optional.empty();
    }

    /// Returns true if the running and the next build are external and have the same version.
    boolean sameVersion() {
        return running().isPresent()
                && !mount().builtin()
                && next().filter(n -> n.version().equals(running().get().version())).isPresent();
    }

    /// Says why the pins could not be read. Empty if they were read, and also if the catalog was not.
    Optional<String> pinsUnread() {
        return snapshot.catalog()
                .known()
                .flatMap(c -> c.pinUnread(mount().path().type(), mount().plugin()));
    }

    Optional<Catalog.Pin> pin() {
        return snapshot.catalog().known().flatMap(c -> c.pin(mount()));
    }

    /// The highest version in the catalog, if it is higher than the one that would start.
    Optional<String> newer() {
        if (!(assessed.next() instanceof NextStart.Row r) || r.plugin().builtin()) {
            return Optional.empty();
        }
        return rows().stream()
                .map(p -> p.build().version())
                .max(Versions.LOWEST_FIRST)
                .filter(v -> Versions.LOWEST_FIRST.compare(v, r.plugin().build().version()) > 0);
    }

    /// The plugin's external rows in the catalog.
    List<Plugin> rows() {
        return snapshot.catalog().known().stream()
                .flatMap(c -> c.plugins().stream())
                .filter(p ->
                        !p.builtin()
                                && p.type() == mount().path().type()
                                && p.name().equals(mount().plugin()))
                .toList();
    }

    /// Nodes that report running something other than what would start.
    List<Node> behind() {
        Optional<PluginBuild> next = next();
        return words.all().stream()
                .filter(w ->
                        w.running()
                                .filter(r -> next.isPresent() && !r.equals(next.get()))
                                .filter(r -> !r.builtin() || !next.get().builtin())
                                .isPresent())
                .map(NodeReport::node)
                .toList();
    }
}
