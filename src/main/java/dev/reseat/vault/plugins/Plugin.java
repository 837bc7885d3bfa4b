package dev.reseat.vault.plugins;

import java.util.Comparator;

/// One row of the plugin catalog. A name can have several rows, one per version.
///
/// @param name the catalog name; may contain slashes
/// @param build version and sha256 of the row; the version is empty for an unversioned row
/// @param deprecation `supported`, `deprecated`, `pending removal` or `removed`; empty for external plugins
public record Plugin(
        PluginType type, String name, PluginBuild build, boolean builtin, String deprecation) {
    /// Sorts external rows first, and higher versions before lower ones.
    public static final Comparator<Plugin> NEWEST_FIRST =
            Comparator.comparing(Plugin::builtin)
                    .thenComparing(p -> p.build().version(), Versions.LOWEST_FIRST.reversed());

    /// Returns true if a mount whose plugin isn't named may run this row.
    public boolean mayRunAt(MountPath mount, String plugin) {
        return plugin.equals(Mount.UNNAMED)
                && mount.type() == type
                && !builtin
                && build.version().isEmpty();
    }

    /// Its name with its version: `docs v1.0.0` or `docs unversioned`.
    public String fullName() {
        return name + " " + build.label();
    }

    public boolean isHigherThan(Plugin other) {
        return Versions.LOWEST_FIRST.compare(build.version(), other.build.version()) > 0;
    }
}
