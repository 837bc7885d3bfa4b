package dev.reseat.reload;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.snapshot.DatabaseConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Target of a plan. A reload takes one plugin or a list of mounts, never both.
public sealed interface ReloadTarget {
    /// Every mount of a plugin in the namespace, as one request by name. Servers ignore the type, so the planner lists the mounts
    /// if the other type has that name too.
    record OfPlugin(PluginType type, String name) implements ReloadTarget {}

    record OfMounts(List<MountPath> mounts) implements ReloadTarget {
        public OfMounts {
            mounts = List.copyOf(mounts);
        }
    }

    /// An entry that is added to the plugin catalog, or removed from it. Reloads nothing. Holds no values of arguments and
    /// variables, because they can be secrets ([SecretValues]).
    ///
    /// @param removes true to remove the entry; then nothing but its name, type and version counts
    /// @param command name of the file in the plugin directory; empty for a container image
    /// @param arguments number of arguments
    /// @param variables names of environment variables
    /// @param image container image; empty for a program
    /// @param runtime the container's runtime; empty for the default
    /// @param unchanged true if the catalog has this very entry. Then nothing is sent, because that would erase its variables.
    record CatalogEntry(
            PluginType type,
            String name,
            PluginBuild build,
            boolean removes,
            String command,
            int arguments,
            List<String> variables,
            String image,
            String runtime,
            boolean unchanged)
            implements ReloadTarget {
        public CatalogEntry {
            variables = List.copyOf(variables);
        }

        /// Creates an entry without a runtime of its own.
        public CatalogEntry(
                PluginType type,
                String name,
                PluginBuild build,
                boolean removes,
                String command,
                int arguments,
                List<String> variables,
                String image) {
            this(type, name, build, removes, command, arguments, variables, image, "", false);
        }

        public CatalogEntry withRuntime(String other) {
            return new CatalogEntry(
                    type, name, build, removes, command, arguments, variables, image, other,
                    unchanged);
        }

        public CatalogEntry asUnchanged() {
            return new CatalogEntry(
                    type, name, build, removes, command, arguments, variables, image, runtime,
                    true);
        }

        /// Removes an entry that nothing uses any more.
        public static CatalogEntry removed(PluginType type, String name, PluginBuild build) {
            return new CatalogEntry(type, name, build, true, "", 0, List.of(), "");
        }

        /// Names the entry: `corp-sso v1.2.0`.
        public String label() {
            return (name + " " + build.version()).strip();
        }
    }

    /// Connections of database engines that move to another version of their plugin. Reloads no mounts.
    ///
    /// @param leftOut connections that the user has taken out of the move
    /// @param earlier the connections that earlier runs of the same move have changed, as they were before the move
    /// @param back true if it undoes a move
    record Connections(
            String plugin,
            String version,
            List<Config> connections,
            List<Config> leftOut,
            List<PlannedConnection> earlier,
            boolean back)
            implements ReloadTarget {
        public Connections {
            connections = List.copyOf(connections);
            leftOut = List.copyOf(leftOut);
            earlier = List.copyOf(earlier);
        }

        /// Creates a move that follows no other run.
        public Connections(String plugin, String version, List<Config> connections) {
            this(plugin, version, connections, List.of(), List.of(), false);
        }

        /// Returns the move with one of its connections taken in or left out.
        public Connections with(Config connection, boolean included) {
            List<Config> in = new ArrayList<>(connections);
            List<Config> out = new ArrayList<>(leftOut);
            if ((included ? out : in).remove(connection)) {
                (included ? in : out).add(connection);
            }
            return new Connections(
                    plugin, version, in.stream().sorted(Config.ORDER).toList(), out, earlier, back);
        }

        /// Names the version: `v1.1.0`, `builtin` or `unversioned`.
        public String label() {
            return new PluginBuild(version, "").label();
        }

        /// A connection, by the mount of its engine and its name there.
        public record Config(MountPath engine, String name) {
            public static final Comparator<Config> ORDER =
                    Comparator.comparing(Config::engine).thenComparing(Config::name);

            @Override
            public String toString() {
                return engine + DatabaseConnection.BELOW + name;
            }
        }
    }

    /// The active node, which steps down so that another one takes over. Reloads nothing.
    record ActiveNode() implements ReloadTarget {}

    /// A new version of a plugin, which a rehearsal or a trial starts. Reloads none of the user's mounts.
    ///
    /// @param name the plugin's
    /// @param mount has the [TemporaryName], also if no mount is made
    record Rehearsal(PluginType type, String name, PluginBuild build, MountPath mount)
            implements ReloadTarget {
        /// Returns true for the trial before a plan, and false for a rehearsal that the user has asked for.
        public boolean trial() {
            return TemporaryName.of(mount)
                    .filter(kind -> kind != TemporaryName.REHEARSAL)
                    .isPresent();
        }
    }
}
