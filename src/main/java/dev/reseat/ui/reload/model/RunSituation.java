package dev.reseat.ui.reload.model;

import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.CommandsText;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A run, with everything else that its page depends on.
///
/// @param past true if it was opened from the history
/// @param known true if it is known how its mounts are now; false for a past run until it is checked again
/// @param here true if the window shows the cluster and namespace of the run
/// @param cluster the cluster as read since; empty until it is read
/// @param next what the user can do; nothing unless the run is [#open()]
/// @param nodesLeft as in `RunSeries`
public record RunSituation(
        RunView view,
        boolean past,
        boolean known,
        boolean here,
        boolean checking,
        Optional<Assessment> cluster,
        NextSteps next,
        List<String> nodesLeft) {
    public ReloadRun run() {
        return view.run();
    }

    public NodeNames names() {
        return NodeNames.of(cluster);
    }

    /// Lists the builds that shell commands on the page may be about.
    public List<PluginBuild> builds() {
        return Stream.concat(
                        run().plan().mounts().stream().flatMap(m -> m.expected().stream()),
                        cluster
                                .filter(_ -> here)
                                .map(CommandsText::builds)
                                .orElse(List.of())
                                .stream())
                .distinct()
                .toList();
    }

    /// Returns true if this window carries the run out. The journal doesn't tell whether another Reseat does.
    public boolean running() {
        return !past && !view.over();
    }

    /// Returns true if the user can act on the run from this window.
    public boolean open() {
        return view.over() && here;
    }
}
