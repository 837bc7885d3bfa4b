package dev.reseat.reload;

import dev.reseat.vault.MountPath;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.PluginType;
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
public record Touched(String kind, String address, String namespace, String name, String context) {
    public Touched(String kind, String address, String namespace, String name) {
        this(kind, address, namespace, name, "");
    }

    public Touched in(String otherContext) {
        return new Touched(kind, address, namespace, name, otherContext);
    }

    public static Touched mount(String address, Namespace namespace, MountPath path) {
        return new Touched("mount", address, namespace.path(), path.value());
    }

    /// A plugin that was the target by name, or whose mounts were in the plan.
    public static Touched plugin(String address, PluginType type, String name) {
        return new Touched("plugin", address, "", type.word() + "/" + name);
    }

    public static Touched node(String address, NodeAddress asked) {
        return new Touched("node", address, "", asked.value());
    }

    public static Set<Touched> by(ReloadPlan plan) {
        String address = plan.origin().address();
        Set<Touched> all = new LinkedHashSet<>();
        for (PlannedMount m : plan.mounts()) {
            all.add(mount(address, plan.origin().namespace(), m.path()));
            all.add(plugin(address, m.path().type(), m.plugin()));
        }
        switch (plan.choice().target()) {
            case ReloadTarget.OfPlugin p -> all.add(plugin(address, p.type(), p.name()));
            case ReloadTarget.Rehearsal r -> all.add(plugin(address, r.type(), r.name()));
            case ReloadTarget.Connections c ->
                    all.add(plugin(address, PluginType.DATABASE, c.plugin()));
            case ReloadTarget.OfMounts _,
                    ReloadTarget.ActiveNode _,
                    ReloadTarget.CatalogEntry _ -> {}
        }
        plan.nodes().forEach(n -> all.add(node(address, n.asked())));
        String context = Journal.Where.of(plan).context();
        return all.stream()
                .map(item -> item.in(context))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
