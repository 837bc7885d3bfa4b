package dev.reseat.vault.snapshot;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A connection of a database engine. Plugins of type database run here, one level below the mounts. Reseat keeps no address, user
/// or password of its configuration. A driver's error text can name the first two, and is stored with passwords redacted.
///
/// Only Vault from 1.16 reports the running version. Others return the configured `plugin_version` (OpenBao 2.7.2, recorded
/// as "db-config-read").
///
/// Reloading the engine's mount closes all its connections; each reopens on its next use. A reload by plugin name reaches
/// them from Vault 1.16 only. OpenBao from 2.6 refuses such names; older servers do nothing and answer 200.
///
/// @param engine the mount it belongs to
/// @param name as the engine lists it
/// @param plugin the catalog name of its plugin (`plugin_name`); empty if its configuration was not read
/// @param version the configured `plugin_version`; empty for unversioned or builtin, and if it was not read
/// @param running `running_plugin_version`; null if the server doesn't report it
/// @param verifies false if the server opens it without testing it (`verify_connection`). Only Vault stores that.
/// @param login null if its configuration shows no host
public record DatabaseConnection(
        MountPath engine,
        String name,
        String plugin,
        String version,
        @Nullable String running,
        boolean verifies,
        @Nullable DatabaseLogin login) {
    /// Separates engine and connection name in a label.
    public static final String BELOW = " › ";

    public DatabaseConnection(
            MountPath engine,
            String name,
            String plugin,
            String version,
            @Nullable String running) {
        this(engine, name, plugin, version, running, true, null);
    }

    public static DatabaseConnection named(MountPath engine, String name) {
        return new DatabaseConnection(engine, name, "", "", null);
    }

    /// Returns false for MongoDB Atlas's plugin, which sends nothing when it opens, whatever its keys.
    public static boolean logsIn(String plugin) {
        return !plugin.contains("mongodbatlas");
    }

    /// Returns true if its configuration was read.
    public boolean read() {
        return !plugin.isEmpty();
    }

    /// Label such as `db-ledger/ › oracle-main`.
    public String label() {
        return engine + BELOW + name;
    }

    public boolean reportsVersion() {
        return running != null && !running.isEmpty();
    }

    /// Returns true if the server has failed to open it for this reading. Vault from 1.16 then names no running version. That shows
    /// only for a connection with a version of its own: any other may have opened without one, before its plugin got a pin.
    public boolean cannotStart(ServerTraits server) {
        return server.pins()
                && !server.version().hidden()
                && !version.isEmpty()
                && !new PluginBuild(version, "").builtin()
                && !reportsVersion();
    }

    /// Returns the version that it runs, or else the one that it would start.
    ///
    /// @param pin the version that its plugin is pinned to
    public String runs(Optional<String> pin) {
        return running == null || running.isEmpty() ? pin.orElse(version) : running;
    }

    /// Derives the build that it starts when it opens next. A pin wins over its own version.
    public NextStart next(Part<Catalog> part) {
        Catalog catalog = part.known().orElse(null);
        if (!read() || catalog == null) {
            return new NextStart.Unknown(
                    read() ? "the catalog hasn’t been read" : "only its name is known");
        }
        if (catalog.mayBePinned(PluginType.DATABASE, plugin, version)) {
            return new NextStart.Unknown("pinned versions can’t be read");
        }
        Optional<String> pin = catalog.pin(PluginType.DATABASE, plugin).map(Catalog.Pin::version);
        return catalog.row(PluginType.DATABASE, plugin, pin.orElse(version))
                .<NextStart>map(row -> new NextStart.Row(row, pin.isPresent()))
                .orElseGet(() -> new NextStart.NoRow(plugin, pin.orElse(version)));
    }

    /// Returns true if its plugin is external, or may be. No server shows which binary it runs.
    boolean mayBeExternal(Part<Catalog> catalog) {
        if (next(catalog) instanceof NextStart.Row(var row, _)) {
            return !row.builtin();
        }
        return catalog.known().stream()
                .flatMap(known -> known.plugins().stream())
                .anyMatch(row ->
                        !row.builtin()
                                && row.type() == PluginType.DATABASE
                                && row.name().equals(plugin));
    }

    /// Says that it runs another version than it would start, as a sentence. Empty unless the server shows that.
    public Optional<String> outdated(Part<Catalog> catalog) {
        return running != null
                        && !running.isEmpty()
                        && next(catalog) instanceof NextStart.Row(var row, var pinned)
                        && !row.builtin()
                        && !row.build().version().equals(running)
                ? Optional.of(
                        "The connection %s runs %s %s; after a reload it would run %s%s."
                                .formatted(
                                        name,
                                        plugin,
                                        running,
                                        row.build().label(),
                                        pinned ? ", which is pinned" : ""))
                : Optional.empty();
    }
}
