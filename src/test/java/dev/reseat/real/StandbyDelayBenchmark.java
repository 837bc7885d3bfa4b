package dev.reseat.real;

import dev.reseat.real.fixtures.WallClock;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Prints how long after applying a reload a standby starts the last plugin of it. Run it by name; no build does.
@RealServer
@RealPlugins
class StandbyDelayBenchmark {
    private static final Duration POLL = Duration.ofMillis(2);

    /// Longer than any delay, because a request for `info` must not reach the old process.
    private static final Duration REST = Duration.ofMillis(1500);

    @Test
    void fromTheAppliedIndexToTheStartOfThePlugin() {
        try (RaftCluster cluster = RaftCluster.relayed("standby-delay", BaoBinary.standard())) {
            cluster.install(ReadingLogs.ALONE);
            List<String> mounts = IntStream.range(0, 10).mapToObj(i -> "m" + i).toList();
            mounts.forEach(mount -> cluster.mount(mount, ReadingLogs.ALONE));
            for (boolean held : List.of(false, true)) {
                measure(cluster, mounts.subList(0, 1), held, 25);
                measure(cluster, mounts, held, 5);
            }
        }
    }

    /// @param held true to keep raft from the standby until the active node has answered
    private static void measure(
            RaftCluster cluster, List<String> mounts, boolean held, int rounds) {
        List<Long> delays = new ArrayList<>();
        List<Long> answers = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            ServerNode active = cluster.active();
            ServerNode standby = cluster.nodes().getLast();
            if (held) {
                standby.raftRelay().hold();
            }
            Instant sent = Instant.now();
            cluster.api(active)
                    .put("sys/plugins/reload/backend", Map.of("mounts", mounts, "scope", "global"))
                    .ok();
            answers.add(Duration.between(sent, Instant.now()).toMillis());
            long index = applied(active);
            standby.raftRelay().release();
            while (applied(standby) < index) {
                new WallClock().pause(POLL);
            }
            Instant applied = Instant.now();
            new WallClock().pause(REST.plus(Duration.between(sent, applied)));
            Instant started = lastStart(cluster, standby, mounts, sent);
            delays.add(Duration.between(applied, started).toMillis());
        }
        System.out.printf(
                "%d mounts, raft %s: started after %s ms; the active node took %s ms%n",
                mounts.size(), held ? "held" : "free", range(delays), range(answers));
    }

    private static Instant lastStart(
            RaftCluster cluster, ServerNode node, List<String> mounts, Instant sent) {
        List<Instant> starts =
                mounts.stream()
                        .map(m -> new ServerSetUp(cluster.api(node)).info(m).processStarted())
                        .toList();
        if (starts.stream().anyMatch(sent::isAfter)) {
            throw new AssertionError(node + " hasn't restarted every plugin");
        }
        return starts.stream().max(Comparator.naturalOrder()).orElseThrow();
    }

    private static long applied(ServerNode node) {
        return node.api().get("sys/leader").ok().body().path("raft_applied_index").asLong();
    }

    private static String range(List<Long> values) {
        List<Long> sorted = values.stream().sorted().toList();
        return "%d (%d to %d)"
                .formatted(sorted.get(sorted.size() / 2), sorted.getFirst(), sorted.getLast());
    }
}
