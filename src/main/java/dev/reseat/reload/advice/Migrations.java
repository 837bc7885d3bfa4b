package dev.reseat.reload.advice;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.WritingBuild;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Remembers the builds that write as they start, and the repairs after which standbys may have missed that write.
final class Migrations {
    private record Build(PluginType type, String plugin, PluginBuild build) {
        static Build of(ReloadPlan plan, PlannedMount mount) {
            return new Build(
                    mount.path().type(), mount.plugin(), ReloadPlan.starts(plan.choice(), mount));
        }
    }

    /// @param reloaded the nodes on which the mount has been reloaded well since the active node could write for it
    private record Revival(Instant at, Set<String> reloaded) {}

    /// Each has the mounts for which it has started well on the active node since.
    private final Map<Build, Set<MountLocation>> writing = new HashMap<>();

    /// The mounts whose standbys may have restarted before their repair on the active node.
    private final Map<MountLocation, Revival> revived = new HashMap<>();

    void add(ReloadRun run, ReloadResults results) {
        ReloadPlan plan = run.plan();
        Instant ended = run.endedAt().orElse(plan.origin().madeAt());
        Map<MountLocation, Set<String>> succeeded = new HashMap<>();
        results.succeeded()
                .forEach(s ->
                        succeeded
                                .computeIfAbsent(s.mount(), _ -> new HashSet<>())
                                .add(s.node().name()));
        revived.forEach((mount, revival) ->
                revival.reloaded().addAll(succeeded.getOrDefault(mount, Set.of())));
        if (plan.stepsDown()) {
            revived.values().forEach(revival -> revival.reloaded().clear());
        }
        List<ReloadRun.Placed> atActive =
                run.placedCells()
                        .filter(p -> p.node().role() == NodeRole.ACTIVE && run.touched(p.place()))
                        .toList();
        String repairedAt = null;
        for (ReloadRun.Placed p : atActive) {
            MountLocation mount = plan.locate(p.mount());
            Set<String> nodes = succeeded.getOrDefault(mount, Set.of());
            Set<MountLocation> migrated = writing.get(Build.of(plan, p.mount()));
            boolean migrates =
                    migrated != null && nodes.contains(p.node().name()) && migrated.add(mount);
            boolean wasDown = p.cell().probeBefore() instanceof Probe.Down down && down.noBackend();
            if (wasDown && plan.traits().hazards().standbyReloadsActive()) {
                revived.put(mount, new Revival(ended, new HashSet<>()));
                repairedAt = p.node().name();
            } else if (wasDown && migrates) {
                revived.put(mount, new Revival(ended, new HashSet<>(nodes)));
            }
        }
        if (repairedAt != null) {
            addLeftDown(run, repairedAt, ended);
        }
        for (Step step : plan.steps()) {
            if (run.answer(step.number()).orElse(null) instanceof Answer.Failed failed
                    && failed.redirected()) {
                step.mounts().stream()
                        .map(plan.mounts()::get)
                        .forEach(m ->
                                writing.computeIfAbsent(Build.of(plan, m), _ -> new HashSet<>())
                                        .remove(plan.locate(m)));
            }
        }
    }

    /// A repair stops at the first mount that can't save. The step-down then brings the others back, without a reload.
    private void addLeftDown(ReloadRun run, String active, Instant ended) {
        Stream<MountLocation> down =
                Damage.of(run).places().stream()
                        .filter(p -> p.node().equals(active) && Probe.Down.noBackend(p.words()))
                        .map(Damage.Place::mount);
        Stream<MountLocation> unsent =
                run.placedCells()
                        .filter(p ->
                                p.node().name().equals(active)
                                        && !run.touched(p.place())
                                        && p.mount().ran().isEmpty())
                        .map(p -> run.plan().locate(p.mount()));
        Stream.concat(down, unsent)
                .forEach(mount -> revived.put(mount, new Revival(ended, new HashSet<>())));
    }

    /// Returns true if a good reload of a mount could change anything here.
    ///
    /// @param version empty if unknown
    boolean waitsFor(MountLocation mount, String version) {
        return revived.containsKey(mount)
                || writing.entrySet().stream()
                        .anyMatch(e ->
                                (version.isEmpty() || e.getKey().build().version().equals(version))
                                        && !e.getValue().contains(mount));
    }

    List<WritingBuild> writing() {
        return writing.entrySet().stream()
                .map(e ->
                        new WritingBuild(
                                e.getKey().type(),
                                e.getKey().plugin(),
                                e.getKey().build(),
                                e.getValue()))
                .toList();
    }

    Map<MountLocation, Set<String>> revivedSince(Instant since) {
        return revived.entrySet().stream()
                .filter(e -> e.getValue().at().isAfter(since))
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, e -> Set.copyOf(e.getValue().reloaded())));
    }
}
