package dev.reseat.real;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Prints how long reloads and handovers take with the nodes' logs and without. Run it by name; no build does.
@RealServer
@RealPlugins
class LogsBenchmark {
    private static final int ROUNDS = 5;

    @ParameterizedTest
    @EnumSource
    void withAndWithout(Product product) {
        try (RaftCluster cluster =
                RaftCluster.start(
                        "logs-benchmark-" + product, ServerBinary.standard(product), "")) {
            cluster.install(ReadingLogs.ALONE);
            cluster.mount("same", ReadingLogs.ALONE);
            cluster.setUp().mountBuiltin("builtin", "kv");
            for (String mount : List.of("same/", "builtin/")) {
                List<Long> with = new ArrayList<>();
                List<Long> without = new ArrayList<>();
                for (int i = 0; i < ROUNDS; i++) {
                    without.add(millisToVerdict(cluster, mount, false));
                    with.add(millisToVerdict(cluster, mount, true));
                }
                System.out.printf(
                        "%s %s median: %d ms with logs, %d ms without%n",
                        product, mount, median(with), median(without));
            }
            cluster.api().delete("sys/mounts/same").ok();
            for (ReadingLogs.Handover handover : ReadingLogs.Handover.values()) {
                System.out.printf(
                        "%s %s after the reload's answer: %d ms with logs, %d ms without%n",
                        product,
                        handover,
                        ReadingLogs.delay(cluster, handover, true).toMillis(),
                        ReadingLogs.delay(cluster, handover, false).toMillis());
            }
        }
    }

    private static long millisToVerdict(RaftCluster cluster, String mount, boolean logs) {
        try (Operator operator = Operator.at(cluster)) {
            operator.cluster().allowLogs(logs);
            ReloadScope scope =
                    operator.read().traits().offersGlobal()
                            ? ReloadScope.GLOBAL
                            : ReloadScope.LOCAL;
            ReloadPlan plan = operator.plan(Operator.mounts(mount), scope);
            Instant click = Instant.now();
            return Duration.between(click, operator.run(plan).endedAt().orElseThrow()).toMillis();
        }
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
