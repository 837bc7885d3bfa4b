package dev.reseat.reload;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.MountLocation;
import dev.reseat.vault.Probe;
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

    /// Number of mounts that may hang before the others are left out.
    private static final int MOST_SLOW = 32;

    private final Cluster cluster;
    private final RunClock clock;
    private final Sweep sweep;
    private final AtomicInteger patience = new AtomicInteger(MOST_SLOW);

    ProbeRound(Cluster cluster, RunClock clock, Executor threads) {
        this.cluster = cluster;
        this.clock = clock;
        this.sweep = new Sweep(threads);
    }

    /// @param untold receives a clause about the mounts that were left out
    /// @param probe probes a mount through the connection for its namespace
    void each(
            List<MountLocation> mounts,
            String node,
            Queue<String> untold,
            BiFunction<Cluster, MountLocation, Probe> probe) {
        AtomicInteger leftOut = new AtomicInteger();
        sweep.each(
                mounts,
                mount -> {
                    if (patience.get() <= 0) {
                        leftOut.incrementAndGet();
                        return;
                    }
                    Duration begun = clock.elapsed();
                    Cluster there =
                            mount.namespace().equals(cluster.namespace())
                                    ? cluster
                                    : cluster.in(mount.namespace());
                    Probe result = probe.apply(there, mount);
                    if (clock.elapsed().minus(begun).compareTo(SLOW) > 0) {
                        // If it wasn't the mount, it was the node, and each further mount would
                        // wait as long.
                        patience.addAndGet(result instanceof Probe.CannotTell ? -MOST_SLOW : -1);
                    }
                });
        if (leftOut.get() > 0) {
            untold.add(Plurals.of(leftOut.get(), "more mount") + " on " + node);
        }
    }
}
