package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.Versions;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// A start by Reseat that has shown something about the file of a catalog row.
///
/// @param others the other builds that the catalog is known to have had by then; without a sha256 if only the version is known
/// @param connection the name of the database connection that was started, below this mount; empty if the mount itself was
/// @param probed the mount's rows that the reading had left without a probe, each with one of its own
public record FileStart(
        PluginType type,
        String plugin,
        PluginBuild build,
        Set<PluginBuild> others,
        MountLocation mount,
        String connection,
        FailedReload.At node,
        Outcome outcome,
        Instant at,
        List<ExternalMounts.Row> probed) {
    public enum Outcome {
        WORKED,
        /// The program has run, and failed afterwards.
        RAN,
        WRONG_SUM
    }

    public FileStart {
        others = Set.copyOf(others);
        probed = List.copyOf(probed);
    }

    public FileStart withProbed(List<ExternalMounts.Row> rows) {
        return new FileStart(
                type, plugin, build, others, mount, connection, node, outcome, at, rows);
    }

    /// Returns true if the file had this build, and false if it had any other.
    public boolean ran() {
        return outcome != Outcome.WRONG_SUM;
    }

    /// Returns true if a build was registered by then. A plan names only the highest other one, which speaks for the older ones too.
    boolean knewOf(PluginBuild rival) {
        boolean older = Versions.LOWEST_FIRST.compare(rival.version(), build.version()) < 0;
        for (PluginBuild other : others) {
            int order = Versions.LOWEST_FIRST.compare(other.version(), rival.version());
            if ((order > 0 && older)
                    || (order == 0 && (other.sha256().isEmpty() || other.equals(rival)))) {
                return true;
            }
        }
        return false;
    }
}
