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
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.ProcessKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the plugin processes that a planned mount may share with others, in any namespace. [ProcessKey] decides who shares.
public final class SharedProcesses {

    private final Set<MountLocation> planned;
    private final Map<ProcessKey, List<Member>> ended = new LinkedHashMap<>();

    /// A mount that holds a process at a node.
    record Member(NodeAddress node, MountLocation mount, PluginBuild running, ProcessKey process) {}

    SharedProcesses(Assessment assessment, ReloadPlan plan) {
        this.planned = plan.mounts().stream().map(plan::locate).collect(toSet());
        List<Member> members =
                reached(assessment, plan).stream()
                        .flatMap(row -> member(row, plan).stream())
                        .toList();
        Set<List<Object>> stopped =
                members.stream()
                        .filter(m -> planned.contains(m.mount()))
                        .map(m -> List.<Object>of(m.node(), m.process()))
                        .collect(toSet());
        for (Member m : members) {
            if (stopped.contains(List.of(m.node(), m.process()))) {
                ended.computeIfAbsent(m.process(), _ -> new ArrayList<>()).add(m);
            }
        }
        ended.values().removeIf(all -> all.stream().map(Member::mount).distinct().count() < 2);
    }

    private static Optional<Member> member(Row row, ReloadPlan plan) {
        return ProcessKey.held(row.mount().path(), row.plugin(), row.running(), plan.traits())
                .map(process -> new Member(row.node(), row.mount(), row.running(), process));
    }

    /// Returns the processes as a plan stores them.
    List<SharedProcess> with(FailedReloads known) {
        // Notes count too: neither time nor a restart removes a cause.
        List<FailedReload> open =
                Stream.concat(known.standing().stream(), known.old().stream()).toList();
        return ended.values().stream().map(all -> shared(all).after(open)).toList();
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
        boolean everyNode = plan.everywhere() || plan.spreads();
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

    /// Returns the shared processes that a planned mount leaves, with their members. The process that it joins keeps running, and so
    /// does an older binary of that version (seen on OpenBao 2.6.1 and 2.7.2).
    Map<ProcessKey, List<Member>> ended() {
        return Collections.unmodifiableMap(ended);
    }

    private SharedProcess shared(List<Member> all) {
        ProcessKey p = all.getFirst().process();
        List<MountLocation> others =
                all.stream()
                        .map(Member::mount)
                        .filter(m -> !planned.contains(m))
                        .distinct()
                        .sorted()
                        .toList();
        return new SharedProcess(p.type(), p.plugin(), p.version(), others, List.of());
    }
}
