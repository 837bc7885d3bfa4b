package dev.reseat.session;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.Planner;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Completes what the user has asked for to the input of a plan. Pure.
public final class ChoiceBuilder {
    public static final Pace USUAL_PACE = Pace.CAREFUL;

    private ChoiceBuilder() {}

    /// Returns the choice for a change that reloads no mounts.
    public static ReloadChoice of(ReloadTarget change) {
        return new ReloadChoice(change, ReloadScope.LOCAL, USUAL_PACE);
    }

    /// Returns the choice to plan for a step. A step that is global for want of nodes counts like a reload without a named scope.
    public static ReloadChoice of(FollowUp step, Pace pace, Assessment now) {
        ReloadChoice choice = of(step, pace);
        return step instanceof NextStep reload && Scope.isGlobalForWantOfNodes(reload, now)
                ? Scope.byDefault(choice, now)
                : choice;
    }

    /// Returns the mounts, nodes and version of a step after a run.
    public static ReloadChoice of(FollowUp step, Pace pace) {
        return switch (step) {
            case NextStep reload -> ofStep(reload, pace);
            case NextConnectionMove move -> of(move.target());
        };
    }

    private static ReloadChoice ofStep(NextStep step, Pace pace) {
        return step.kind() == NextStep.Kind.STEP_DOWN
                ? of(new ReloadTarget.ActiveNode())
                : new ReloadChoice(
                        new ReloadTarget.OfMounts(step.mounts().stream().sorted().toList()),
                        step.scope(),
                        step.together() ? Pace.TOGETHER : pace,
                        step.nodes().stream().map(PlannedNode::asked).toList(),
                        step.version(),
                        step.byBatch(),
                        step.pinning(),
                        step.earlier());
    }

    /// Finds the node that a step-down would hit instead of the named one, because it comes late or twice. Empty if none is named.
    public static Optional<Node> activeInsteadOf(List<NodeAddress> named, ClusterSnapshot now) {
        return now.active().filter(n -> !named.isEmpty() && !named.contains(n.asked()));
    }

    /// Returns the move of those connections that don't use a version yet, or that went down with it.
    ///
    /// @param pin the version that their plugin is pinned to
    public static Connections move(
            Plugin to,
            List<DatabaseConnection> connections,
            Optional<String> pin,
            List<FailedReload> failed) {
        String version = to.build().version();

        return new Connections(
                to.name(),
                version,
                connections.stream()
                        .filter(c ->
                                c.read()
                                        && (!c.runs(pin).equals(version)
                                                || failed.stream()
                                                        .anyMatch(f -> f.tried(c, to.build()))))
                        // The plugin of the server needs no version, and no pin can name it.
                        .filter(c -> !to.builtin() || (pin.isEmpty() && !c.version().isEmpty()))
                        .map(c -> new Connections.Config(c.engine(), c.name()))
                        .toList());
    }

    /// Returns the plugin whose mounts are exactly the selected ones.
    public static Optional<ReloadTarget.OfPlugin> wholePlugin(
            Assessment assessment, Set<MountPath> chosen) {
        Optional<Mount> one =
                chosen.stream()
                        .findFirst()
                        .flatMap(assessment::mount)
                        .map(Assessment.Assessed::mount);
        if (one.isEmpty()) {
            return Optional.empty();
        }
        String plugin = one.get().plugin();
        Set<MountPath> all =
                assessment.mounts().stream()
                        .map(Assessment.Assessed::mount)
                        .filter(m -> m.plugin().equals(plugin) && !m.singleton())
                        .map(Mount::path)
                        .collect(Collectors.toSet());
        boolean bothTypes = all.stream().map(MountPath::type).distinct().count() > 1;
        // Servers that take no auth mount in a list leave no other way.
        if (!all.equals(chosen) || (bothTypes && assessment.snapshot().traits().authByPath())) {
            return Optional.empty();
        }
        PluginType type = bothTypes ? PluginType.AUTH : one.get().path().type();
        return Optional.of(new ReloadTarget.OfPlugin(type, plugin));
    }

    /// Returns true if one request by name may fail for the number of a plugin's mounts alone, and lists can name them all.
    public static boolean needsLists(Assessment now, ReloadTarget.OfPlugin plugin) {
        ClusterSnapshot snapshot = now.snapshot();
        Part<?> table = plugin.type() == PluginType.AUTH ? snapshot.auths() : snapshot.secrets();
        List<Assessment.Assessed> mounts =
                now.mounts().stream()
                        .filter(a ->
                                a.mount().plugin().equals(plugin.name())
                                        && a.mount().path().type() == plugin.type())
                        .toList();
        return snapshot.traits().reloadsInParallel()
                && table instanceof Part.Known<?>
                && mounts.stream().filter(a -> a.mount().external()).count()
                        > ServerTraits.PARALLEL_RELOADS
                && mounts.stream().allMatch(a -> Planner.reloads(a, snapshot.traits()));
    }

    /// Returns the mounts that an ended run has handled: those whose requests all reached a server, and
    /// those left out of the plan. Empty after a failure.
    public static Set<MountPath> dealtWith(ReloadRun run) {
        Set<MountPath> paths = new HashSet<>();
        if (run.verdict()
                .filter(v -> v.good() || v.detail() == Verdict.Detail.UNFINISHED)
                .isEmpty()) {
            return paths;
        }
        run.plan().mounts().forEach(m -> paths.add(m.path()));
        for (Step step : run.plan().steps()) {
            if (!run.steps().get(step.number()).touched()) {
                step.mounts().forEach(m -> paths.remove(run.plan().mounts().get(m).path()));
            }
        }
        run.plan().leftOut().forEach(l -> paths.add(l.path()));
        return paths;
    }
}
