package dev.reseat.vault.snapshot;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import java.util.Optional;

/// The build that a mount would run after a reload, an unseal or a failover.
public sealed interface NextStart {
    /// The catalog has the row.
    ///
    /// @param pinned true if a pin decided it, not the mount's own configuration
    record Row(Plugin plugin, boolean pinned) implements NextStart {}

    /// The catalog has no such row, so a start fails (recorded in the situations "version-gone-…" and "deregistered-…").
    ///
    /// @param version the requested version; empty for unversioned
    record NoRow(String name, String version) implements NextStart {
        /// Returns what is missing: `docs v1.0.0` or `docs (unversioned)`.
        public String missing() {
            return switch (version) {
                case "" -> name + " (unversioned)";
                case Mount.LATEST -> name;
                default -> name + " " + version;
            };
        }
    }

    /// The next build can't be determined.
    record Unknown(String why) implements NextStart {}

    /// Derives the next build from the mount's configuration and the catalog.
    static NextStart of(Mount mount, Part<Catalog> catalog) {
        if (mount.unnamed()) {
            return new Unknown(
                    "the server doesn’t name the plugin of a mount from before Vault 1.0");
        }
        return switch (catalog) {
            case Part.Awaited<Catalog> _ -> new Unknown("the catalog hasn’t been read yet");
            case Part.Unreadable<Catalog> u ->
                    new Unknown("the catalog can’t be read: " + u.why().brief());
            case Part.Known<Catalog> k -> inCatalog(mount, k.value());
            case Part.Partial<Catalog> p -> inCatalog(mount, p.value());
        };
    }

    /// Derives it for a mount that is down. A builtin without a catalog entry is then no part of this server, as after a migration.
    static NextStart ofDown(Mount mount, Part<Catalog> catalog) {
        boolean gone =
                mount.builtin()
                        && mount.canFailToStart()
                        && mount.configuredVersion().isEmpty()
                        && catalog.known()
                                .filter(c ->
                                        c.row(mount.path().type(), mount.plugin(), "").isEmpty())
                                .isPresent();
        NextStart next = of(mount, catalog);
        return gone && next instanceof Unknown ? new NoRow(mount.plugin(), "") : next;
    }

    private static NextStart inCatalog(Mount mount, Catalog catalog) {
        PluginType type = mount.path().type();
        if (mount.alwaysBuiltin()) {
            return catalog.builtin(type, mount.plugin())
                    .<NextStart>map(own -> new Row(own, false))
                    .orElse(new Unknown("builtin without a catalog entry"));
        }
        if (!mount.overridesPin()
                && catalog.mayBePinned(type, mount.plugin(), mount.configuredVersion())) {
            return new Unknown(
                    "pinned versions can’t be read: " + catalog.pinsUnread().orElseThrow());
        }
        Optional<Catalog.Pin> pin = catalog.pin(mount);
        String version = pin.map(Catalog.Pin::version).orElse(mount.configuredVersion());
        Optional<Plugin> row = catalog.row(type, mount.plugin(), version);
        if (row.isPresent()) {
            return new Row(row.get(), pin.isPresent());
        }
        // The engine `database` and the singletons are builtin but have no catalog row.
        if (version.isEmpty() && mount.builtin()) {
            return new Unknown("builtin without a catalog entry");
        }
        // Before Vault 1.12, a builtin looks the same as an external plugin whose row is gone.
        if (version.isEmpty() && mount.running() == null) {
            return new Unknown(
                    "no catalog entry, and this server doesn’t report whether it is builtin");
        }
        return new NoRow(mount.plugin(), version);
    }

    /// Label of the build, or why there is none.
    default String label() {
        return switch (this) {
            case Row r -> r.plugin().build().label();
            case NoRow _ -> "nothing";
            case Unknown _ -> "unknown";
        };
    }
}
