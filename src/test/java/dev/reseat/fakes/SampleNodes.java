package dev.reseat.fakes;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The nodes of the sample. The last one doesn't answer.
public final class SampleNodes {
    private SampleNodes() {}

    public static List<Node> all() {
        return IntStream.range(0, 5).mapToObj(SampleNodes::node).toList();
    }

    /// The nodes as they are read if no standby has sent an echo since the sample's reading.
    public static Part<List<Node>> silentUntil(Instant now) {
        return new Part.Known<>(all().stream().map(n -> silentUntil(n, now)).toList(), now);
    }

    private static Node silentUntil(Node node, Instant now) {
        ServerTime echo = node.lastEcho();
        return echo == null ? node : node.echoed(ServerTime.of(echo.stamp(), now));
    }

    /// An echo that was so many seconds old when the nodes were read.
    public static ServerTime echo(long seconds) {
        return ServerTime.of(SampleCluster.READ.minusSeconds(seconds), SampleCluster.READ);
    }

    public static Node node(int i) {
        NodeAddress address = new NodeAddress("https://bao-%d.eu.example.com:8200".formatted(i));
        ServerTime echo = i == 0 ? null : echo(i == 4 ? 38 : i);
        VaultFailure trouble =
                i == 4
                        ? new VaultFailure.TimedOut(
                                new FailedRequest("GET", address, "/v1/sys/health"),
                                Duration.ofSeconds(10))
                        : null;
        return new Node(
                "bao-" + i,
                address,
                address,
                i == 0 ? NodeRole.ACTIVE : NodeRole.STANDBY,
                i == 4 ? SealStatus.UNKNOWN : SealStatus.UNSEALED,
                "2.7.2",
                echo,
                trouble,
                clusterAddress(i));
    }

    private static String clusterAddress(int i) {
        return "bao-%d.eu.example.com:8201".formatted(i);
    }

    /// Five voters. The last one has fallen behind and is silent.
    static Raft raft() {
        List<Raft.Server> servers =
                IntStream.range(0, 5)
                        .mapToObj(i -> new Raft.Server("bao-" + i, clusterAddress(i), i == 0, true))
                        .toList();
        Map<String, Raft.Pulse> pulses = new HashMap<>();
        for (int i = 0; i < 5; i++) {
            Duration heard = Duration.ofSeconds(i == 4 ? 38 : Math.min(i, 1));
            pulses.put("bao-" + i, new Raft.Pulse(i != 4, heard, i == 4 ? 88_120 : 88_412));
        }
        return new Raft(servers, new Part.Known<>(pulses, SampleCluster.READ));
    }
}
