package dev.reseat.app.copy;

import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.ClusterCopy.CopiedMount;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Copies what a window shows of a cluster for the practice servers. Asks the cluster nothing.
final class ClusterCopies {
    private ClusterCopies() {}

    /// Returns the practice server that behaves most like this one.
    static SimulatedServer nearest(ServerTraits traits) {
        return switch (traits.product()) {
            case OPENBAO -> SimulatedServer.OPENBAO_2_7_2;
            case VAULT_ENTERPRISE -> SimulatedServer.VAULT_ENTERPRISE_1_19;
            case VAULT_COMMUNITY ->
                    traits.pins() ? SimulatedServer.VAULT_2_0 : SimulatedServer.VAULT_1_15;
        };
    }

    static ClusterCopy of(Assessment assessment) {
        ClusterSnapshot snapshot = assessment.snapshot();
        Optional<Catalog> catalog = snapshot.catalog().known();
        List<String> nodes =
                snapshot.nodes().known().orElse(List.of()).stream()
                        .sorted(Comparator.comparing(n -> !n.active()))
                        .map(Node::name)
                        .distinct()
                        .toList();
        return new ClusterCopy(
                nodes.isEmpty() ? List.of("node-1") : nodes,
                catalog.map(ClusterCopies::plugins).orElse(List.of()),
                assessment.mounts().stream().map(ClusterCopies::mount).toList(),
                catalog.map(c -> c.pins().stream().map(ClusterCopies::pin).toList())
                        .orElse(List.of()));
    }

    private static List<ClusterCopy.Plugin> plugins(Catalog catalog) {
        return catalog.plugins().stream()
                .filter(p -> !p.builtin())
                .map(p ->
                        new ClusterCopy.Plugin(
                                p.type().word(),
                                p.name(),
                                p.build().version(),
                                p.build().sha256(),
                                catalog.file(p).orElse("")))
                .toList();
    }

    private static ClusterCopy.Plugin pin(Catalog.Pin pin) {
        return new ClusterCopy.Plugin(pin.type().word(), pin.name(), pin.version(), "", "");
    }

    private static CopiedMount mount(Assessed assessed) {
        Mount mount = assessed.mount();
        PluginBuild running = mount.running();
        return new CopiedMount(
                assessed.namespace().path(),
                mount.path().value(),
                mount.plugin(),
                mount.configuredVersion(),
                running == null ? "" : running.version(),
                running == null ? "" : running.sha256());
    }
}
