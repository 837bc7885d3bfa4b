package dev.reseat.truth;

import dev.reseat.servers.PluginFile;

/// A mount of a steerable plugin in a scenario.
///
/// @param namespace its path without slashes at the ends; empty for the root namespace
/// @param name unique within the cluster
/// @param running the version it is mounted with
/// @param next the version that its next start takes
record LabMount(String namespace, String name, LabPlugin plugin, String running, String next) {
    /// Path below the namespace, without a slash at its end: `docs`, `auth/staff`.
    String path() {
        return (plugin == LabPlugin.AUTH ? "auth/" : "") + name;
    }

    /// Path from the root namespace, with a slash at its end.
    String location() {
        return (namespace.isEmpty() ? "" : namespace + "/") + path() + "/";
    }

    /// Where it is mounted and unmounted.
    String table() {
        return (plugin == LabPlugin.AUTH ? "sys/auth/" : "sys/mounts/") + name;
    }

    /// The same place with a plugin that is about to move from the old version to the new one.
    LabMount moving(LabPlugin other) {
        return new LabMount(namespace, name, other, LabPlugin.OLD, LabPlugin.NEW);
    }

    /// The program that its next start takes.
    PluginFile nextProgram() {
        return plugin.version(next);
    }
}
