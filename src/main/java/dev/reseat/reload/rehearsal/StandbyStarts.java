package dev.reseat.reload.rehearsal;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunningNodes;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.plan.WayBackChecks;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Finds the standbys on which a plan starts a build that is new to them, and those that can stop the cluster with it. Pure.
final class StandbyStarts {
    private final Assessment now;
    private final ReloadPlan plan;
    private final List<PlannedNode> standbys;
    private final Map<Place, ExternalMounts.Row> rows = new HashMap<>();

    private record Place(NodeAddress node, MountLocation mount) {}

    /// A build that standbys start at the same moment.
    ///
    /// @param needsOverride false if only a repair or a rescue starts it, which nothing may hold up
    record AtOnce(PluginChange build, List<PlannedNode> standbys, boolean needsOverride) {
        AtOnce and(AtOnce other) {
            return new AtOnce(
                    build,
                    Stream.concat(standbys.stream(), other.standbys.stream()).distinct().toList(),
                    needsOverride || other.needsOverride);
        }
    }

    StandbyStarts(Assessment now, ReloadPlan plan) {
        this.now = now;
        this.plan = plan;
        this.standbys =
                plan.reached().stream()
                        .filter(node -> node.role() != NodeRole.ACTIVE && !runsOlderServer(node))
                        .toList();
        if (plan.canCrashStandbys()) {
            now.snapshot()
                    .external()
                    .rows()
                    .forEach(row -> rows.put(new Place(row.node(), row.mount()), row));
        }
    }

    /// During a server upgrade, the plan's traits are only those of the active node.
    private boolean runsOlderServer(PlannedNode standby) {
        return now.snapshot().nodes().known().orElse(List.of()).stream()
                .filter(node -> node.name().equals(standby.name()))
                .anyMatch(node -> !plan.traits().ofNode(node.version()).standbysTryBuilds());
    }

    /// Lists the standbys where a mount works, and to which a build is new. After a half-done move, the active node may run it already.
    List<PlannedNode> changing(PlannedMount mount, PluginBuild to) {
        return standbys.stream()
                .filter(node -> {
                    ExternalMounts.Row row = rows.get(new Place(node.asked(), plan.locate(mount)));
                    return row == null
                            ? mount.changes()
                            : row.down().isEmpty() && !row.running().equals(to);
                })
                .toList();
    }

    /// Lists the builds that only a trial keeps from crashing all standbys. Unseen nodes have their own question.
    List<AtOnce> atOnce() {
        if (!plan.spreadsToStandbys() && !isGlobalUnasked()) {
            return List.of();
        }
        boolean rescues = WayBackChecks.rescues(now, plan);
        boolean asksAboutUnseen = plan.says(Check.Code.UNSEEN_NODES);
        Map<PluginChange, AtOnce> byBuild = new LinkedHashMap<>();
        for (PlannedMount mount : plan.mounts()) {
            PluginBuild to = mount.expected().filter(build -> !build.builtin()).orElse(null);
            if (to == null) {
                continue;
            }
            List<PlannedNode> at =
                    changing(mount, to).stream()
                            .filter(node -> node.unseen() == null || !asksAboutUnseen)
                            .toList();
            if (!at.isEmpty()) {
                PluginBuild from = Objects.requireNonNullElse(mount.before(), to);
                PluginType type = mount.path().type();
                byBuild.merge(
                        new PluginChange(type, mount.plugin(), to, to),
                        new AtOnce(
                                new PluginChange(type, mount.plugin(), from, to),
                                at,
                                !rescues && !repairs(mount)),
                        AtOnce::and);
            }
        }
        return List.copyOf(byBuild.values());
    }

    /// Returns true for a reload that is global because the nodes can't take turns, if the user has no risk to accept for that.
    private boolean isGlobalUnasked() {
        return plan.everywhere()
                && !plan.says(Check.Code.UNSEEN_NODES)
                && new RunningNodes(now.snapshot()).obstacle().isPresent();
    }

    /// A move is no repair of a mount that the active node still serves.
    private boolean repairs(PlannedMount mount) {
        return now.mount(mount.path())
                .filter(seen ->
                        TrialRule.isOut(seen, now.snapshot())
                                || (seen.down() && !plan.choice().changesVersions()))
                .isPresent();
    }
}
