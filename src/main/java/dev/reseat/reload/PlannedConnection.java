package dev.reseat.reload;

import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.DatabaseConnection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A database connection that a plan closes: by reloading its engine, or by moving it to another version.
///
/// @param plugin empty if only its name could be read
/// @param configured its own version when the plan was made; empty for unversioned or builtin
/// @param running the version that it ran then; empty if the server reported none
/// @param pinned the version that its plugin was pinned to; empty if none
/// @param verifies false if the server opens it without testing it
/// @param starts the build with which it opens again; null if that is unknown or not in the catalog
/// @param failed true if it has failed or got no answer with that build, and hasn't connected since
/// @param rival as in [PlannedMount]
/// @param engineAccessor the accessor of its engine; empty if that is unknown
public record PlannedConnection(
        Config config,
        String plugin,
        String configured,
        String running,
        String pinned,
        boolean verifies,
        @Nullable PluginBuild starts,
        boolean failed,
        @Nullable PluginBuild rival,
        String engineAccessor) {
    /// Limits the resets after the reloads of one run. Each leaves an idle session, and PostgreSQL allows 100 by default.
    public static final int RESETS = 32;

    public boolean read() {
        return !plugin.isEmpty();
    }

    /// Returns true if opening it shows whether its database accepts the login.
    public boolean testsLogin() {
        return verifies && DatabaseConnection.logsIn(plugin);
    }

    /// Returns true if its plugin is known to be a part of the server.
    public boolean builtin() {
        return starts != null && starts.builtin();
    }

    /// The version that it used before the plan; empty for unversioned or builtin.
    public String before() {
        return !running.isEmpty() ? running : pinned.isEmpty() ? configured : pinned;
    }

    /// The version that it is known to use afterwards, written like [#before()].
    public Optional<String> after() {
        return Optional.ofNullable(starts).map(b -> b.builtin() ? "" : b.version());
    }

    public boolean changes() {
        return after().filter(v -> !v.equals(before())).isPresent();
    }

    /// Finds the catalog row of the version that it used before.
    public Optional<Plugin> wayBack(Catalog catalog) {
        return catalog.row(PluginType.DATABASE, plugin, before());
    }
}
