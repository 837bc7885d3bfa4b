package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Identifies the plugin process that mounts may share on one node, in any namespace. The reload of any of them ends it. No server
/// tells whether a plugin is multiplexed, so equal keys mean *may* share.
///
/// The sha256 doesn't count. Mount tables show an empty or old one after a failed reload, and after a neighbor has moved to
/// another binary of the same version.
public record ProcessKey(PluginType type, String plugin, String version) {

    /// Returns the process that a mount joins when it starts a build.
    public static ProcessKey of(MountPath mount, String plugin, PluginBuild build) {
        return new ProcessKey(mount.type(), plugin, build.version());
    }

    /// Returns the process that runs an entry of the catalog.
    public static ProcessKey of(Plugin entry) {
        return new ProcessKey(entry.type(), entry.name(), entry.build().version());
    }

    /// Finds the process that a mount holds. A builtin has none, and neither has a mount that stays dead after a failed reload.
    ///
    /// @param running as a node reports it; null if the server doesn't
    public static Optional<ProcessKey> held(
            MountPath mount, String plugin, @Nullable PluginBuild running, ServerTraits traits) {
        if (running == null || running.builtin()) {
            return Optional.empty();
        }
        boolean dead =
                traits.afterFailure() == ServerTraits.AfterFailure.STAYS_DEAD
                        && traits.failed(running);
        return dead ? Optional.empty() : Optional.of(of(mount, plugin, running));
    }
}
