package dev.reseat.ui.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunName;
import dev.reseat.reload.Step;
import dev.reseat.reload.StepText;
import dev.reseat.text.Plurals;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a plan in words. Pure.
public final class PlanSummary {
    private PlanSummary() {}

    /// Says what the plan does, for its buttons: `Reload 3 mounts on 5 nodes`.
    public static String action(ReloadPlan plan) {
        return switch (plan.choice().target()) {
            case ReloadTarget.ActiveNode _ ->
                    Messages.text("reload.action.stepDown", plan.nodes().getFirst().name());
            case ReloadTarget.CatalogEntry e -> Messages.text("reload.action.remove", e.label());
            case ReloadTarget.Connections c ->
                    Messages.text("reload.action.connections", moved(c), c.label());
            case ReloadTarget.OfMounts _, ReloadTarget.OfPlugin _, ReloadTarget.Rehearsal _ ->
                    reloadAction(plan);
        };
    }

    private static String reloadAction(ReloadPlan plan) {
        String mounts = Plurals.of(plan.mounts().size(), "mount");
        String nodes = Plurals.of(asked(plan).size(), "node");
        String version = plan.choice().version();
        return version == null
                ? Messages.text("reload.action", Messages.text("reload.size", mounts, nodes))
                : Messages.text("reload.action.move", mounts, version, nodes);
    }

    /// Names the plan: `Reload 3 mounts of ledger`, or `Move 3 mounts of ledger`.
    public static String title(ReloadPlan plan) {
        if (plan.choice().target() instanceof ReloadTarget.CatalogEntry e) {
            return Messages.text("reload.title.remove", e.label());
        }
        if (plan.stepsDown() || plan.changesSettings()) {
            return action(plan);
        }
        List<String> plugins = plan.plugins();
        return plugins.isEmpty()
                ? Messages.text("reload.title")
                : Messages.text(
                        plan.choice().version() == null
                                ? "reload.panel.title"
                                : "reload.panel.title.move",
                        plan.mounts().size(),
                        plugins.size(),
                        plugins.getFirst());
    }

    /// Names plugin and version for the confirmation: `Move ledger to v1.1.0`.
    static String question(ReloadPlan plan) {
        List<String> plugins = plan.plugins();
        if (plugins.size() != 1) {
            return plugins.isEmpty() ? action(plan) : title(plan);
        }
        String version = plan.choice().version();
        if (version != null) {
            return Messages.text("reload.action.connections", plugins.getFirst(), version);
        }
        List<PluginBuild> builds =
                plan.mounts().stream()
                        .map(m -> ReloadPlan.starts(plan.choice(), m))
                        .distinct()
                        .toList();
        String shared =
                builds.size() > 1 || builds.getFirst().builtin() ? "" : builds.getFirst().version();
        return Messages.text("reload.action", (plugins.getFirst() + " " + shared).strip());
    }

    /// Names the plan for a button with little room: `Move 3 mounts`.
    public static String brief(ReloadPlan plan) {
        String key = plan.choice().version() == null ? "reload.action" : "reload.confirm.move";
        return plan.mounts().isEmpty()
                ? title(plan)
                : Messages.text(key, Plurals.of(plan.mounts().size(), "mount"));
    }

    /// Names a run, with the same words before and after its end: `Move of ledger to v1.1.0`.
    public static String run(ReloadPlan plan) {
        if (plan.mounts().isEmpty()) {
            return plan.choice().target() instanceof ReloadTarget.Connections
                    ? action(plan)
                    : RunName.of(plan);
        }
        return RunName.move(plan)
                .orElseGet(() -> Messages.text("run.title", RunName.subject(plan)));
    }

    /// Says what clients notice. Mounts of one external plugin can share a process, which the reload of any of them ends.
    static String clients(ReloadPlan plan) {
        List<String> plugins =
                plan.mounts().stream()
                        .filter(PlannedMount::external)
                        .map(PlannedMount::plugin)
                        .toList();
        boolean shared =
                !plan.interrupted().isEmpty() || Set.copyOf(plugins).size() < plugins.size();
        return Messages.text(shared ? "reload.confirm.wait.shared" : "reload.confirm.wait");
    }

    /// Labels the box with which the user accepts the nodes that can't be seen.
    static String unseen(ReloadPlan plan) {
        if (plan.reporting().applies()) {
            return Messages.text("reload.confirm.unseen.reports");
        }
        List<String> nodes =
                plan.unseenNodeChecks().stream().flatMap(c -> c.nodes().stream()).toList();
        String question =
                nodes.isEmpty()
                        ? Messages.text("reload.confirm.unseen.others")
                        : Messages.text("reload.confirm.unseen", RunSummary.named(nodes));
        return plan.says(Check.Code.CLUSTER_MAY_STOP)
                ? Messages.text("reload.confirm.unseen.quorum", question)
                : question;
    }

    /// The label of the button that overrides known harm.
    static String anyway(ReloadPlan plan) {
        return Messages.text(
                plan.stepsDown() ? "reload.action.stepDown.anyway" : "reload.action.anyway");
    }

    /// The names of the nodes, without those that somebody has to restart.
    private static List<String> asked(ReloadPlan plan) {
        return plan.nodes().stream().filter(n -> !n.needsRestart()).map(PlannedNode::name).toList();
    }

    private static String moved(ReloadTarget.Connections move) {
        if (move.connections().isEmpty() && move.leftOut().isEmpty()) {
            return Messages.text("reload.connections.pin");
        }
        return move.connections().size() == 1
                ? move.connections().getFirst().toString()
                : Plurals.of(move.connections().size(), "connection");
    }

    /// Says in which order a plan sets versions and reloads. Empty if there is only one thing to do.
    public static String how(ReloadPlan plan) {
        if (plan.stepsDown()) {
            return Messages.text("reload.how.stepDown", plan.nodes().getFirst().name());
        }
        List<Step.Reload> reloads = steps(plan, Step.Reload.class);
        if (reloads.isEmpty()) {
            return "";
        }
        boolean each = asked(plan).size() > 1 && plan.choice().nodeByNode();
        boolean stops =
                reloads.size() > 1 && (each || reloads.getFirst().role() != Step.Role.CANARY);
        return Stream.of(
                        settings(plan),
                        each ? Messages.text("reload.how.each", firstNodes(plan, reloads)) : "",
                        order(plan),
                        stops ? Messages.text("reload.how.stops") : "")
                .filter(s -> !s.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /// Names the node that gets each mount's first request: `bao-1 first`. If these differ, it names their mounts too.
    private static String firstNodes(ReloadPlan plan, List<Step.Reload> reloads) {
        Set<Integer> seen = new HashSet<>();
        Map<String, List<String>> mounts = new LinkedHashMap<>();
        for (Step.Reload reload : reloads) {
            String node = plan.nodes().get(reload.nodes().getFirst()).name();
            for (int mount : reload.mounts()) {
                if (seen.add(mount)) {
                    mounts.computeIfAbsent(node, _ -> new ArrayList<>())
                            .add(plan.mounts().get(mount).path().value());
                }
            }
        }
        if (mounts.size() <= 1) {
            return Messages.text(
                    "reload.how.first",
                    plan.nodes().get(reloads.getFirst().nodes().getFirst()).name());
        }
        return mounts.entrySet().stream()
                .map(at ->
                        Messages.text(
                                "reload.how.first.for", at.getKey(), Plurals.some(at.getValue())))
                .collect(Collectors.joining("; "));
    }

    /// Returns true if the confirmation should say [#how], because the rows alone would mislead.
    static boolean unusual(ReloadPlan plan) {
        return pins(plan)
                || plan.says(Check.Code.STANDBYS_FIRST)
                || (plan.choice().nodeByNode() && plan.atChosenNodes())
                || plan.choice().pace() != Pace.CAREFUL
                || !(plan.choice().target() instanceof ReloadTarget.OfMounts);
    }

    /// Returns true if the plan changes a pin, which reaches beyond its mounts.
    static boolean pins(ReloadPlan plan) {
        return !Step.SetVersion.pinsOf(plan).isEmpty();
    }

    /// Says that a step has set, moved or removed a pin.
    public static String pinChanged(ReloadPlan plan, Step.SetVersion step) {
        PlannedMount mount = plan.mounts().get(step.mount());
        String key = step.movesPin(plan) ? "run.pin.moved" : "run.pin.set";
        return Messages.text(
                step.version().isEmpty() ? "run.pin.removed" : key,
                mount.plugin(),
                step.version(),
                mount.pinned());
    }

    private static <T extends Step> List<T> steps(ReloadPlan plan, Class<T> kind) {
        return plan.steps().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /// Says which versions or pins the plan sets. Empty if it sets none.
    static String settings(ReloadPlan plan) {
        List<Step.SetVersion> set = steps(plan, Step.SetVersion.class);
        if (set.isEmpty()) {
            return "";
        }
        Step.SetVersion first = set.getFirst();
        PlannedMount mount = plan.mounts().get(first.mount());
        if (first.pin()) {
            return first.version().isEmpty()
                    ? Messages.text("reload.how.unpin", mount.plugin())
                    : Messages.text("reload.how.pin", mount.plugin(), first.version());
        }
        String what = set.size() == 1 ? mount.path().value() : Plurals.of(set.size(), "mount");
        return plan.choice().byBatch() && plan.mounts().size() > 1
                ? Messages.text("reload.how.move", first.version())
                : Messages.text("reload.how.version", what, first.version());
    }

    /// Says how the mounts are divided into the requests to one node.
    static String order(ReloadPlan plan) {
        List<Step.Reload> all = steps(plan, Step.Reload.class);
        if (all.isEmpty()) {
            return "";
        }
        Step.Reload first = all.getFirst();
        List<Step.Reload> reloads =
                all.stream().filter(r -> r.asked().equals(first.asked())).toList();
        int nodes = plan.choice().nodeByNode() && plan.atChosenNodes() ? 1 : asked(plan).size();
        int mounts = plan.mounts().size();
        if (first.role() == Step.Role.BY_NAME) {
            return Messages.text("reload.how.byName");
        }
        if (mounts == 1) {
            return "";
        }
        if (reloads.size() == 1) {
            return Messages.text("reload.how.together");
        }
        if (first.role() == Step.Role.CANARY) {
            return plan.unseenNodeChecks().isEmpty()
                    ? Messages.text(
                            "reload.how.canary", StepText.mounts(plan, first), nodes, mounts - 1)
                    : Messages.text(
                            "reload.how.canary.unseen", StepText.mounts(plan, first), mounts - 1);
        }
        return reloads.size() == mounts
                ? Messages.text("reload.how.oneAtATime")
                : Messages.text("reload.how.batches", reloads.size());
    }
}
