package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Holds a reload back until its standbys have the versions that the plan has set. They would start the old version before.
/// A standby whose turn follows the active node's also needs what the plugin has migrated there, because it can't write itself.
record VersionWait(Cluster cluster, ReloadPlan plan, RunClock clock, Executor threads) {
    /// Returns why the step must not be sent. A node that gives no answer is left to the other checks.
    Optional<Stop> reasonToStop(Step step, BooleanSupplier wanted) {
        Optional<Step> set =
                plan.steps().subList(0, step.number()).reversed().stream()
                        .filter(this::writes)
                        .findFirst();
        if (set.isEmpty() || !(step instanceof Step.Reload) || !plan.traits().othersRunPlugins()) {
            return Optional.empty();
        }
        boolean justSet = set.get().number() == step.number() - 1;
        List<PlannedNode> standbys =
                step.nodes().stream()
                        .map(plan.nodes()::get)
                        .filter(n -> n.unseen() == null && n.role() != NodeRole.ACTIVE)
                        .toList();
        Duration begun = clock.elapsed();
        // The change also reaches nodes that aren't asked.
        boolean blind =
                plan.followers().stream().anyMatch(n -> n.unseen() != null)
                        || step.nodes().stream()
                                .anyMatch(n -> plan.nodes().get(n).unseen() != null);
        if (justSet && blind) {
            clock.pause(WaitTimes.FOR_STANDBYS);
        }
        // A node without an index gets its time only once.
        Duration since = justSet ? begun : begun.minus(WaitTimes.FOR_STANDBYS);
        Function<PlannedNode, Optional<Stop>> await =
                standby -> {
                    RaftWait wait =
                            new RaftWait(
                                    cluster,
                                    clock,
                                    set.get().asked(),
                                    standby.asked(),
                                    since,
                                    Duration.ZERO);
                    wait.look();
                    while (!wait.begun() && wanted.getAsBoolean() && hasTimeLeft(wait, begun)) {
                        wait.pause(Duration.ofMillis(250));
                    }
                    return wait.behind() && wanted.getAsBoolean()
                            ? lags(standby)
                            : Optional.empty();
                };
        return new Lanes(threads)
                .map(standbys, await).stream().flatMap(Optional::stream).findFirst();
    }

    private static Optional<Stop> lags(PlannedNode standby) {
        return Stop.checkFailed(
                "Not sent, because %s lags behind the active node, and may not know the new version. Try again when it has caught up."
                        .formatted(standby.name()));
    }

    private boolean writes(Step earlier) {
        if (earlier instanceof Step.SetVersion) {
            return true;
        }
        PlannedNode first = plan.nodes().getFirst();
        return plan.traits().nodesTakeTurns()
                && plan.choice().nodeByNode()
                && first.role() == NodeRole.ACTIVE
                && earlier.asked().equals(first.asked());
    }

    private boolean hasTimeLeft(RaftWait wait, Duration begun) {
        return clock.elapsed()
                        .minus(begun)
                        .compareTo(wait.behind() ? WaitTimes.FOR_CHANGE : WaitTimes.FOR_STANDBYS)
                < 0;
    }
}
