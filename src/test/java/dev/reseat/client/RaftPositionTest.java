package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.RaftPosition;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RaftPositionTest {
    @AutoClose private final PlayedCluster played = new PlayedCluster();

    private Optional<RaftPosition> read(int status, String body) {
        Cluster cluster = played.cluster(Namespace.ROOT);
        played.server().play("GET", "/v1/sys/leader", status, body);
        return cluster.readRaftPosition(cluster.entry()).known();
    }

    @Test
    void isTheAppliedIndexAndNotTheCommittedOne() {
        assertEquals(
                Optional.of(new RaftPosition(37, true)),
                read(
                        200,
                        "{\"is_self\":true,\"raft_committed_index\":38,\"raft_applied_index\":37}"));
    }

    @Test
    void anotherStorageAndAProxyThatHidesThePathTellNoIndex() {
        assertEquals(Optional.of(Example.NO_RAFT), read(200, "{\"ha_enabled\":true}"));
        assertEquals(Optional.of(Example.NO_RAFT), read(403, "<html>Forbidden</html>"));
    }

    @Test
    void aPassingFailureIsNoAnswer() {
        assertEquals(Optional.empty(), read(429, "{\"errors\":[\"rate limit quota exceeded\"]}"));
        assertEquals(Optional.empty(), read(502, "<html>Bad Gateway</html>"));
    }
}
