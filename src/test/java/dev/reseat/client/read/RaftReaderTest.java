package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlayedCluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RaftReaderTest {
    private static final String CONFIGURATION = "/v1/sys/storage/raft/configuration";
    private static final String AUTOPILOT = "/v1/sys/storage/raft/autopilot/state";

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    @Test
    void membersAreWhoLeadsWhoVotesAndHowFarBehindTheyAre() {
        Raft raft = played.read().raft().known().orElseThrow();

        assertEquals(
                List.of(
                        new Raft.Server("node-1", "127.0.0.11:8201", true, true),
                        new Raft.Server("node-2", "127.0.0.12:8201", false, false),
                        new Raft.Server("node-3", "127.0.0.13:8201", false, false)),
                raft.servers());
        assertEquals(OptionalLong.of(0), raft.lag(raft.servers().getFirst()));
        assertEquals(OptionalLong.of(8), raft.lag(raft.servers().get(1)), "41 - 33");
        assertEquals(OptionalLong.empty(), raft.lag(raft.servers().get(2)), "0 is not told yet");
        Raft.Pulse second = raft.pulse(raft.servers().get(1)).orElseThrow();
        assertEquals(Duration.ofNanos(3_133_037_323L), second.lastContact());
        assertTrue(second.healthy());
        assertEquals(3, raft.pulses().known().orElseThrow().size());
    }

    @Test
    void aNodeIsFoundAmongTheMembersByItsClusterAddressAndOneNotListedYetIsMissed() {
        ClusterSnapshot snapshot = played.read();
        Raft raft = snapshot.raft().known().orElseThrow();

        List<String> listed =
                snapshot.nodes().known().orElseThrow().stream()
                        .map(n -> raft.server(n).orElseThrow().id())
                        .toList();

        assertEquals(
                List.of("node-1", "node-2"), listed, "as recorded just after the third joined");
        assertEquals(List.of(raft.servers().getLast()), snapshot.unlisted());
    }

    @Test
    void anotherSpellingOfAddressesIsNoAlarm() {
        Raft raft = played.read().raft().known().orElseThrow();

        assertEquals(
                List.of(), raft.unlisted(List.of(node("a:8201"), node("b:8201"), node("c:8201"))));
    }

    @Test
    void eachOfTheTwoIsARightOfItsOwn() {
        played.server().play("GET", AUTOPILOT, 403, PlayedCluster.DENIED);
        Raft raft = played.read().raft().known().orElseThrow();
        Part.Unreadable<?> autopilot = assertInstanceOf(Part.Unreadable.class, raft.pulses());
        assertEquals(
                "the token lacks read on sys/storage/raft/autopilot/state",
                autopilot.why().brief());
        assertEquals(OptionalLong.empty(), raft.lag(raft.servers().getFirst()));

        played.server().play("GET", CONFIGURATION, 403, PlayedCluster.DENIED);
        Part.Unreadable<?> denied = assertInstanceOf(Part.Unreadable.class, played.read().raft());
        assertEquals(
                "the token lacks read on sys/storage/raft/configuration", denied.why().brief());
    }

    @Test
    void otherStorageHasNoneOfIt() {
        played.play("single-raft-configuration");

        Part.Unreadable<?> none = assertInstanceOf(Part.Unreadable.class, played.read().raft());

        assertInstanceOf(VaultFailure.NotOffered.class, none.why());
    }

    @Test
    void lengthsOfTimeAreReadAsTheyAreWritten() {
        assertEquals(Duration.ZERO, RaftReader.span("0s"));
        assertEquals(Duration.ofMillis(350), RaftReader.span("350ms"));
        assertEquals(Duration.ofNanos(12_500), RaftReader.span("12.5µs"));
        assertEquals(Duration.ofNanos(7), RaftReader.span("7ns"));
        assertEquals(Duration.ofMillis(3_723_500), RaftReader.span("1h2m3.5s"));
        assertNull(RaftReader.span(""));
        assertNull(RaftReader.span("never"));
        assertNull(RaftReader.span("1..2s"));
        assertNull(RaftReader.span("9".repeat(30) + "h"));
    }

    private static Node node(String clusterAddress) {
        NodeAddress address = new NodeAddress("http://" + clusterAddress);
        return Node.listed(clusterAddress, address, NodeRole.STANDBY, "", null, clusterAddress);
    }
}
