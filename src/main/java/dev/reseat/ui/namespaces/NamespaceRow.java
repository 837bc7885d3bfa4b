package dev.reseat.ui.namespaces;

import dev.reseat.vault.address.Namespace;

/// A line in the list of namespaces.
///
/// @param depth indentation level
/// @param name last part of its path
/// @param note a remark, for example that it is locked or may have more namespaces below; may be empty
public record NamespaceRow(
        Namespace namespace, int depth, String name, boolean current, String note) {}
