package dev.reseat.reload.memory;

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
///
/// Example: v2.0.0 writes at its first start for `docs-0/`. The standby `bao-1` can't write, so it answers the reload with a redirect.
/// That makes v2.0.0 a writing build, with no migrated mount. After a good reload on the active node `bao-0`, `docs-0/` is migrated.
/// See `LedgerTest.aBuildThatAStandbyRedirectsIsWritingAndAMountMigratesOnTheActiveNode`.
final class Migrations {
    private record Build(PluginType type, String plugin, PluginBuild build) {
        static Build of(ReloadPlan plan, PlannedMount mount) {
            return new Build(
                    mount.path().type(), mount.plugin(), ReloadPlan.starts(plan.choice(), mount));
        }
    }

    /// @param reloaded the nodes on which the mount has been reloaded well since the active node could write for it
    private record Revival(Instant at, Set<String> reloaded) {}

    private final Map<Build, Set<MountLocation>> migratedByWritingBuild = new HashMap<>();

    /// The mounts whose standbys may have restarted before their repair on the active node.
    private final Map<MountLocation, Revival> revived = new HashMap<>();

    void add(ReloadRun run, ReloadResults results) {
        Map<MountLocation, Set<String>> goodNodes = goodNodesByMount(results);
        updateEarlierRevivals(run.plan(), goodNodes);
        addReloadsAtActiveNode(run, goodNodes);
        addRedirects(run);
    }

    private static Map<MountLocation, Set<String>> goodNodesByMount(ReloadResults results) {
        Map<MountLocation, Set<String>> nodes = new HashMap<>();
        for (ReloadResults.Success s : results.succeeded()) {
            nodes.computeIfAbsent(s.mount(), _ -> new HashSet<>()).add(s.node().name());
        }
        return nodes;
    }

    private void updateEarlierRevivals(ReloadPlan plan, Map<MountLocation, Set<String>> goodNodes) {
        revived.forEach((mount, revival) ->
                revival.reloaded().addAll(goodNodes.getOrDefault(mount, Set.of())));
        if (plan.stepsDown()) {
            revived.values().forEach(revival -> revival.reloaded().clear());
        }
    }

    private void addReloadsAtActiveNode(ReloadRun run, Map<MountLocation, Set<String>> goodNodes) {
        ReloadPlan plan = run.plan();
        Instant ended = run.endedAt().orElse(plan.origin().madeAt());
        List<ReloadRun.Placed> atActive =
                run.placedCells()
                        .filter(p -> p.node().role() == NodeRole.ACTIVE && run.touched(p.place()))
                        .toList();
        String repairedNode = null;
        for (ReloadRun.Placed p : atActive) {
            MountLocation mount = plan.locate(p.mount());
            Set<String> nodes = goodNodes.getOrDefault(mount, Set.of());
            boolean newlyMigrated = false;
            if (nodes.contains(p.node().name())) {
                newlyMigrated = markMigrated(Build.of(plan, p.mount()), mount);
            }
            boolean hadNoBackend =
                    p.cell().probeBefore() instanceof Probe.Down down && down.noBackend();
            if (hadNoBackend && standbysNeedRestart(plan)) {
                revived.put(mount, new Revival(ended, new HashSet<>()));
                repairedNode = p.node().name();
            } else if (hadNoBackend && newlyMigrated) {
                revived.put(mount, new Revival(ended, new HashSet<>(nodes)));
            }
        }
        if (repairedNode != null) {
            addLeftDown(run, repairedNode, ended);
        }
    }

    /// Returns true if the build is a writing one, and the mount wasn't marked yet.
    private boolean markMigrated(Build build, MountLocation mount) {
        Set<MountLocation> migrated = migratedByWritingBuild.get(build);
        return migrated != null && migrated.add(mount);
    }

    /// On OpenBao 2.5 to 2.7.1, only a restart brings a mount back on a standby. Later versions need one only for a migration.
    private static boolean standbysNeedRestart(ReloadPlan plan) {
        return plan.traits().hazards().standbyReloadsActive();
    }

    private void addRedirects(ReloadRun run) {
        ReloadPlan plan = run.plan();
        for (Step step : plan.steps()) {
            if (run.answer(step.number()).orElse(null) instanceof Answer.Failed failed
                    && failed.redirected()) {
                step.mounts().stream()
                        .map(plan.mounts()::get)
                        .forEach(m ->
                                migratedByWritingBuild
                                        .computeIfAbsent(Build.of(plan, m), _ -> new HashSet<>())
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
                || migratedByWritingBuild.entrySet().stream()
                        .anyMatch(e ->
                                (version.isEmpty() || e.getKey().build().version().equals(version))
                                        && !e.getValue().contains(mount));
    }

    List<WritingBuild> writing() {
        return migratedByWritingBuild.entrySet().stream()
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
