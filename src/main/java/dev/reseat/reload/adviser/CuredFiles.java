package dev.reseat.reload.adviser;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.adviser.Preparations.Needed;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds out whether a file that has made a reload fail is right by now. A reload ends the old process, so a plugin that runs with
/// the failed version has started from that file since.
final class CuredFiles {
    private final Situation s;
    private final Map<Place, Row> rows = new HashMap<>();

    private record Place(MountLocation mount, NodeAddress node) {}

    CuredFiles(Situation s) {
        this.s = s;
        s.now()
                .snapshot()
                .external()
                .rows()
                .forEach(row -> rows.put(new Place(row.mount(), row.node()), row));
    }

    /// Returns what is left to do before a repair. Empty unless each of its failures came from a file that has started since.
    Optional<Needed> before(FollowUp repair) {
        Set<MountPath> mounts = Situation.mountsOf(List.of(repair));
        List<FailedReload> failures =
                s.openHere().filter(f -> mounts.contains(f.mount().path())).toList();
        if (failures.isEmpty()
                || !s.damage().none()
                || !failures.stream().allMatch(f -> blamesFile(f) && hasStarted(f))) {
            return Optional.empty();
        }
        List<String> nodes = failures.stream().map(f -> f.node().name()).distinct().toList();
        String started = "The plugin has started on %s since.".formatted(Plurals.some(nodes));
        if (s.nodes().size() <= nodes.size()) {
            return Optional.of(new Needed(List.of(), Optional.of(started)));
        }
        String others = started + " Make sure that the other nodes have the same file.";
        return Optional.of(Needed.of(List.of(new ManualStep(ManualStep.Kind.CHECK_FILES, others))));
    }

    private static boolean blamesFile(FailedReload failure) {
        String words = failure.words();
        return PluginErrorGuide.lacksProgram(words)
                || PluginErrorGuide.wrongSum(words)
                || PluginErrorGuide.notPermitted(words);
    }

    private boolean hasStarted(FailedReload failure) {
        Node node = failure.node().in(s.now().snapshot()).filter(failure.node()::is).orElse(null);
        if (node == null) {
            return false;
        }
        return failure.ofConnection()
                ? node.active() && (checkSawConnection(failure) || readingSawConnection(failure))
                : mountRuns(failure, rows.get(new Place(failure.mount(), node.asked())));
    }

    /// A reading's probe can be older than the failure. So it needs a check beside it, or a version that didn't run before.
    private boolean mountRuns(FailedReload failure, @Nullable Row row) {
        String version = failure.tried().version();
        boolean checked =
                s.watched()
                        .flatMap(ReloadRun::checkedAgain)
                        .filter(ReloadEvent.CheckedAgain::allWell)
                        .isPresent();
        if (row == null || !row.running().version().equals(version)) {
            return false;
        }
        boolean isNew =
                !failure.ofNeighbor()
                        && failure.buildsWhileFailed().stream()
                                .anyMatch(b -> !b.version().equals(version));
        return checked || (isNew && row.down().isEmpty() && row.unanswered().isEmpty());
    }

    private boolean checkSawConnection(FailedReload failure) {
        return s.checkedAgain()
                && s.connections().all().stream()
                        .map(ConnectionResults.AtNode::result)
                        .filter(r -> r.connection().engine().equals(failure.mount().path()))
                        .filter(r -> r.connection().name().equals(failure.connection()))
                        .anyMatch(r ->
                                r.state() == ConnectionResult.State.STARTS
                                        && r.version().equals(failure.tried().version()));
    }

    /// Vault opens a connection for a reading, and then names its version.
    private boolean readingSawConnection(FailedReload failure) {
        MountPath engine = failure.mount().path();
        return s.now().snapshot().databases() instanceof Part.Known<Databases>(var all, var readAt)
                && all.oldest(Stream.of(engine)).orElse(readAt).isAfter(failure.at())
                && all.of(engine).stream()
                        .filter(c -> c.name().equals(failure.connection()) && c.reportsVersion())
                        .anyMatch(c -> failure.tried().version().equals(c.running()));
    }
}
