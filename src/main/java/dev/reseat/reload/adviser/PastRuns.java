package dev.reseat.reload.adviser;

import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Answers the adviser's questions about the history.
public interface PastRuns {
    PastRuns NONE = _ -> List.of();

    /// Lists the builds that a mount is known to have run, the newest first.
    List<PluginBuild> ranWell(MountPath mount);

    /// Lists the runs of this namespace that had trouble, and are recent or have an open failure. The newest comes first.
    default List<ReloadRun> recent() {
        return List.of();
    }

    /// Returns a sentence for each bad run that has left some of these mounts due.
    default List<String> leftSet(List<Assessed> due) {
        return List.of();
    }

    /// Finds the recent repairs whose standbys may have restarted before, each with the nodes on which a reload has followed.
    default Map<MountLocation, Set<String>> revived() {
        return Map.of();
    }

    /// Finds the series that ends with a run.
    default RunSeries series(ReloadRun last) {
        return RunSeries.of(last);
    }

    /// Finds the newest run that has changed the mounts or connections of a series since.
    default Optional<ReloadRun> overtaking(RunSeries series) {
        return Optional.empty();
    }

    /// Returns true if the steps after a run may be taken on this connection.
    default boolean mayFollow(ReloadRun run) {
        return true;
    }
}
