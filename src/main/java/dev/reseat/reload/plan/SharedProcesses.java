package dev.reseat.reload.plan;

import static java.util.stream.Collectors.toSet;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SharedProcess;
import dev.reseat.reload.Step;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits.AfterFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the plugin processes that a planned mount may share with others, in any namespace.
///
/// Compares names and versions, not builds. Mount tables show an empty or old sha256 after a failed reload. They also do
/// after a neighbor has moved to another binary of the same version.
public final class SharedProcesses {
    private final ReloadPlan plan;
    private final List<Row> rows;
    private final Set<MountPath> planned;

    private record PluginProcess(NodeAddress node, PluginType type, String plugin, String version) {
        static PluginProcess of(Row row) {
            return new PluginProcess(
                    row.node(), row.mount().path().type(), row.plugin(), row.running().version());
        }
    }

    private SharedProcesses(Assessment assessment, ReloadPlan plan) {
        this.plan = plan;
        this.rows = reached(assessment, plan).stream().filter(this::hasProcess).toList();
        this.planned = plan.mounts().stream().map(PlannedMount::path).collect(toSet());
    }

    static List<SharedProcess> of(Assessment assessment, ReloadPlan plan) {
        FailedReloads known = assessment.failures();
        // Notes count too: neither time nor a restart removes a cause.
        List<FailedReload> open =
                Stream.concat(known.standing().stream(), known.old().stream()).toList();
        return new SharedProcesses(assessment, plan).ended().map(p -> p.after(open)).toList();
    }

    /// Returns true if the canary keeps its version, and so restarts a process that later mounts of the plan may share.
    public static boolean withCanary(ReloadPlan plan) {
        for (Step step : plan.steps()) {
            if (step instanceof Step.Reload reload && reload.role() == Step.Role.CANARY) {
                PlannedMount canary = plan.mounts().get(reload.mounts().getFirst());
                String version = ReloadPlan.starts(plan.choice(), canary).version();
                return runs(canary, version)
                        && plan.mounts().stream()
                                        .filter(m -> m.sharesPin(canary) && runs(m, version))
                                        .count()
                                > 1;
            }
        }
        return false;
    }

    private static boolean runs(PlannedMount mount, String version) {
        return mount.ran().filter(build -> build.version().equals(version)).isPresent();
    }

    /// External mounts at the nodes that the plan reaches. The snapshot's own tables, those of the active node, are newer
    /// than the rest.
    private static List<Row> reached(Assessment assessment, ReloadPlan plan) {
        NodeAddress active =
                assessment
                        .snapshot()
                        .active()
                        .map(Node::asked)
                        .orElse(plan.nodes().getFirst().asked());
        boolean everyNode = plan.everywhere() || plan.traits().hazards().localSpreads();
        Set<NodeAddress> asked = plan.steps().stream().map(Step::asked).collect(toSet());
        Namespace here = plan.origin().namespace();
        List<Row> rows = new ArrayList<>();
        for (Assessed a : assessment.mounts()) {
            Mount m = a.mount();
            PluginBuild running = m.running();
            if (running != null && !running.builtin()) {
                rows.add(new Row(active, new MountLocation(here, m.path()), m.plugin(), running));
            }
        }
        for (Row row : assessment.snapshot().external().rows()) {
            if (!row.node().equals(active) || !row.mount().namespace().equals(here)) {
                rows.add(row);
            }
        }
        rows.removeIf(r -> !everyNode && !asked.contains(r.node()));
        return rows;
    }

    /// Returns false for mounts that stay dead after a failed reload. OpenBao 2.7.2 shows neither version nor sha256 for
    /// them.
    private boolean hasProcess(Row row) {
        return plan.traits().afterFailure() != AfterFailure.STAYS_DEAD
                || !plan.traits().failed(row.running());
    }

    private boolean inside(Row row) {
        return row.mount().namespace().equals(plan.origin().namespace())
                && planned.contains(row.mount().path());
    }

    /// Finds the versions that a planned mount leaves. The process that it joins keeps running, and so does an older
    /// binary of that version (seen on OpenBao 2.6.1 and 2.7.2).
    private Stream<SharedProcess> ended() {
        Set<PluginProcess> stopped =
                rows.stream().filter(this::inside).map(PluginProcess::of).collect(toSet());
        Map<List<Object>, List<Row>> byVersion = new LinkedHashMap<>();
        for (Row r : rows) {
            PluginProcess p = PluginProcess.of(r);
            if (stopped.contains(p)) {
                byVersion
                        .computeIfAbsent(
                                List.of(p.type(), p.plugin(), p.version()), _ -> new ArrayList<>())
                        .add(r);
            }
        }
        return byVersion.values().stream()
                .filter(members -> members.stream().map(Row::mount).distinct().count() > 1)
                .map(this::shared);
    }

    private SharedProcess shared(List<Row> members) {
        PluginProcess p = PluginProcess.of(members.getFirst());
        List<MountLocation> others =
                members.stream()
                        .filter(r -> !inside(r))
                        .map(Row::mount)
                        .distinct()
                        .sorted()
                        .toList();
        return new SharedProcess(p.type(), p.plugin(), p.version(), others, List.of());
    }
}
