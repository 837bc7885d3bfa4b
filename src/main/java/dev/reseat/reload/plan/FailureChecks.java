package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the earlier failures of the builds that a plan starts. The plan names them, and begins with a mount that failed.
final class FailureChecks {
    private final Assessment now;
    private final Namespace here;
    private final List<FailedReload> repeated = new ArrayList<>();
    private final List<FailedReload> selected = new ArrayList<>();

    private record PluginKey(PluginType type, String name) {
        static PluginKey of(FailedReload failure) {
            return new PluginKey(failure.type(), failure.plugin());
        }
    }

    FailureChecks(
            Assessment now,
            ReloadChoice choice,
            List<PlannedMount> mounts,
            List<PlannedConnection> connections) {
        this.now = now;
        this.here = now.snapshot().namespace();
        FailedReloads known = now.failures();
        List<FailedReload> open = known.open().toList();
        if (open.isEmpty() && known.past().isEmpty()) {
            return;
        }
        Map<MountPath, PlannedMount> planned = new HashMap<>();
        mounts.forEach(m -> planned.put(m.path(), m));
        Map<PluginKey, Set<PluginBuild>> started = started(choice, mounts);
        for (PlannedConnection c : connections) {
            PluginBuild starts = c.starts();
            if (starts != null) {
                add(started, new PluginKey(PluginType.DATABASE, c.plugin()), starts);
            }
        }
        Map<PluginKey, Set<PluginBuild>> working = working();
        Set<FailedReload> past = new HashSet<>(known.past());
        for (FailedReload f : Stream.concat(open.stream(), known.past().stream()).toList()) {
            boolean over = past.contains(f);
            PlannedMount own =
                    f.mount().namespace().equals(here) ? planned.get(f.mount().path()) : null;
            boolean failed = !f.unanswered();
            if (own != null
                    && f.isAbout(own.accessor())
                    && f.tried(ReloadPlan.starts(choice, own))) {
                // A mount that has recovered with this very build needs no warning.
                boolean warns = failed && (!over || own.changes());
                if (warns || !failed) {
                    selected.add(f);
                }
                if (warns) {
                    repeated.add(f);
                }
            } else if (failed && has(started, f) && !(over && has(working, f))) {
                repeated.add(f);
                if (own != null && f.ofConnection()) {
                    selected.add(f);
                }
            }
        }
    }

    private static Map<PluginKey, Set<PluginBuild>> started(
            ReloadChoice choice, List<PlannedMount> mounts) {
        Map<PluginKey, Set<PluginBuild>> builds = new HashMap<>();
        for (PlannedMount m : mounts) {
            // A builtin is no version of its own, so its failure says nothing about other mounts.
            if (m.external()) {
                add(
                        builds,
                        new PluginKey(m.path().type(), m.plugin()),
                        ReloadPlan.starts(choice, m));
            }
        }
        return builds;
    }

    /// Collects the builds that a mount or a database connection runs without a known fault.
    private Map<PluginKey, Set<PluginBuild>> working() {
        Map<PluginKey, Set<PluginBuild>> builds = new HashMap<>();
        for (Assessed a : now.mounts()) {
            PluginBuild running = a.mount().running();
            if (running != null && a.state() instanceof MountState.InOrder) {
                add(builds, new PluginKey(a.mount().path().type(), a.mount().plugin()), running);
            }
        }
        for (DatabaseConnection c :
                now.snapshot().databases().known().orElse(Databases.NONE).connections()) {
            String running = c.running();
            if (running != null && !running.isEmpty()) {
                add(
                        builds,
                        new PluginKey(PluginType.DATABASE, c.plugin()),
                        new PluginBuild(running, ""));
            }
        }
        return builds;
    }

    private static void add(
            Map<PluginKey, Set<PluginBuild>> to, PluginKey plugin, PluginBuild build) {
        to.computeIfAbsent(plugin, _ -> new HashSet<>()).add(build);
    }

    private static boolean has(Map<PluginKey, Set<PluginBuild>> builds, FailedReload failure) {
        return builds.getOrDefault(PluginKey.of(failure), Set.of()).stream()
                .anyMatch(failure::tried);
    }

    /// Returns the plan's mounts on which the same build has failed, the likeliest to fail again first.
    List<MountPath> canaries() {
        return selected.stream()
                .sorted(
                        Comparator.comparing(FailedReload::sign)
                                // The server stops at the mount that fails, so it never reached
                                // those that show the old build.
                                .thenComparing(
                                        f -> f.buildsWhileFailed().stream().noneMatch(f::tried)))
                .map(f -> f.mount().path())
                .distinct()
                .toList();
    }

    /// Orders the nodes of a plan: the active one, the standbys on which its builds have failed, those with another failure, the
    /// rest. A further failure then hits a node that is in danger already.
    Comparator<PlannedNode> failedStandbysFirst() {
        return Comparator.comparing((PlannedNode n) -> n.role() != NodeRole.ACTIVE)
                .thenComparing(n -> noneAt(n, repeated.stream().filter(f -> !f.suspected())))
                .thenComparing(n -> noneAt(n, repeated.stream()))
                .thenComparing(n -> noneAt(n, now.failures().open()));
    }

    private static boolean noneAt(PlannedNode node, Stream<FailedReload> failures) {
        return failures.noneMatch(f -> f.node().is(node.name(), node.asked()));
    }

    void addTo(CheckList found, Instant time) {
        Map<List<Object>, List<FailedReload>> byBuild = new LinkedHashMap<>();
        repeated.stream()
                .sorted(Comparator.comparing(FailedReload::at).reversed())
                .forEach(f ->
                        byBuild.computeIfAbsent(
                                        List.of(PluginKey.of(f), f.tried()), _ -> new ArrayList<>())
                                .add(f));
        byBuild.values().forEach(all -> found.warn(RiskKind.FAILED_BEFORE, check(all, time)));
        Optional.of(now.failures().unread())
                .filter(why -> !why.isEmpty())
                .ifPresent(why -> found.note(Code.HISTORY_UNREAD, why));
    }

    /// Stops a plan that would carry a build's failure from one standby to more mounts or nodes.
    void addHidden(ReloadPlan plan, CheckList found, Instant time) {
        Optional<Check> skipped = new SkippedStandby(now, plan, time).find(repeated);
        if (skipped.isPresent()) {
            found.add(skipped.get());
        } else {
            addHiddenByGlobal(plan, found, time);
        }
    }

    /// The canary of a global reload would pass although a standby fails again.
    private void addHiddenByGlobal(ReloadPlan plan, CheckList found, Instant time) {
        if (plan.choice().scope() != ReloadScope.GLOBAL) {
            return;
        }
        List<FailedReload> hidden =
                now.failures()
                        .open()
                        .filter(f -> f.hiddenByGlobal() && f.recentAt(time))
                        .filter(f -> f.node().in(now.snapshot()).filter(Node::active).isEmpty())
                        .toList();
        Set<MountLocation> failed =
                hidden.stream().map(FailedReload::mount).collect(Collectors.toSet());
        Map<PluginKey, Set<PluginBuild>> further =
                started(
                        plan.choice(),
                        plan.mounts().stream()
                                .filter(m -> !failed.contains(plan.locate(m)))
                                .toList());
        for (FailedReload f : hidden) {
            if (has(further, f)) {
                String node = f.node().name();
                String text =
                        "%s has failed on %s, and a cluster-wide reload wouldn’t show that. Reload %s on that node first."
                                .formatted(
                                        f.plugin() + " " + f.tried().label(),
                                        node,
                                        f.subject(here));
                found.warn(RiskKind.FAILS, Code.FAILS_ON_NODE, List.of(node), text);
                return;
            }
        }
    }

    /// Tells the newest failure of one build.
    private Check check(List<FailedReload> all, Instant time) {
        FailedReload newest = all.getFirst();
        List<FailedReload> same =
                all.stream()
                        .filter(f ->
                                f.run().equals(newest.run()) && f.suspected() == newest.suspected())
                        .toList();
        List<String> nodes = same.stream().map(f -> f.node().name()).distinct().sorted().toList();
        List<String> mounts = same.stream().map(f -> f.subject(here)).distinct().toList();
        String text =
                "%s %s failed on %s, %s %s on %s: %s"
                        .formatted(
                                newest.plugin(),
                                newest.tried().version().isEmpty() || newest.tried().builtin()
                                        ? "(" + newest.tried().label() + ")"
                                        : newest.tried().label(),
                                newest.when(),
                                !newest.suspected() ? "for" : "possibly for",
                                Plurals.some(mounts),
                                Plurals.some(nodes),
                                newest.errorForUser());
        Set<FailedReload> notes = Set.copyOf(now.failures().old());
        boolean recent = all.stream().anyMatch(f -> f.recentAt(time) && !notes.contains(f));
        return new Check(
                recent ? Check.Level.WARNING : Check.Level.NOTE,
                Code.FAILED_BEFORE,
                nodes,
                text,
                "");
    }
}
