package dev.reseat.reload.memory;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.FirstError;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RunReporting;
import dev.reseat.reload.state.StepState;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds what has failed in a run, where, and with which words. Pure.
public record RunFailures(ReloadRun run, Damage damage) {
    /// Returns the first mount of the plan that is down or failed.
    public Optional<PlannedMount> broken() {
        Set<MountPath> down =
                damage.places().stream()
                        .filter(p -> p.part() != Damage.Part.NOT_PLANNED)
                        .map(p -> p.mount().path())
                        .collect(Collectors.toSet());
        List<PlannedMount> mounts = run.plan().mounts();
        return IntStream.range(0, mounts.size())
                .filter(m ->
                        down.contains(mounts.get(m).path())
                                || run.cells().countsOfMount(m).failed() > 0)
                .mapToObj(mounts::get)
                .findFirst()
                .or(() ->
                        run.reports().errors().stream()
                                .flatMap(e -> e.mounts().stream())
                                .findFirst());
    }

    /// Returns true if the reloaded mounts that are down have started their build, and all are silent.
    public boolean hangs() {
        return run.cells().counts().down() > 0
                && run.placedCells()
                        .map(ReloadRun.Placed::cell)
                        .filter(c -> c.state() instanceof CellState.Down)
                        .allMatch(c -> c.probe() instanceof Probe.Down d && d.silent());
    }

    /// Returns the first broken mount if its new build can be why mounts are down.
    public Optional<PlannedMount> suspect() {
        return broken().filter(m ->
                !damage.none() && m.changes() && !downAsBefore(m) && !awaitsSetting(m));
    }

    /// A standby that restarts its core starts the old build of such a mount.
    private boolean awaitsSetting(PlannedMount mount) {
        ReloadPlan plan = run.plan();
        return run.restartedStandbys()
                && !plan.startsAfter(mount).equals(ReloadPlan.startsBefore(mount))
                && !run.mountsSet(StepState::touched).get(plan.mounts().indexOf(mount));
    }

    /// Returns true if the standbys' restart is the first thing to suspect: mounts are down there, and the new build isn't why. After
    /// a crash, nothing shows which mount has caused it.
    public boolean suspectsRestart() {
        boolean onStandby =
                run.reached().stream()
                        .anyMatch(n -> n.role() != NodeRole.ACTIVE && damage.at(n.name()) > 0);
        return run.restartedStandbys()
                && onStandby
                && (run.outage().isPresent() || suspect().isEmpty());
    }

    /// Returns true if the run can't be why a mount doesn't work: it answers again but can't save, or the run went back and didn't
    /// get to it.
    private boolean downAsBefore(PlannedMount mount) {
        int m = run.plan().mounts().indexOf(mount);
        return IntStream.range(0, run.nodes().size())
                .mapToObj(n -> new ReloadEvent.CellRef(m, n))
                .anyMatch(p ->
                        run.cannotSave(p)
                                || (!run.touched(m)
                                        && run.cells().at(p).probeBefore() instanceof Probe.Down));
    }

    /// Warns that a write to a mount which is down on a standby can crash that node.
    public Optional<String> writeWarning() {
        return writeWarning(endangered());
    }

    /// Returns that warning without a node that has become active since the run.
    public Optional<String> writeWarning(ClusterSnapshot now) {
        String active = now.active().map(Node::name).orElse("");
        return writeWarning(endangered().stream().filter(node -> !node.equals(active)).toList());
    }

    /// Returns that warning for these standbys. Empty if there is none.
    public static Optional<String> writeWarning(List<String> standbys) {
        return standbys.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Don’t write to a mount that is down. That can crash %s."
                                .formatted(Plurals.some(standbys)));
    }

    /// Names the standbys that a write may have crashed since the run was last checked.
    public List<String> goneSince(ClusterSnapshot now) {
        List<String> endangered = endangered();
        return now.nodes().known().orElse(List.of()).stream()
                .filter(n -> n.trouble() instanceof VaultFailure.Unreachable)
                .map(Node::name)
                .filter(endangered::contains)
                .toList();
    }

    private List<String> endangered() {
        boolean noBackend = damage.places().stream().anyMatch(p -> Probe.Down.noBackend(p.words()));
        if (!run.plan().traits().writeCrashesStandby(noBackend) || hangs()) {
            return List.of();
        }
        String newActive = run.takenOver().map(ReloadEvent.TakenOver::node).orElse("");
        return run.nodes().stream()
                .filter(n ->
                        newActive.isEmpty()
                                ? n.role() != NodeRole.ACTIVE || n.balanced()
                                : !n.name().equals(newActive))
                .map(PlannedNode::name)
                .filter(n -> damage.at(n) > 0 && !run.hasStopped(n))
                .toList();
    }

    /// Returns the first error that a node has logged for a mount that is down or failed.
    public Optional<String> loggedCause() {
        return run.logs().events().isEmpty()
                ? Optional.empty()
                : run.placedCells()
                        .map(ReloadRun.Placed::cell)
                        .filter(c -> c.state().bad() && !c.log().cause().isEmpty())
                        .map(c -> c.log().cause())
                        .findFirst();
    }

    /// Names the nodes on which a reload has failed. After a report that names none, these are all that can have sent it.
    public List<String> failedNodes() {
        List<String> failed = nodesWithFailedCells();
        if (!run.plan().reporting().applies()) {
            return failed;
        }
        return Stream.of(failed, damage.nodes(), run.reports().suspects())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /// A mount that can't save has started well.
    private List<String> nodesWithFailedCells() {
        return run.placedCells()
                .filter(p ->
                        p.cell().state() instanceof CellState.Failed && !run.cannotSave(p.place()))
                .map(p -> p.node().name())
                .distinct()
                .toList();
    }

    /// Returns the server's words about what is down or failed, each once. The first error leads, because others may follow from it.
    public List<String> messages() {
        Stream<String> answers =
                run.steps().stream()
                        .map(s -> s instanceof StepState.Ended(_, Answer.Failed f) ? f : null)
                        .filter(Objects::nonNull)
                        .map(f -> f.items().isEmpty() ? f.words() : f.items().getFirst().cause());
        return Stream.of(
                        FirstError.of(run).map(FirstError::words).stream(),
                        damage.places().stream().map(Damage.Place::words),
                        answers,
                        run.reports().errors().stream().map(RunReporting.ReportedError::words))
                .flatMap(words -> words)
                .filter(w -> !w.isBlank())
                .distinct()
                .toList();
    }

    /// Returns the messages without those that only follow from another failure.
    public List<String> causes() {
        return messages().stream().filter(w -> !w.contains("backend is nil")).toList();
    }
}
