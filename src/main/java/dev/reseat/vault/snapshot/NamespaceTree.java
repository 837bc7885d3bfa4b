package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.VaultFailure;
import java.util.List;

/// The namespaces below another one, as far as the token may list them. Each parent lists its children (`LIST
/// sys/namespaces`). If that is denied, `sys/internal/ui/namespaces` lists those that the token can access.
///
/// @param top where the search began
/// @param below all others by path: each parent before its children
/// @param closed namespaces that may have children which could not be listed, and why
/// @param cut true if the search stopped at Reseat's limits of depth and number
public record NamespaceTree(Namespace top, List<Child> below, List<Closed> closed, boolean cut) {
    /// A namespace that was found.
    ///
    /// @param locked true if an administrator has locked it: it then refuses all requests, whoever sends them (recorded as
    ///     "reload-in-namespace-locked")
    public record Child(Namespace namespace, boolean locked) {}

    /// A namespace whose children could not all be listed.
    public record Closed(Namespace namespace, VaultFailure why) {}

    public NamespaceTree {
        below = List.copyOf(below);
        closed = List.copyOf(closed);
    }
}
