package dev.reseat.truth;

import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// An application that reads and writes all mounts of a scenario, at one node after the other, until it is closed.
final class Client implements AutoCloseable {
    private static final Duration OFTEN = Duration.ofMillis(100);
    private static final Duration SELDOM = Duration.ofMillis(600);
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final RaftCluster cluster;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger saved = new AtomicInteger();

    /// Begins if the scenario has a client. The mount that faults hit gets the most requests.
    Client(RaftCluster cluster, Scenario scenario) {
        this(cluster, scenario.hasClient() ? scenario.mounts() : List.of(), scenario.first());
    }

    /// @param busiest gets the most requests
    Client(RaftCluster cluster, List<LabMount> mounts, LabMount busiest) {
        this.cluster = cluster;
        for (LabMount mount : mounts) {
            threads.execute(() -> use(mount, mount.equals(busiest) ? OFTEN : SELDOM));
        }
    }

    private void use(LabMount mount, Duration pause) {
        String key = mount.location() + "put/client";
        for (int turn = 0; !threads.isShutdown(); turn++) {
            ServerNode node = cluster.nodes().get(turn % cluster.nodes().size());
            if (node.running() && saves(cluster.api(node), key, turn)) {
                saved.incrementAndGet();
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    private static boolean saves(ServerApi api, String key, int value) {
        try {
            api.get(key, PATIENCE);
            return api.put(key, Map.of("v", String.valueOf(value))).status() / 100 == 2;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    /// Counts the writes that a server has confirmed.
    int saved() {
        return saved.get();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
