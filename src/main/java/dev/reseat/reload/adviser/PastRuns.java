package dev.reseat.reload.adviser;

import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.List;

/// Answers from the history, for mounts that no series explains.
public interface PastRuns {

    PastRuns NONE = _ -> List.of();

    /// Lists the builds that a mount is known to have run, the newest first.
    List<PluginBuild> ranWell(MountPath mount);

    /// Lists the recent runs that had trouble, the newest first.
    default List<ReloadRun> recent() {
        return List.of();
    }

    /// Returns a sentence for each bad run that has left some of these mounts due.
    default List<String> leftSet(List<Assessed> due) {
        return List.of();
    }
}
