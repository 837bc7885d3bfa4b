package dev.reseat.client.read;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Selects the builtin mounts to probe. A mount that failed to start with its node may still list its former version. The cause hits
/// all mounts of its plugin, so one stands for the others while it responds.
final class BuiltinSample {
    /// Prefers the top namespace, and there the last path, because a repair begins with the first.
    private static final Comparator<MountLocation> PREFERRED =
            Comparator.comparing(MountLocation::namespace)
                    .thenComparing(MountLocation::path, Comparator.reverseOrder());

    private final List<Row> listed;
    private final Set<MountLocation> sample = new HashSet<>();

    private record Builtin(PluginType type, String name) {
        static Builtin of(Row row) {
            return new Builtin(row.mount().path().type(), row.plugin());
        }
    }

    /// A mount that lists another build than the rest, or is set to another version, has not started with them.
    private record Group(NodeAddress node, Builtin plugin, PluginBuild running, String setTo) {}

    /// @param listed the rows of external and builtin mounts
    /// @param wasDown true for a row that is probed in any case
    BuiltinSample(List<Row> listed, Predicate<Row> wasDown) {
        this.listed = listed;
        Map<Group, MountLocation> chosen = new HashMap<>();
        for (Row row : listed) {
            if (isBuiltin(row)) {
                String setTo = new PluginBuild(row.setTo(), "").builtin() ? "" : row.setTo();
                chosen.merge(
                        new Group(row.node(), Builtin.of(row), row.running(), setTo),
                        row.mount(),
                        BinaryOperator.minBy(PREFERRED));
                if (wasDown.test(row)) {
                    sample.add(row.mount());
                }
            }
        }
        sample.addAll(chosen.values());
    }

    /// Lists the rows that need a probe: all external ones, the sample, and all of a builtin with a mount that has failed.
    ///
    /// @param newest adds the newest result to a row
    List<Row> toProbe(UnaryOperator<Row> newest) {
        Set<Builtin> failing =
                listed.stream()
                        .filter(row -> isBuiltin(row) && hasFailed(newest.apply(row)))
                        .map(Builtin::of)
                        .collect(Collectors.toSet());
        return listed.stream()
                .filter(row ->
                        !isBuiltin(row)
                                || sample.contains(row.mount())
                                || failing.contains(Builtin.of(row)))
                .toList();
    }

    /// Removes the builtin mounts that respond on all nodes, so that no rule depends on the choice of the sample.
    static List<Row> withoutHealthy(List<Row> probed) {
        Set<MountLocation> troubled =
                probed.stream()
                        .filter(row ->
                                isBuiltin(row) && (hasFailed(row) || !row.unanswered().isEmpty()))
                        .map(Row::mount)
                        .collect(Collectors.toSet());
        return probed.stream()
                .filter(row -> !isBuiltin(row) || troubled.contains(row.mount()))
                .toList();
    }

    private static boolean isBuiltin(Row row) {
        return row.running().builtin();
    }

    private static boolean hasFailed(Row row) {
        return !row.down().isEmpty() || row.cannotSave() || row.awaitsRestart() != null;
    }
}
