package dev.reseat.reload.execute;

import dev.reseat.text.Plurals;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/// Probes many mounts at one node, and ends in bounded time however many of them hang. Use it once.
final class ProbeRound {
    /// A probe that takes longer has waited for its time limit.
    private static final Duration SLOW = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final RunClock clock;
    private final Lanes parallel;
    private final HangBudget hangBudget = new HangBudget();

    ProbeRound(Cluster cluster, RunClock clock, Executor threads) {
        this.cluster = cluster;
        this.clock = clock;
        this.parallel = new Lanes(threads);
    }

    /// @param untold receives a clause about the mounts that were left out
    /// @param probe probes a mount through the connection for its namespace
    void each(
            List<MountLocation> mounts,
            String node,
            Queue<String> untold,
            BiFunction<Cluster, MountLocation, Probe> probe) {
        AtomicInteger leftOut = new AtomicInteger();
        parallel.each(
                mounts,
                mount -> {
                    if (!hangBudget.lasts()) {
                        leftOut.incrementAndGet();
                        return;
                    }
                    Duration begun = clock.elapsedHere();
                    Cluster there =
                            mount.namespace().equals(cluster.namespace())
                                    ? cluster
                                    : cluster.in(mount.namespace());
                    if (hangBudget.spend(probe.apply(there, mount)) instanceof Probe.CannotTell
                            && clock.elapsedHere().minus(begun).compareTo(SLOW) > 0) {
                        // The node hangs, so each further mount would wait as long.
                        hangBudget.end();
                    }
                });
        if (leftOut.get() > 0) {
            untold.add(Plurals.of(leftOut.get(), "more mount") + " on " + node);
        }
    }
}
