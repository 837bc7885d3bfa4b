package dev.reseat.ui.reload;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunName;
import dev.reseat.reload.Step;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.PluginBuild;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a plan in words. Pure.
public final class PlanWords {
    private PlanWords() {}

    /// Says what the plan does, for its buttons: `Reload 3 mounts on 5 nodes`.
    static String action(ReloadPlan plan) {
        return switch (plan.choice().target()) {
            case ReloadTarget.ActiveNode _ -> Messages.text("reload.action.stepDown", what(plan));
            case ReloadTarget.CatalogEntry e -> Messages.text("reload.action.remove", e.label());
            case ReloadTarget.Connections c ->
                    Messages.text("reload.action.connections", what(plan), c.label());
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

    /// Names the plan: `Reload 3 mounts of ledger`.
    static String title(ReloadPlan plan) {
        if (plan.choice().target() instanceof ReloadTarget.CatalogEntry e) {
            return Messages.text("reload.title.remove", e.label());
        }
        if (plan.stepsDown() || plan.changesSettings()) {
            return action(plan);
        }
        List<String> plugins = plugins(plan);
        return plugins.isEmpty()
                ? Messages.text("reload.title")
                : Messages.text(
                        "reload.panel.title",
                        plan.mounts().size(),
                        plugins.size(),
                        plugins.getFirst());
    }

    static List<String> plugins(ReloadPlan plan) {
        return plan.mounts().stream().map(PlannedMount::plugin).distinct().toList();
    }

    /// Names plugin and version for the confirmation: `Move ledger to v1.1.0`.
    static String question(ReloadPlan plan) {
        List<String> plugins = plugins(plan);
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

    static String run(ReloadPlan plan, boolean over) {
        return switch (plan.choice().target()) {
            case ReloadTarget.ActiveNode _ ->
                    Messages.text(
                            over ? "reload.ended.title.stepDown" : "reload.running.title.stepDown",
                            what(plan));
            case ReloadTarget.CatalogEntry e -> Messages.text("reload.title.catalog", e.label());
            case ReloadTarget.Connections _ -> action(plan);
            case ReloadTarget.Rehearsal _ -> RunName.of(plan);
            case ReloadTarget.OfMounts _, ReloadTarget.OfPlugin _ ->
                    Messages.text(over ? "reload.ended.title" : "reload.running.title", what(plan));
        };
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
        List<String> nodes = plan.unseen().stream().flatMap(c -> c.nodes().stream()).toList();
        return nodes.isEmpty()
                ? Messages.text("reload.confirm.unseen.others")
                : Messages.text("reload.confirm.unseen", RunFacts.named(nodes));
    }

    /// The names of the nodes, without those that somebody has to restart.
    private static List<String> asked(ReloadPlan plan) {
        return plan.nodes().stream().filter(n -> !n.needsRestart()).map(PlannedNode::name).toList();
    }

    /// Names the target: the plugin, the only mount, or the number of mounts.
    private static String what(ReloadPlan plan) {
        return switch (plan.choice().target()) {
            case ReloadTarget.OfPlugin p -> p.name();
            case ReloadTarget.OfMounts _ ->
                    plan.mounts().size() == 1
                            ? plan.mounts().getFirst().path().value()
                            : Plurals.of(plan.mounts().size(), "mount");
            case ReloadTarget.ActiveNode _ -> plan.nodes().getFirst().name();
            case ReloadTarget.CatalogEntry e -> e.label();
            case ReloadTarget.Connections c
                    when c.connections().isEmpty() && c.leftOut().isEmpty() ->
                    Messages.text("reload.connections.pin");
            case ReloadTarget.Connections c ->
                    c.connections().size() == 1
                            ? c.connections().getFirst().toString()
                            : Plurals.of(c.connections().size(), "connection");
            case ReloadTarget.Rehearsal r -> r.name();
        };
    }

    static String before(PlannedMount mount) {
        PluginBuild runs = mount.before();
        return runs == null || (runs.version() + runs.sha256()).isEmpty()
                ? Messages.text("reload.nothing")
                : runs.label();
    }

    /// Names a step: `Canary`, `Small batch` or `Batch 2`, and its node if they take turns.
    static String step(ReloadPlan plan, Step step) {
        return plan.choice().nodeByNode()
                ? Messages.text(
                        "reload.step.node",
                        plan.nodes().get(plan.askedNode(step)).name(),
                        request(plan, step))
                : request(plan, step);
    }

    private static String request(ReloadPlan plan, Step step) {
        return switch (step) {
            case Step.Reload r ->
                    switch (r.role()) {
                        case CANARY, BY_NAME -> r.role().label();
                        case FEW -> Messages.text("reload.step.few");
                        case LIST -> Messages.text("reload.step.list", listNumber(plan, r));
                    };
            case Step.StepDown _ -> Messages.text("reload.step.stepDown");
            case Step.ChangeCatalog _ -> Messages.text("reload.step.catalog");
            case Step.SetVersion _, Step.MoveConnection _, Step.PinConnections _ ->
                    Messages.text("reload.step.version");
        };
    }

    /// Only lists at the same node count.
    private static long listNumber(ReloadPlan plan, Step.Reload step) {
        return steps(plan, Step.Reload.class).stream()
                .filter(r -> r.role() == Step.Role.LIST && r.asked().equals(step.asked()))
                .filter(r -> r.number() <= step.number())
                .count();
    }

    /// Names the target of a step: the mount, or the number of mounts.
    static String hits(ReloadPlan plan, Step step) {
        return switch (step) {
            case Step.Reload r when r.mounts().size() == 1 ->
                    plan.mounts().get(r.mounts().getFirst()).path().value();
            case Step.Reload r -> Plurals.of(r.mounts().size(), "mount");
            case Step.SetVersion s when s.version().isEmpty() ->
                    Messages.text("reload.step.unpin", plan.mounts().get(s.mount()).plugin());
            case Step.SetVersion s ->
                    Messages.text("reload.step.version.of", s.subject(plan), s.version());
            case Step.MoveConnection c -> c.subject(plan);
            case Step.PinConnections _ -> Messages.text("reload.connections.pin");
            case Step.StepDown _, Step.ChangeCatalog _ -> what(plan);
        };
    }

    /// Says in which order a plan sets versions and reloads. Empty if there is only one thing to do.
    static String how(ReloadPlan plan) {
        if (plan.stepsDown()) {
            return Messages.text("reload.how.stepDown", what(plan));
        }
        List<Step.Reload> reloads = steps(plan, Step.Reload.class);
        if (reloads.isEmpty()) {
            return "";
        }
        List<String> nodes = asked(plan);
        boolean each = nodes.size() > 1 && plan.choice().nodeByNode();
        boolean stops =
                reloads.size() > 1 && (each || reloads.getFirst().role() != Step.Role.CANARY);
        return Stream.of(
                        settings(plan),
                        each ? Messages.text("reload.how.each", nodes.getFirst()) : "",
                        order(plan),
                        stops ? Messages.text("reload.how.stops") : "")
                .filter(s -> !s.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /// Returns true if the confirmation should say [#how], because the rows alone would mislead.
    static boolean unusual(ReloadPlan plan) {
        return pins(plan)
                || plan.choice().nodeByNode()
                || plan.choice().pace() != Pace.CAREFUL
                || !(plan.choice().target() instanceof ReloadTarget.OfMounts);
    }

    /// Returns true if the plan changes a pin, which reaches beyond its mounts.
    static boolean pins(ReloadPlan plan) {
        return steps(plan, Step.SetVersion.class).stream().anyMatch(Step.SetVersion::pin);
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
        int nodes = plan.choice().nodeByNode() ? 1 : asked(plan).size();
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
            return plan.unseen().isEmpty()
                    ? Messages.text("reload.how.canary", hits(plan, first), nodes, mounts - 1)
                    : Messages.text("reload.how.canary.unseen", hits(plan, first), mounts - 1);
        }
        return reloads.size() == mounts
                ? Messages.text("reload.how.oneAtATime")
                : Messages.text("reload.how.batches", reloads.size());
    }
}
