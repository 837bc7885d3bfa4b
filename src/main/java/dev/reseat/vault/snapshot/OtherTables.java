package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;

/// The mount tables of the other namespaces, as far as [ExternalMounts#rows] doesn't show what they need from the catalog.
///
/// @param mounts those that aren't known to run an external plugin, but [may need one](#mayNeedCatalog)
/// @param unread the tables that couldn't be read whole
/// @param unlisted names each place that may have more namespaces, with the reason
public record OtherTables(List<Listed> mounts, List<Unread> unread, List<String> unlisted) {
    public static final OtherTables NONE = new OtherTables(List.of(), List.of(), List.of());

    public record Listed(MountLocation location, Mount mount) {}

    /// A table that couldn't be read whole.
    ///
    /// @param auth true for the table of auth methods, false for that of secrets engines
    /// @param why a clause
    public record Unread(Namespace namespace, boolean auth, String why) {}

    public OtherTables {
        mounts = List.copyOf(mounts);
        unread = List.copyOf(unread);
        unlisted = List.copyOf(unlisted);
    }

    /// Returns true for a database engine, for a builtin that is set to an external version, and if the server doesn't report builds.
    public static boolean mayNeedCatalog(Mount mount) {
        if (mount.plugin().equals(Databases.ENGINE)) {
            return true;
        }
        if (mount.external() || mount.alwaysBuiltin() || mount.singleton()) {
            return false;
        }
        String setTo = mount.configuredVersion();
        return mount.running() == null
                || !(setTo.isEmpty() || new PluginBuild(setTo, "").builtin());
    }

    /// Lists the database engines. Reseat reads no connections in other namespaces.
    public List<MountLocation> engines() {
        return mounts.stream()
                .filter(m -> m.mount().plugin().equals(Databases.ENGINE))
                .map(Listed::location)
                .toList();
    }

    /// Names the namespaces in which a plugin of this type may have unread users, each with the reason.
    public List<String> unread(PluginType type) {
        return unread.stream()
                .filter(table -> table.auth() == (type == PluginType.AUTH))
                .map(table -> "%s (%s)".formatted(table.namespace().label(), table.why()))
                .toList();
    }
}
