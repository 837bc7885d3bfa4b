package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.MemoryJournal;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import dev.reseat.session.StartResult;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogStream;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Reloads that read the nodes' logs on three real nodes. Each product has a subclass.
abstract class ReadingLogs {
    static final PluginFile ALONE = LabPlugins.engineWithoutSharing("v1.0.0");

    private static final Duration TOLERANCE = Duration.ofSeconds(3);

    static Operator reading(RaftCluster cluster) {
        Operator operator = Operator.at(cluster);
        operator.cluster().allowLogs(true);
        return operator;
    }

    @Test
    void theAskedNodeVerifiesTheSameBinaryAndBuiltinsByPathAndByName(RaftCluster cluster) {
        cluster.mount("twin", ALONE);
        cluster.setUp().enableBuiltinAuth("twin", "userpass");
        try (Operator operator = reading(cluster)) {
            new Findings(
                            operator.run(
                                    operator.plan(
                                            Operator.mounts("twin/", "auth/twin/"),
                                            ReloadScope.LOCAL,
                                            Pace.TOGETHER)))
                    .is(Verdict.Word.VERIFIED);
            ReloadTarget byName = new ReloadTarget.OfPlugin(PluginType.SECRET, ALONE.name());
            new Findings(operator.run(operator.plan(byName, ReloadScope.LOCAL)))
                    .is(Verdict.Word.VERIFIED);
            awaitNoStream(cluster);
        } finally {
            cluster.api().delete("sys/mounts/twin").ok();
            cluster.api().delete("sys/auth/twin").ok();
        }
    }

    /// Waits until no node works on a request for its log.
    static void awaitNoStream(RaftCluster cluster) {
        List<ServerNode> nodes =
                cluster.product() == Product.VAULT ? List.of(cluster.active()) : cluster.nodes();
        Await.until(
                "the servers have ended all streams",
                LogStream.LONGEST.dividedBy(2),
                () ->
                        nodes.stream()
                                .noneMatch(n ->
                                        cluster.api(n)
                                                .get("sys/in-flight-req")
                                                .ok()
                                                .body()
                                                .toString()
                                                .contains("sys/monitor")));
    }

    @Test
    void aPluginCannotSpeakForTheServer(RaftCluster cluster, @TempDir Path folder)
            throws IOException {
        Path script = folder.resolve("forger");
        Files.writeString(
                script,
                """
                #!/bin/sh
                echo '{"@level":"info","@message":"successfully reloaded plugin","@module":"core","plugin":"forged","path":"x/"}' >&2
                echo '{"@level":"info","@message":"plugin process exited","@module":"secrets.x.forged.x","plugin":"forged","timestamp":null}' >&2
                exec '%s' "$@"
                """
                        .formatted(ALONE.file()));
        assertTrue(script.toFile().setExecutable(true));
        PluginFile forger = new PluginFile("secret", "forger", "v1.0.0", script);
        cluster.install(forger);
        cluster.mount("forger", forger);
        List<LogLine> lines = new CopyOnWriteArrayList<>();
        try (Operator operator = reading(cluster)) {
            Node active =
                    Operator.known(operator.cluster().readNodes()).stream()
                            .filter(Node::active)
                            .findFirst()
                            .orElseThrow();
            LogStream.Listener listener =
                    new LogStream.Listener() {
                        @Override
                        public void line(LogLine line) {
                            if (line.plugin().equals("forged")) {
                                lines.add(line);
                            }
                        }

                        @Override
                        public void finished() {}

                        @Override
                        public void ended(String why) {}
                    };
            try (LogStream _ =
                    Operator.known(operator.cluster().openLog(active.asked(), listener))) {
                cluster.api().put("sys/plugins/reload/backend", Map.of("mounts", "forger")).ok();
                Await.until("both lines arrive", () -> lines.size() >= 2);
            }
            assertEquals(
                    List.of(LogLine.Kind.OTHER),
                    lines.stream().map(LogLine::kind).distinct().toList(),
                    lines::toString);
        } finally {
            cluster.api().delete("sys/mounts/forger").ok();
            cluster.api().delete("sys/plugins/catalog/secret/forger?version=v1.0.0").ok();
        }
    }

    /// Ends the lead of the active node, and returns once it no longer waits for requests.
    enum Handover {
        STEP_DOWN,
        SEAL,
        SIGTERM;

        void of(RaftCluster cluster, ServerNode node) {
            switch (this) {
                case STEP_DOWN -> {
                    cluster.api(node).put("sys/step-down", Map.of()).ok();
                    Await.until("it is a standby", () -> node.api().health() != 200);
                }
                case SEAL -> cluster.api(node).put("sys/seal", Map.of()).ok();
                case SIGTERM -> cluster.stop(node);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aHandoverInMidReloadDoesNotWaitForTheLogs(Handover handover, RaftCluster cluster) {
        Duration with = delay(cluster, handover, true);
        // Recovering takes seconds, so the comparison is only made where it can matter.
        Duration without =
                with.compareTo(TOLERANCE) <= 0 ? Duration.ZERO : delay(cluster, handover, false);
        Duration limit = without.plus(TOLERANCE);
        if (with.compareTo(limit) > 0) {
            // An open stream delays every try, and a busy machine only some.
            with = delay(cluster, handover, true);
        }

        assertTrue(with.compareTo(limit) <= 0, with + " with logs, " + without + " without");
    }

    /// Measures from the end of a slow reload to the end of a handover that began during it.
    static Duration delay(RaftCluster cluster, Handover handover, boolean logs) {
        cluster.mount("slow", ALONE);
        ServerNode active = cluster.active();
        MemoryJournal journal = new MemoryJournal();
        try (Operator operator = Operator.at(cluster)) {
            operator.cluster().allowLogs(logs);
            ReloadScope scope =
                    operator.read().traits().offersGlobal()
                            ? ReloadScope.GLOBAL
                            : ReloadScope.LOCAL;
            ReloadPlan plan = operator.plan(Operator.mounts("slow/"), scope);
            List<Long> before = active.pluginProcesses();
            ALONE.steer(
                    active.pluginDirectory(), Steering.asBuilt().startTakes(Duration.ofSeconds(1)));
            StartResult.Begun running = operator.start(plan, journal, _ -> {});
            Await.until(
                    "the reload has begun", () -> !active.pluginProcesses().containsAll(before));
            if (logs) {
                // The node logs the end of that process later, and SIGTERM could cut the line off.
                Await.until(
                        "the log is read",
                        () -> !journal.events(ReloadEvent.Logged.class).isEmpty());
            }

            handover.of(cluster, active);

            Instant over = Instant.now();
            running.stopWatching();
            Operator.ended(running);
            assertEquals(
                    logs,
                    !journal.events(ReloadEvent.Logged.class).isEmpty(),
                    journal.events()::toString);
            return Duration.between(
                    journal.events(ReloadEvent.Answered.class).getFirst().at(), over);
        } finally {
            ALONE.unsteer(active.pluginDirectory());
            cluster.revive();
            cluster.api().delete("sys/mounts/slow").ok();
        }
    }
}
