package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Compares the start time that each node of a cluster with telemetry reports with the operating system's.
@RealServer
class ProcessStartRealTest {
    /// Linux counts the start of a process in hundredths of a second since the machine's start. It rounds the time of that.
    private static final Duration ROUNDED = Duration.ofSeconds(2);

    @AutoClose private static RaftCluster cluster;

    @BeforeAll
    static void start() {
        cluster = RaftCluster.start("process-start", BaoBinary.standard(), "telemetry {\n}");
    }

    private static NodeAddress address(ServerNode node) {
        return new NodeAddress(node.address().toString());
    }

    @Test
    void everyNodeSaysWhenItsOwnProcessStarted() {
        ServerNode anew = cluster.standbys().getFirst();
        cluster.stop(anew);
        cluster.start(anew);
        cluster.settled();
        try (Operator operator = Operator.at(cluster)) {
            operator.read();
            for (ServerNode node : cluster.nodes()) {
                Instant says = Operator.known(operator.cluster().readStart(address(node))).stamp();

                Duration off = Duration.between(node.startedAt(), says).abs();
                assertTrue(off.compareTo(ROUNDED) < 0, () -> node.name() + " is off by " + off);
            }
            Duration uptime = operator.cluster().readUptime(address(anew)).orElseThrow();
            Duration lived = Duration.between(anew.startedAt(), Instant.now());
            assertTrue(uptime.compareTo(lived.plus(ROUNDED.multipliedBy(2))) < 0, uptime::toString);
        }
    }

    @Test
    void aTokenNeedsARightOfItsOwnForIt() {
        String weak = Tokens.reading(cluster.api(), "sys/ha-status");
        String right = Tokens.reading(cluster.api(), "sys/metrics");
        NodeAddress active = address(cluster.active());
        try (Operator operator = Operator.at(cluster.active().address(), weak)) {
            Part.Unreadable<?> part =
                    assertInstanceOf(Part.Unreadable.class, operator.cluster().readStart(active));

            assertInstanceOf(VaultFailure.Denied.class, part.why());
            assertEquals("the token lacks read on sys/metrics", part.why().brief());
            assertTrue(
                    operator.cluster().readUptime(active).isPresent(),
                    "it tells since when it is active");
        }
        try (Operator operator = Operator.at(cluster.active().address(), right)) {
            assertInstanceOf(Part.Known.class, operator.cluster().readStart(active));
        }
    }
}
