package dev.reseat.reload.journal;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// An item that runs can have touched, on the cluster at a connection's address. Another address of the same cluster counts
/// as another cluster. Journals contain these words: never change them.
///
/// @param kind `mount`, `plugin` or `node`
/// @param address the connection's when the run was planned, without secrets
/// @param namespace empty for the root, and for items without one
/// @param context in Kubernetes, where two contexts can have one address; else empty. Journals take it from the plan
public record TouchedItem(
        String kind, String address, String namespace, String name, String context) {
    public TouchedItem(String kind, String address, String namespace, String name) {
        this(kind, address, namespace, name, "");
    }

    public TouchedItem in(String otherContext) {
        return new TouchedItem(kind, address, namespace, name, otherContext);
    }

    public static TouchedItem mount(String address, Namespace namespace, MountPath path) {
        return new TouchedItem("mount", address, namespace.path(), path.value());
    }

    /// A plugin that was the target by name, or whose mounts were in the plan. For connections, only if its file was shared.
    public static TouchedItem plugin(String address, PluginType type, String name) {
        return new TouchedItem("plugin", address, "", type.word() + "/" + name);
    }

    public static TouchedItem node(String address, NodeAddress asked) {
        return new TouchedItem("node", address, "", asked.value());
    }

    public static Set<TouchedItem> by(ReloadPlan plan) {
        String address = plan.origin().address();
        Set<TouchedItem> all = new LinkedHashSet<>();
        for (PlannedMount m : plan.mounts()) {
            all.add(mount(address, plan.origin().namespace(), m.path()));
            all.add(plugin(address, m.path().type(), m.plugin()));
        }
        plan.connections().stream()
                .filter(c -> c.rival() != null)
                .forEach(c -> all.add(plugin(address, PluginType.DATABASE, c.plugin())));
        switch (plan.choice().target()) {
            case ReloadTarget.OfPlugin p -> all.add(plugin(address, p.type(), p.name()));
            case ReloadTarget.Rehearsal r -> all.add(plugin(address, r.type(), r.name()));
            case ReloadTarget.Connections c ->
                    all.add(plugin(address, PluginType.DATABASE, c.plugin()));
            case ReloadTarget.CatalogEntry e -> all.add(plugin(address, e.type(), e.name()));
            case ReloadTarget.OfMounts _, ReloadTarget.ActiveNode _ -> {}
        }
        plan.nodes().forEach(n -> all.add(node(address, n.asked())));
        String context = Journal.Where.of(plan).context();
        return all.stream()
                .map(item -> item.in(context))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
