package dev.reseat.ui.reload.model;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Scope;
import dev.reseat.session.VersionOptions;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;

/// The options that the user sets for the next plan.
public final class PlanOptions {
    /// Values of [#targetProperty()].
    public static final int BY_MOUNTS = 0;

    public static final int BY_PLUGIN = 1;

    /// By the values of [#scopeProperty()].
    public static final List<Scope> SCOPES = List.of(Scope.values());

    /// The value of [#scopeProperty()] until the user chooses a scope.
    private static final int USUAL_SCOPE = -1;

    private final IntegerProperty target = new SimpleIntegerProperty(BY_MOUNTS);
    private final IntegerProperty scope = new SimpleIntegerProperty(USUAL_SCOPE);
    private final ObjectProperty<Pace> pace = new SimpleObjectProperty<>(ChoiceBuilder.USUAL_PACE);
    private final ObjectProperty<List<NodeAddress>> nodes = new SimpleObjectProperty<>(List.of());

    private final ObjectProperty<VersionOptions.Wanted> version =
            new SimpleObjectProperty<>(VersionOptions.Wanted.AS_SET);

    /// The mounts for which a verdict or another plan has set the options; empty if the user did.
    private Set<MountPath> meant = Set.of();

    /// The mounts that earlier runs of the same move have changed.
    private List<PlannedMount> earlier = List.of();

    /// The input that a recommended step has set. Any other one is the user's own.
    private Optional<PlanInput> recommended = Optional.empty();

    /// The user's own pace while a verdict has set another one.
    private Optional<Pace> ownPace = Optional.empty();

    /// The planned change, if the plan reloads no mounts.
    private Optional<ReloadTarget> change = Optional.empty();

    /// The nodes of a step that takes all of them. Those that the cluster lists only later join them.
    private List<NodeAddress> allNodes = List.of();

    /// True after signing in again, until the list of nodes is read.
    private boolean unchecked;

    PlanOptions(Runnable changed) {
        scope.addListener((_, _, _) -> nodes.set(List.of()));
        List.of(target, scope, pace, nodes, version)
                .forEach(p -> p.addListener((_, _, _) -> changed.run()));
    }

    /// @param snapshot decides which scopes there are
    PlanInput wanted(Set<MountPath> mounts, ClusterSnapshot snapshot) {
        check(snapshot);
        Optional<Scope> chosen =
                scope.get() == USUAL_SCOPE
                        ? Optional.empty()
                        : Optional.of(SCOPES.get(scope.get()));
        return new PlanInput(
                mounts,
                target.get() == BY_PLUGIN,
                chosen.filter(s -> s.offeredBy(snapshot.traits())),
                pace.get(),
                nodes(snapshot),
                version.get(),
                change,
                earlier);
    }

    private List<NodeAddress> nodes(ClusterSnapshot snapshot) {
        if (allNodes.isEmpty() || !allNodes.equals(nodes.get())) {
            return nodes.get();
        }
        return Stream.concat(allNodes.stream(), Scope.inService(snapshot).stream().map(Node::asked))
                .distinct()
                .toList();
    }

    private void check(ClusterSnapshot snapshot) {
        if (unchecked && snapshot.nodes() instanceof Part.Known<List<Node>> listed) {
            unchecked = false;
            if (!listed.value().stream().map(Node::asked).toList().containsAll(nodes.get())) {
                reset();
            }
        }
    }

    /// Resets what must not silently become part of the next plan.
    void reset() {
        recommended = Optional.empty();
        allNodes = List.of();
        meant = Set.of();
        earlier = List.of();
        restorePace();
        // Both skip the canary.
        target.set(BY_MOUNTS);
        if (pace.get() == Pace.TOGETHER) {
            pace.set(ChoiceBuilder.USUAL_PACE);
        }
        change = Optional.empty();
        version.set(VersionOptions.Wanted.AS_SET);
        nodes.set(List.of());
        scope.set(USUAL_SCOPE);
    }

    private void restorePace() {
        ownPace.ifPresent(pace::set);
        ownPace = Optional.empty();
    }

    /// Keeps what ends with the connection, to go on after signing in again.
    ///
    /// @return sets it again; if one of the selected nodes is gone then, the usual scope applies
    public Runnable keep() {
        PlanOptions kept = new PlanOptions(() -> {});
        kept.copy(this);
        return () -> copy(kept);
    }

    private void copy(PlanOptions from) {
        meant = from.meant;
        recommended = from.recommended;
        earlier = from.earlier;
        allNodes = from.allNodes;
        change = from.change;
        version.set(from.version.get());
        target.set(from.target.get());
        pace.set(from.pace.get());
        ownPace = from.ownPace;
        scope.set(from.scope.get());
        unchecked = true;
        nodes.set(from.nodes.get());
    }

    /// Resets the options once no mounts are selected. Selecting other mounts also resets a verdict's options and a reload
    /// by name. Those mounts may be down at other nodes, or belong to another plugin.
    void selected(Set<MountPath> mounts) {
        target.set(BY_MOUNTS);
        change = Optional.empty();
        if (mounts.isEmpty() || !(meant.isEmpty() || meant.containsAll(mounts))) {
            reset();
        }
    }

    /// Sets what to change instead of reloading mounts.
    void change(ReloadTarget target) {
        recommended = Optional.empty();
        change = Optional.of(target);
    }

    /// Takes a connection into the planned move, or leaves it out.
    void include(ReloadTarget.Connections.Config connection, boolean included) {
        change =
                change.map(t ->
                        t instanceof ReloadTarget.Connections move
                                ? move.with(connection, included)
                                : t);
    }

    boolean changes() {
        return change.isPresent();
    }

    /// Shows a choice as options. The user's own pace stays, unless the choice reloads all mounts together.
    void follow(List<MountPath> mounts, ReloadChoice choice) {
        recommended = Optional.empty();
        meant = Set.copyOf(mounts);
        earlier = choice.earlier();
        allNodes = List.of();
        restorePace();
        if (choice.pace() == Pace.TOGETHER) {
            ownPace = Optional.of(pace.get());
            pace.set(Pace.TOGETHER);
        }
        version.set(
                new VersionOptions.Wanted(
                        null, choice.version(), choice.byBatch(), choice.pinning()));
        target.set(choice.target() instanceof ReloadTarget.OfPlugin ? BY_PLUGIN : BY_MOUNTS);
        scope.set(choice.globalForSilence() ? USUAL_SCOPE : SCOPES.indexOf(Scope.of(choice)));
        nodes.set(choice.nodes());
    }

    /// Keeps a step for the whole cluster open for nodes that a new active node hasn't listed yet.
    void reachAll(NextStep step, Assessment now) {
        if (step.allNodes()) {
            allNodes = nodes.get();
        } else if (Scope.isGlobalForWantOfNodes(step, now)) {
            scope.set(USUAL_SCOPE);
        }
    }

    /// Notes that the present options are those of a recommended step.
    void recommend(Set<MountPath> mounts, ClusterSnapshot snapshot) {
        recommended = Optional.of(wanted(mounts, snapshot));
    }

    boolean isRecommended(PlanInput input) {
        return recommended.filter(input::equals).isPresent();
    }

    /// Sets the options of a plan for another cluster whose nodes have the same names.
    void like(ReloadPlan plan, ClusterSnapshot here) {
        ReloadChoice choice = plan.choice();
        Set<String> names =
                plan.nodes().stream().map(PlannedNode::name).collect(Collectors.toSet());
        List<NodeAddress> same =
                Scope.inService(here).stream()
                        .filter(n -> !choice.nodes().isEmpty() && names.contains(n.name()))
                        .map(Node::asked)
                        .toList();
        follow(
                plan.mounts().stream().map(PlannedMount::path).toList(),
                new ReloadChoice(
                        choice.target(),
                        choice.scope(),
                        ChoiceBuilder.USUAL_PACE,
                        same,
                        choice.version(),
                        choice.byBatch(),
                        choice.pinning(),
                        List.of(),
                        choice.globalForSilence()));
        pace.set(choice.pace());
    }

    /// Moves the selected mounts to a version. Ignored if they belong to another plugin.
    public void moveTo(ReloadTarget.OfPlugin plugin, String newVersion) {
        meant = Set.of();
        earlier = List.of();
        restorePace();
        version.set(new VersionOptions.Wanted(plugin, newVersion, true, Pinning.KEEP));
    }

    /// The version that the selected mounts move to. Ignored if the catalog doesn't have it.
    public ObjectProperty<VersionOptions.Wanted> versionProperty() {
        return version;
    }

    public IntegerProperty targetProperty() {
        return target;
    }

    /// Ignored if the server doesn't offer it.
    public IntegerProperty scopeProperty() {
        return scope;
    }

    public ObjectProperty<Pace> paceProperty() {
        return pace;
    }

    /// The nodes to reload one after the other, by the addresses at which Reseat reads them; empty for the active one.
    public ObjectProperty<List<NodeAddress>> nodesProperty() {
        return nodes;
    }
}
