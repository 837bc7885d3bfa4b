package dev.reseat.reload.state;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Selects the mounts to probe in a run that spreads. Its standbys restart all their plugins, and no check shows beforehand that a
/// running program can't start any more. So one mount of each program stands for the others: before the run, after its first change,
/// and at its end.
public final class RestartProbes {
    private final ReloadPlan plan;
    private final Supplier<ExternalMounts> lists;
    private final Set<MountLocation> down;

    /// The numbers of the steps that are the first to change one of their mounts. The others are a standby's turn.
    private final BitSet spreading = new BitSet();

    private @Nullable Sample sample;

    /// @param gaps a clause for each list that couldn't be read, although the token has the right
    /// @param rows those that it was drawn from
    private record Sample(List<MountLocation> mounts, List<String> gaps, List<Row> rows) {}

    /// @param down as read before the run began
    /// @param lists reads the mounts of all nodes; asked only if the run has a standby to probe
    public RestartProbes(ReloadPlan plan, List<Row> down, Supplier<ExternalMounts> lists) {
        this.plan = plan;
        this.lists = lists;
        this.down = down.stream().map(Row::mount).collect(Collectors.toSet());
        BitSet reloaded = new BitSet();
        for (Step step : plan.steps()) {
            boolean first =
                    step.mounts().stream()
                            .anyMatch(m -> !reloaded.get(m) && plan.mounts().get(m).changes());
            spreading.set(step.number(), first || step instanceof Step.SetVersion);
            step.mounts().forEach(reloaded::set);
        }
    }

    /// Returns true if the standbys follow a step.
    public boolean spreads(Step step) {
        return spreading.get(step.number());
    }

    /// Adds the sample to the mounts that a node gets probes for before the run.
    public Collection<MountLocation> before(PlannedNode node, List<MountLocation> neighbors) {
        return node.role() == NodeRole.ACTIVE ? neighbors : withSample(neighbors);
    }

    /// Returns true if a standby starts a mount's new binary with the active node, although no version is set.
    static boolean rebuildsEarly(ReloadPlan plan, CellRef place) {
        return plan.choice().version() == null
                && plan.traits().changeRestartsStandbys()
                && plan.mounts().get(place.mount()).changes()
                && plan.nodes().get(place.node()).role() != NodeRole.ACTIVE;
    }

    /// Returns the builds that the sample's lists show for such cells. At their own turn, the standbys have the new one already.
    public synchronized Map<CellRef, PluginBuild> buildsBefore() {
        record Place(NodeAddress node, MountLocation mount) {}
        Map<Place, PluginBuild> listed = new HashMap<>();
        if (sample != null) {
            sample.rows().forEach(r -> listed.put(new Place(r.node(), r.mount()), r.running()));
        }
        Map<CellRef, PluginBuild> builds = new LinkedHashMap<>();
        for (Step step : plan.steps()) {
            for (int node : step.nodes()) {
                PlannedNode at = plan.nodes().get(node);
                for (int mount : step.mounts()) {
                    CellRef cell = new CellRef(mount, node);
                    PluginBuild build =
                            listed.get(
                                    new Place(at.asked(), plan.locate(plan.mounts().get(mount))));
                    if (build != null && at.unseen() == null && rebuildsEarly(plan, cell)) {
                        builds.put(cell, build);
                    }
                }
            }
        }
        return builds;
    }

    /// Selects what a node gets probes for after a step.
    ///
    /// @param neighbors the plan's own mounts, and those that may share their processes
    public Collection<MountLocation> after(
            Step step, PlannedNode node, List<MountLocation> neighbors) {
        boolean last = step.number() == plan.steps().size() - 1;
        boolean standby = node.role() != NodeRole.ACTIVE;
        if (standby && last) {
            return withSample(neighbors);
        }
        if (!spreads(step) && !step.asked().equals(node.asked())) {
            return List.of();
        }
        if (standby && plan.acceptsRestartDamage()) {
            // Mounts of the plan come back with their own change, so a stop would leave them down.
            Set<MountLocation> changed = changedBy(step);
            return neighbors.stream().filter(changed::contains).toList();
        }
        return standby && step.number() == spreading.nextSetBit(0)
                ? withSample(neighbors)
                : neighbors;
    }

    /// Lets the next sample be read again if this one may lack programs.
    public synchronized void dropIncomplete() {
        if (!gaps().isEmpty()) {
            sample = null;
        }
    }

    /// Says what the sample may lack, as clauses.
    public synchronized List<String> gaps() {
        return sample == null ? List.of() : sample.gaps();
    }

    private Set<MountLocation> changedBy(Step step) {
        return step.checked().stream()
                .map(m -> plan.locate(plan.mounts().get(m)))
                .collect(Collectors.toSet());
    }

    private synchronized Collection<MountLocation> withSample(List<MountLocation> neighbors) {
        if (sample == null) {
            sample = readSample();
        }
        Set<MountLocation> mounts = new TreeSet<>(neighbors);
        mounts.addAll(sample.mounts());
        return mounts;
    }

    /// Prefers a mount that isn't known to be down. One of the plan stands for no other, because it may get another program.
    private Sample readSample() {
        record Program(PluginType type, String plugin, String version, boolean planned) {}
        if (plan.reached().stream()
                .noneMatch(n -> n.role() != NodeRole.ACTIVE && n.unseen() == null)) {
            return new Sample(List.of(), List.of(), List.of());
        }
        Set<MountLocation> planned =
                plan.mounts().stream().map(plan::locate).collect(Collectors.toSet());
        BinaryOperator<MountLocation> better =
                BinaryOperator.minBy(
                        Comparator.<MountLocation, Boolean>comparing(down::contains)
                                .thenComparing(Comparator.naturalOrder()));
        ExternalMounts external = lists.get();
        Map<Program, MountLocation> chosen = new HashMap<>();
        for (Row row : external.rows()) {
            MountLocation mount = row.mount();
            Program program =
                    new Program(
                            mount.path().type(),
                            row.plugin(),
                            row.setTo(),
                            planned.contains(mount));
            chosen.merge(program, mount, better);
        }
        return new Sample(
                List.copyOf(chosen.values()),
                external.gaps().stream()
                        .filter(gap -> !external.forbidden().contains(gap))
                        .toList(),
                external.rows());
    }
}
