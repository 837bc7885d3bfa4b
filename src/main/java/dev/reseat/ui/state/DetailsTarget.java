package dev.reseat.ui.state;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;

/// An item that the details can show.
public sealed interface DetailsTarget {
    /// A mount of the current namespace.
    record OfMount(MountPath path) implements DetailsTarget {}

    /// A plugin by its catalog name, with all its versions.
    record OfPlugin(PluginType type, String name) implements DetailsTarget {}

    /// A node.
    ///
    /// @param address as the cluster reports it
    record OfNode(NodeAddress address) implements DetailsTarget {}

    default String name() {
        return switch (this) {
            case OfMount m -> m.path().value();
            case OfPlugin p -> p.name();
            case OfNode n -> n.address().value();
        };
    }
}
