package dev.reseat.vault.plugins;

import dev.reseat.vault.address.Namespace;

/// A mount of any namespace.
public record MountLocation(Namespace namespace, MountPath path)
        implements Comparable<MountLocation> {
    /// Label for a user who works in a namespace: omits the mount's namespace if it is the same.
    public String seenFrom(Namespace here) {
        return namespace.equals(here) ? path.value() : namespace.label() + "/" + path.value();
    }

    /// The path from the root namespace, as `team-a/auth/corp/`.
    public String fullPath() {
        return namespace.root() ? path.value() : namespace.path() + "/" + path.value();
    }

    @Override
    public int compareTo(MountLocation other) {
        int byNamespace = namespace.compareTo(other.namespace);
        return byNamespace == 0 ? path.compareTo(other.path) : byNamespace;
    }
}
