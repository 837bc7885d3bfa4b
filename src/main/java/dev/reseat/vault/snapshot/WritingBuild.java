package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.Set;

/// A build that a standby has refused, because it writes as it starts. A migration does that once for each mount.
///
/// @param migrated the mounts for which it has started well on the active node since
public record WritingBuild(
        PluginType type, String plugin, PluginBuild build, Set<MountLocation> migrated) {
    public WritingBuild {
        migrated = Set.copyOf(migrated);
    }

    /// Returns true if the next start of a build for a mount may write.
    public boolean writesFor(MountLocation mount, String otherPlugin, PluginBuild started) {
        return type == mount.path().type()
                && plugin.equals(otherPlugin)
                && build.equals(started)
                && !migrated.contains(mount);
    }
}
