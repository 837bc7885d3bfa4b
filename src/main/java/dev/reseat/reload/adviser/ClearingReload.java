package dev.reseat.reload.adviser;

import dev.reseat.reload.RunId;
import dev.reseat.reload.memory.Repair;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Optional;

/// The reload that would end the failures of one mount. The adviser may object to it, and recommend another step.
///
/// @param nodes the names of the nodes to reload; empty if the usual reload does that best
/// @param retried the run to retry instead, because a reload of the engine would also reopen the connections that work
public record ClearingReload(MountLocation mount, List<String> nodes, Optional<RunId> retried) {

    /// Finds it for the failures of one mount, of which the newest comes first.
    public static ClearingReload of(Assessment now, List<FailedReload> failures) {
        FailedReload newest = failures.getFirst();
        if (!newest.ofConnection()) {
            return new ClearingReload(newest.mount(), nodes(now, failures), Optional.empty());
        }
        Optional<RunId> retried =
                Repair.retryKeepsSettings(newest, now)
                        ? Optional.of(new RunId(newest.run()))
                        : Optional.empty();
        return new ClearingReload(newest.mount(), List.of(), retried);
    }

    static List<String> nodes(Assessment now, List<FailedReload> failures) {
        ClusterSnapshot snapshot = now.snapshot();
        List<String> names =
                failures.stream()
                        .filter(f -> f.node().alone())
                        .flatMap(f -> f.node().in(snapshot).stream())
                        .map(Node::name)
                        .distinct()
                        .sorted()
                        .toList();
        boolean everywhere =
                failures.stream().noneMatch(FailedReload::hiddenByGlobal)
                        && names.size() == snapshot.nodes().known().orElse(List.of()).size();
        return !snapshot.traits().offersNodeByNode()
                        || (everywhere && snapshot.traits().offersGlobal())
                ? List.of()
                : names;
    }
}
