package dev.reseat.real;

import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.Steering;
import dev.reseat.vault.answer.Probe;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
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

    /// Prints how long after its first good probe a standby logs that an initialization has failed. A run has to wait that long.
    @Test
    void fromTheProbeToTheLineAboutAFailure() {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        try (RaftCluster cluster = RaftCluster.start("logs-benchmark-line")) {
            cluster.install(ReadingLogs.ALONE, next);
            List<String> delays = new ArrayList<>();
            for (int i = 0; i < 4 * ROUNDS; i++) {
                cluster.mount("canary", ReadingLogs.ALONE);
                Path plugins = cluster.standbys().getFirst().pluginDirectory();
                next.steer(plugins, Steering.asBuilt().failsToInitialise("no migration"));
                delays.add(delayOfTheLine(move(cluster)));
                next.unsteer(plugins);
                cluster.api().delete("sys/mounts/canary").ok();
                cluster.revive();
            }
            System.out.println("The line came after the probe by: " + delays);
        }
    }

    private static List<ReloadEvent> move(RaftCluster cluster) {
        try (Operator operator = Operator.at(cluster)) {
            operator.cluster().allowLogs(true);
            ReloadChoice canary =
                    new ReloadChoice(Operator.mounts("canary/"), ReloadScope.GLOBAL, Pace.CAREFUL);
            MemoryJournal journal = new MemoryJournal();
            Operator.ended(
                    operator.start(
                            operator.plan(Plans.moving(canary, "v1.1.0")), journal, _ -> {}));
            return journal.events();
        }
    }

    private static String delayOfTheLine(List<ReloadEvent> events) {
        Map<Integer, Instant> probed = new HashMap<>();
        for (ReloadEvent event : events) {
            if (event instanceof ReloadEvent.Sent) {
                probed.clear();
            } else if (event instanceof ReloadEvent.Probed p && p.probe() instanceof Probe.Serves) {
                probed.putIfAbsent(p.place().node(), p.at());
            } else if (event instanceof ReloadEvent.Logged line
                    && line.says() == ReloadEvent.Says.CORE_RESTART) {
                Instant at = probed.get(line.node());
                return (at == null ? "before" : Duration.between(at, line.at()).toMillis() + " ms")
                        + (line.text().isEmpty() ? " (only the end)" : "");
            }
        }
        return "missed";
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
