package dev.reseat.vault;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Node;

/// Subject for which [Cluster#rawJson(Topic)] can read the server's own JSON.
public sealed interface RawJsonTopic {
    /// A mount of the connection's namespace.
    record OfMount(MountPath path) implements RawJsonTopic {}

    record OfPlugin(Plugin row) implements RawJsonTopic {}

    record OfNode(Node node) implements RawJsonTopic {}
}
