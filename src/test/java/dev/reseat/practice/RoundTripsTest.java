package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.practice.state.CatalogRow;
import dev.reseat.practice.state.Inventory;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.execute.RunClock;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.session.Scope;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Holds the round trips of an ordinary day on three nodes with twelve mounts. A user over a VPN waits for each line of the scripts
/// in `round-trips`, so a new line needs a reason in the benchmarks' README. The time to open a connection isn't part of them.
class RoundTripsTest {
    private static final List<String> MOUNTS =
            IntStream.range(0, 12).mapToObj(i -> "lab-" + i + "/").toList();

    /// Counts time in round trips, so that a run knows that the cluster is far away.
    private record RoundTripClock(Lockstep network) implements RunClock {
        @Override
        public Instant now() {
            return Example.START.plus(elapsed());
        }

        @Override
        public Duration elapsed() {
            return Duration.ofMillis(100).multipliedBy(network.roundTrips());
        }

        @Override
        public void pause(Duration time) {
            // Lets the threads run that the caller polls.
            LockSupport.parkNanos(1_000_000);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anOrdinaryDayTakesTheRoundTripsOfItsScript(SimulatedServer server) throws Exception {
        String difference = play(server);
        // A machine that stalls for two seconds makes the client ask whether a node hangs.
        assertEquals(
                "", difference.startsWith("sys/health isn't expected") ? play(server) : difference);
    }

    private static String play(SimulatedServer server) throws Exception {
        Lockstep network =
                new Lockstep(
                        Files.readAllLines(
                                Path.of(
                                        "src/test/resources/round-trips",
                                        server.words().id() + ".txt")));
        try {
            day(server, network);
        } catch (AssertionError e) {
            if (network.difference().isEmpty()) {
                throw e;
            }
        }
        return network.difference();
    }

    private static void day(SimulatedServer server, Lockstep network) throws Exception {
        try (PracticeCluster practice =
                        PracticeCluster.start(
                                server, BadDay.ALL_WELL, inventory(), network::around);
                Operator operator = Operator.at(practice.activeAddress(), practice.token())) {
            ClusterSnapshot first = operator.read();
            assertEquals(0, first.external().unprobed());
            if (server == SimulatedServer.VAULT_ENTERPRISE_1_19) {
                // Its reports arrive with time.
                return;
            }
            run(operator, network, first, MOUNTS.subList(0, 1), null);
            run(operator, network, first, MOUNTS, "v1.1.0");
        }
    }

    private static void run(
            Operator operator,
            Lockstep network,
            ClusterSnapshot seen,
            List<String> mounts,
            @Nullable String version)
            throws Exception {
        ReloadTarget target = Operator.mounts(mounts.toArray(String[]::new));
        Scope scope = Scope.usual(Assessment.of(seen), target, version, List.of());
        ReloadPlan plan =
                Plans.of(
                        seen,
                        new ReloadChoice(
                                target,
                                scope.field(),
                                Pace.CAREFUL,
                                scope.nodes(List.of(), seen),
                                version,
                                true,
                                ReloadChoice.Pinning.KEEP));

        RunExecution running =
                new Runner(
                                operator.cluster(),
                                new MemoryJournal(),
                                new RoundTripClock(network),
                                Thread::startVirtualThread)
                        .start(plan, SecretValues.NONE, _ -> {});
        running.awaitEnd();

        Verdict verdict = running.progress().run().verdict().orElseThrow();
        assertTrue(verdict.good(), verdict::sentence);
    }

    private static Inventory inventory() {
        List<CatalogRow> rows = new ArrayList<>();
        Map<String, PluginFile> files = new HashMap<>();
        for (String version : List.of("v1.0.0", "v1.1.0")) {
            String sha256 = Example.build(version).sha256();
            rows.add(CatalogRow.external("secret", "lab", version, sha256, "lab_" + version));
            files.put(
                    "lab_" + version,
                    new PluginFile(sha256, Duration.ZERO, PluginFile.Trouble.NONE, true));
        }
        return new Inventory(
                List.of("node-1", "node-2", "node-3"),
                rows,
                MOUNTS.stream().map(path -> new Mount("", path, "lab", "v1.0.0", "")).toList(),
                Map.of(),
                files,
                Map.of());
    }
}
