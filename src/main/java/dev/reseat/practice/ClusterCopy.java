package dev.reseat.practice;

import dev.reseat.practice.state.Mount;
import java.util.List;

/// Names, versions and mounts of a real cluster, to practise on. Holds no secrets.
///
/// @param nodes names of the nodes; the first is active
/// @param plugins the external plugins in the catalog
/// @param mounts all mounts, including those that the server reloads never
/// @param pins plugins whose version is pinned
public record ClusterCopy(
        List<String> nodes, List<Plugin> plugins, List<CopiedMount> mounts, List<Plugin> pins) {
    /// A version of a plugin.
    ///
    /// @param type `auth`, `secret` or `database`
    /// @param version empty for an unversioned plugin
    /// @param sha256 hex; empty for a pin
    /// @param command name of its file; empty if unknown
    public record Plugin(String type, String name, String version, String sha256, String command) {}

    /// A mount.
    ///
    /// @param namespace empty for the root
    /// @param path with `auth/` for an auth method, and a slash at the end
    /// @param plugin the plugin's name
    /// @param version the configured version
    /// @param running the version that runs; empty for an unversioned plugin
    /// @param sha256 hex, of the program that runs; empty for a builtin, and with an empty version if nothing is known
    public record CopiedMount(
            String namespace,
            String path,
            String plugin,
            String version,
            String running,
            String sha256) {
        /// Returns true if every server has it at this path.
        public boolean everywhere() {
            return Mount.isSingleton(plugin);
        }
    }

    /// @throws IllegalArgumentException without a node
    public ClusterCopy {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("no nodes");
        }
        nodes = List.copyOf(nodes);
        plugins = List.copyOf(plugins);
        mounts = List.copyOf(mounts);
        pins = List.copyOf(pins);
    }
}
