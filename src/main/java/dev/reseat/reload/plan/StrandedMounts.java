package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.Step;
import dev.reseat.reload.plan.SharedProcesses.Member;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.ProcessKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the mounts that work only as long as their shared process lives, and a plan ends it. A server restarts such a mount with
/// the version that it ran, whatever it is set to (seen on Vault 2.0.1 and OpenBao 2.7.2). Only its own reload gives it another.
public final class StrandedMounts {

    private final List<Lost> lost = new ArrayList<>();
    private final StartEvidence evidence;

    /// A shared process that can't start again.
    ///
    /// @param why a clause
    /// @param cure how it can start again, as a clause
    /// @param working those of its members that respond on at least one node
    private record Lost(
            ProcessKey process,
            String why,
            String cure,
            Set<MountLocation> members,
            Set<MountLocation> working) {}

    StrandedMounts(
            Assessment now, ReloadPlan plan, SharedProcesses processes, StartEvidence evidence) {
        this.evidence = evidence;
        Catalog catalog = now.snapshot().catalog().known().orElse(null);
        if (catalog == null) {
            return;
        }
        processes
                .ended()
                .forEach((process, members) -> {
                    // The server doesn't tell the plugin of a mount from before Vault 1.0.
                    if (!members.getFirst().running().equals(PluginBuild.UNTOLD)) {
                        look(process, members, catalog, now, plan);
                    }
                });
    }

    private void look(
            ProcessKey process,
            List<Member> members,
            Catalog catalog,
            Assessment now,
            ReloadPlan plan) {
        Optional<Plugin> row = catalog.row(process.type(), process.plugin(), process.version());
        String label = new PluginBuild(process.version(), "").label();
        if (row.isEmpty()) {
            String missing = new NextStart.NoRow(process.plugin(), process.version()).missing();
            add(
                    process,
                    missing + " isn’t in the catalog",
                    "register %s again".formatted(label),
                    members,
                    now);
            return;
        }
        List<PlannedNode> lacking = evidence.nodesLacking(process);
        if (!lacking.isEmpty()) {
            String nodes = Plurals.some(lacking.stream().map(PlannedNode::name).toList());
            List<Member> there =
                    members.stream()
                            .filter(m -> lacking.stream().anyMatch(n -> n.asked().equals(m.node())))
                            .toList();
            add(
                    process,
                    "the program of %s is missing on %s".formatted(row.get().fullName(), nodes),
                    "copy that program there again",
                    there,
                    now);
            return;
        }
        // Whichever version is higher, the file can't hold both.
        Optional<Plugin> rival =
                started(plan, process.type(), process.plugin()).stream()
                        .sorted()
                        .flatMap(version -> now.files().rival(row.get(), version).stream())
                        .findFirst();
        if (rival.isPresent()) {
            add(
                    process,
                    "%s needs the file of %s".formatted(rival.get().fullName(), label),
                    "give each version a file of its own",
                    members,
                    now);
            return;
        }
        Map<NodeAddress, String> doubts = new LinkedHashMap<>();
        plan.nodes()
                .forEach(node ->
                        FileChecks.doubt(now, plan, row.get(), node)
                                .ifPresent(doubt -> doubts.put(node.asked(), doubt.why())));
        if (!doubts.isEmpty()) {
            // A reload can also reach nodes that its plan doesn't list.
            List<Member> there =
                    members.stream()
                            .filter(m ->
                                    doubts.containsKey(m.node())
                                            || plan.nodes().stream()
                                                    .noneMatch(n -> n.asked().equals(m.node())))
                            .toList();
            add(
                    process,
                    doubts.values().iterator().next(),
                    "compare the file’s sha256 on each node",
                    there,
                    now);
        }
    }

    private static Set<String> started(ReloadPlan plan, PluginType type, String plugin) {
        return mountsOf(plan, type, plugin)
                .map(m -> ReloadPlan.starts(plan.choice(), m).version())
                .collect(Collectors.toSet());
    }

    private static Stream<PlannedMount> mountsOf(ReloadPlan plan, PluginType type, String plugin) {
        return plan.mounts().stream()
                .filter(m -> m.path().type() == type && m.plugin().equals(plugin));
    }

    private void add(
            ProcessKey process, String why, String cure, List<Member> members, Assessment now) {
        Set<List<Object>> down =
                now.snapshot().external().rows().stream()
                        .filter(row -> !row.down().isEmpty())
                        .map(row -> List.<Object>of(row.node(), row.mount()))
                        .collect(Collectors.toSet());
        Set<MountLocation> working =
                members.stream()
                        .filter(m ->
                                !m.running().blank()
                                        && !down.contains(List.of(m.node(), m.mount())))
                        .map(Member::mount)
                        .collect(Collectors.toCollection(TreeSet::new));
        Set<MountLocation> all = members.stream().map(Member::mount).collect(Collectors.toSet());
        lost.add(new Lost(process, why, cure, all, working));
    }

    /// Returns the planned mounts that must share a request, because a first one would take the others down.
    Set<MountPath> together(ReloadPlan plan) {
        Set<MountPath> paths = new HashSet<>();
        lost.forEach(l -> together(l, plan).forEach(m -> paths.add(m.path())));
        return paths;
    }

    private static List<MountLocation> together(Lost lost, ReloadPlan plan) {
        List<MountLocation> planned =
                plan.mounts().stream().map(plan::locate).filter(lost.members()::contains).toList();
        return planned.size() > 1 && planned.stream().anyMatch(lost.working()::contains)
                ? planned
                : List.of();
    }

    /// Returns the mounts that work, and aren't in the request that ends their process.
    private static List<MountLocation> atStake(Lost lost, ReloadPlan plan) {
        for (Step step : plan.steps()) {
            Set<MountLocation> reloaded =
                    step.mounts().stream()
                            .map(m -> plan.locate(plan.mounts().get(m)))
                            .collect(Collectors.toSet());
            if (reloaded.stream().anyMatch(lost.members()::contains)) {
                return lost.working().stream().filter(m -> !reloaded.contains(m)).toList();
            }
        }
        return List.of();
    }

    void addTo(CheckList found, ReloadPlan plan) {
        Namespace here = plan.origin().namespace();
        for (Lost l : lost) {
            List<MountLocation> atStake = atStake(l, plan);
            List<MountLocation> together = together(l, plan);
            if (!atStake.isEmpty()) {
                String cure =
                        along(plan).isPresent()
                                ? "Move %s along, or %s."
                                        .formatted(atStake.size() == 1 ? "it" : "them", l.cure())
                                : "First %s.".formatted(l.cure());
                found.warn(
                        RiskKind.FAILS,
                        Code.NEIGHBOR_CANNOT_START,
                        "%s may restart too, and then stay down, because %s. %s"
                                .formatted(names(atStake, here), l.why(), cure));
            } else if (!together.isEmpty()
                    && plan.choice().target() instanceof ReloadTarget.OfMounts) {
                found.warn(
                        RiskKind.HITS_OTHERS,
                        Code.RELOADS_TOGETHER,
                        "%s are reloaded in one request. A first mount could take the others down, because %s."
                                .formatted(names(together, here), l.why()));
            }
        }
    }

    private static String names(List<MountLocation> mounts, Namespace here) {
        return Plurals.some(mounts.stream().map(m -> m.seenFrom(here)).toList());
    }

    /// Finds the move that takes the mounts along which a plan would leave down. It has only the mounts of their plugin.
    public static Optional<ReloadChoice> along(
            Assessment now, ReloadPlan plan, StartEvidence evidence) {

        return new StrandedMounts(now, plan, new SharedProcesses(now, plan), evidence).along(plan);
    }

    private Optional<ReloadChoice> along(ReloadPlan plan) {
        return lost.stream()
                .filter(l -> !atStake(l, plan).isEmpty())
                .findFirst()
                .flatMap(first -> along(plan, first.process().type(), first.process().plugin()));
    }

    /// One request names mounts of one namespace, and one move has one version.
    private Optional<ReloadChoice> along(ReloadPlan plan, PluginType type, String plugin) {
        Set<String> versions = started(plan, type, plugin);
        Set<MountLocation> mounts =
                mountsOf(plan, type, plugin)
                        .map(plan::locate)
                        .collect(Collectors.toCollection(TreeSet::new));
        int planned = mounts.size();
        lost.stream()
                .filter(l -> l.process().type() == type && l.process().plugin().equals(plugin))
                .filter(l -> !versions.contains(l.process().version()))
                .forEach(l -> mounts.addAll(l.working()));
        ReloadChoice choice = plan.choice();
        if (versions.size() != 1
                || versions.contains("")
                || choice.pinning() != ReloadChoice.Pinning.KEEP
                || mounts.size() == planned
                || mounts.size() > StepSplitter.largest(plan.traits())
                || !mounts.stream()
                        .allMatch(m -> m.namespace().equals(plan.origin().namespace()))) {
            return Optional.empty();
        }
        return Optional.of(
                new ReloadChoice(
                        new ReloadTarget.OfMounts(
                                mounts.stream().map(MountLocation::path).toList()),
                        choice.scope(),
                        choice.pace(),
                        choice.nodes(),
                        versions.iterator().next(),
                        true,
                        ReloadChoice.Pinning.KEEP,
                        List.of(),
                        choice.globalForSilence()));
    }
}
