package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.RunSeries;
import dev.reseat.reload.advice.WayBack;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The facts that advice is about, each computed once.
final class Situation {

    private final Assessment now;
    private final RunSeries series;
    private final Damage damage;
    private final ConnectionResults connections;
    private final List<FailedReload> open;
    private final List<PlannedMount> moved;

    Situation(Assessment now, RunSeries series) {
        this.now = now;
        this.series = series;
        this.damage = Damage.of(series.last());
        this.connections = ConnectionResults.of(series.last());
        this.open = series.open(now).toList();
        this.moved = WayBack.moved(series);
    }

    Assessment now() {
        return now;
    }

    RunSeries series() {
        return series;
    }

    ReloadRun run() {
        return series.last();
    }

    Namespace here() {
        return run().plan().origin().namespace();
    }

    List<Node> nodes() {
        return now.snapshot().nodes().known().orElse(List.of());
    }

    Damage damage() {
        return damage;
    }

    ConnectionResults connections() {
        return connections;
    }

    /// The failures and lost answers that no success has followed.
    List<FailedReload> open() {
        return open;
    }

    Stream<FailedReload> openHere() {
        return open.stream().filter(f -> f.mount().namespace().equals(here()));
    }

    /// Returns true if the last run has ended badly.
    boolean troubled() {
        return AttentionNeeded.after(run());
    }

    /// Returns true if only answers are lost. That has no cause which the user could remove.
    boolean onlyUnanswered() {
        return !open.isEmpty() && open.stream().allMatch(FailedReload::unanswered);
    }

    /// Returns true if the new version works nowhere. At chosen nodes it may work elsewhere, and a step-down tries none.
    boolean failedEverywhere() {
        ReloadRun run = run();
        return run.verdict().orElseThrow().word() == Verdict.Word.FAILED
                && !run.plan().mounts().isEmpty()
                && !run.plan().atChosenNodes()
                && run.checkedAgain()
                        .filter(c -> c.down().isEmpty() && c.impaired().isEmpty())
                        .isEmpty();
    }

    static boolean reloads(ReloadPlan plan, MountLocation mount) {
        return plan.mounts().stream().map(plan::locate).anyMatch(mount::equals);
    }

    /// Lists the mounts of this namespace that are down at some places, if a reload may repair them.
    List<MountPath> down(Predicate<Damage.Place> where) {
        return damage.places().stream()
                .filter(where)
                .filter(p -> !Probe.Down.tainted(p.words()))
                .map(Damage.Place::mount)
                .filter(m -> m.namespace().equals(here()))
                .map(MountLocation::path)
                .distinct()
                .toList();
    }

    /// Finds the node that is active by the cluster's own list. Empty if the run has seen a newer change.
    Optional<PlannedNode> active() {
        Optional<Instant> read = now.snapshot().nodes().whenRead();
        if (run().takenOver().filter(t -> read.filter(t.at()::isBefore).isEmpty()).isPresent()) {
            return Optional.empty();
        }
        return nodes().stream().filter(Node::active).map(PlannedNode::of).findFirst();
    }

    /// Tells steps what their move has done so far.
    List<FollowUp> following(List<NextStep> steps) {
        Set<MountPath> down = Set.copyOf(down(_ -> true));
        return steps.stream().<FollowUp>map(s -> s.following(moved, down)).toList();
    }

    /// Returns the mounts that some steps name.
    static Set<MountPath> mountsOf(List<? extends FollowUp> steps) {
        Set<MountPath> mounts = new HashSet<>();
        for (FollowUp step : steps) {
            if (step instanceof NextStep reload) {
                mounts.addAll(reload.mounts());
            }
        }
        return mounts;
    }
}
