package dev.reseat.reload.memory;

import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tells a repair from a reload that spreads a failure.
public final class Repair {
    private Repair() {}

    /// Returns the mounts that are down, and that a reload may cure.
    public static Stream<Assessed> curable(List<Assessed> mounts) {
        return mounts.stream().filter(a -> a.down() && a.needsReload());
    }

    /// Finds a failure whose build a plan takes to a node that doesn't run it, without trying it at the failed node first.
    public static Optional<FailedReload> spreadToNodesBy(
            ReloadPlan plan, Assessment now, List<FailedReload> open) {
        Map<MountLocation, PlannedMount> planned = new HashMap<>();
        plan.mounts().forEach(m -> planned.put(plan.locate(m), m));
        Map<MountLocation, List<FailedReload>> failed =
                open.stream()
                        .filter(f -> f.node().alone() && !f.ofNeighbor())
                        .collect(Collectors.groupingBy(FailedReload::mount));
        for (ExternalMounts.Row row : now.snapshot().external().rows()) {
            PlannedMount mount = planned.get(row.mount());
            List<FailedReload> ofMount = failed.getOrDefault(row.mount(), List.of());
            if (mount == null || ofMount.isEmpty() || !row.down().isEmpty()) {
                continue;
            }
            Start start = Start.of(plan, mount);
            for (PlannedNode node : plan.nodes()) {
                if (node.asked().equals(row.node())
                        && ofMount.stream().noneMatch(f -> isAt(f, node))) {
                    Optional<FailedReload> spread =
                            ofMount.stream()
                                    .filter(f ->
                                            start.isOf(f)
                                                    && !f.tried(row.running())
                                                    && !comesFirst(f, node, plan))
                                    .findFirst();
                    if (spread.isPresent()) {
                        return spread;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /// A global reload is passed on only if the first node has succeeded.
    private static boolean comesFirst(FailedReload failure, PlannedNode other, ReloadPlan plan) {
        int before =
                plan.choice().scope() == ReloadScope.GLOBAL
                        ? Math.min(1, plan.nodes().indexOf(other))
                        : plan.nodes().indexOf(other);
        return plan.nodes().stream().limit(before).anyMatch(node -> isAt(failure, node));
    }

    private static boolean isAt(FailedReload failure, PlannedNode node) {
        return failure.node().is(node.name(), node.asked());
    }

    /// Finds a failure whose build a plan starts on a mount that works. Empty if the plan only repairs.
    ///
    /// @param counts selects among the notes and lost answers. A standing failure always counts.
    public static Optional<FailedReload> spreadBy(
            ReloadPlan plan, Assessment now, Predicate<FailedReload> counts) {
        FailedReloads known = now.failures();
        List<FailedReload> open =
                Stream.concat(known.standing().stream(), known.open().filter(counts)).toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        // A mount whose answer is lost may work. It needs protection from the failures of other
        // runs.
        Set<String> failedRuns =
                open.stream()
                        .filter(f -> !f.unanswered())
                        .map(FailedReload::run)
                        .collect(Collectors.toSet());
        Set<MountLocation> failed =
                open.stream()
                        .filter(f -> !f.doubted())
                        .filter(f ->
                                !f.unanswered()
                                        || failedRuns.isEmpty()
                                        || failedRuns.contains(f.run()))
                        .map(FailedReload::mount)
                        .collect(Collectors.toSet());
        Set<Start> onWorking =
                plan.mounts().stream()
                        .filter(m -> m.external() && !failed.contains(plan.locate(m)))
                        .filter(m -> now.mount(m.path()).filter(Assessed::down).isEmpty())
                        .map(m -> Start.of(plan, m))
                        .collect(Collectors.toCollection(HashSet::new));
        // A move stops at the first connection that fails, but a reload closes all of an engine.
        for (PlannedConnection c : plan.connections()) {
            PluginBuild starts = c.starts();
            MountLocation engine =
                    new MountLocation(plan.origin().namespace(), c.config().engine());
            if (starts != null
                    && c.changes()
                    && !plan.changesSettings()
                    && !failed.contains(engine)) {
                onWorking.add(new Start(PluginType.DATABASE, c.plugin(), starts));
            }
        }
        return open.stream()
                .filter(f -> onWorking.stream().anyMatch(start -> start.isOf(f)))
                .findFirst();
    }

    /// Returns true if a plan reloads a doubted mount, which may work, with a build that may not have succeeded since it failed.
    public static boolean endangersDoubted(
            ReloadPlan plan, List<FailedReload> open, Assessment now) {
        Set<MountLocation> doubted =
                open.stream()
                        .filter(FailedReload::doubted)
                        .map(FailedReload::mount)
                        .collect(Collectors.toSet());
        List<PlannedMount> mounts =
                plan.mounts().stream().filter(m -> doubted.contains(plan.locate(m))).toList();
        FailedReloads known = now.failures();
        return mounts.stream().anyMatch(m -> m.changes() || !known.unread().isEmpty())
                || mounts.stream()
                        .map(m -> Start.of(plan, m))
                        .distinct()
                        .anyMatch(start -> known.ever().anyMatch(start::isOf));
    }

    /// Finds a failure that a plan may repeat, because it starts the same build on the same mount or connection.
    public static Optional<FailedReload> repeatedBy(ReloadPlan plan, FailedReloads known) {
        Map<MountPath, List<FailedReload>> failed =
                known.ever()
                        .filter(f -> f.mount().namespace().equals(plan.origin().namespace()))
                        .collect(Collectors.groupingBy(f -> f.mount().path()));
        for (PlannedMount m : plan.mounts()) {
            for (FailedReload f : failed.getOrDefault(m.path(), List.of())) {
                if (f.isAbout(m.accessor()) && f.tried(ReloadPlan.starts(plan.choice(), m))) {
                    return Optional.of(f);
                }
            }
        }
        for (PlannedConnection c : plan.connections()) {
            PluginBuild starts = c.starts();
            for (FailedReload f : failed.getOrDefault(c.config().engine(), List.of())) {
                if (starts != null && f.tried(starts) && f.connection().equals(c.config().name())) {
                    return Optional.of(f);
                }
            }
        }
        return Optional.empty();
    }

    /// Returns true if the plugin of a failed connection is still pinned to the version that failed. Any other retry of its move
    /// would set that version again.
    public static boolean retryKeepsSettings(FailedReload connection, Assessment now) {
        return now.snapshot()
                .catalog()
                .known()
                .flatMap(catalog -> catalog.pin(PluginType.DATABASE, connection.plugin()))
                .filter(pin -> pin.version().equals(connection.tried().version()))
                .isPresent();
    }

    /// Returns true if a plan starts the build of a failure, for any mount or database connection.
    public static boolean starts(ReloadPlan plan, FailedReload failure) {
        if (!failure.ofConnection()) {
            return plan.mounts().stream().anyMatch(m -> Start.of(plan, m).isOf(failure));
        }
        return plan.connections().stream()
                .filter(c -> c.plugin().equals(failure.plugin()))
                .map(PlannedConnection::starts)
                .anyMatch(build -> build != null && failure.tried(build));
    }

    private record Start(PluginType type, String plugin, PluginBuild build) {
        static Start of(ReloadPlan plan, PlannedMount mount) {
            return new Start(
                    mount.path().type(), mount.plugin(), ReloadPlan.starts(plan.choice(), mount));
        }

        boolean isOf(FailedReload failure) {
            return type == failure.type()
                    && plugin.equals(failure.plugin())
                    && failure.tried(build);
        }
    }
}
