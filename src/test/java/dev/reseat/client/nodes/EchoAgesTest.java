package dev.reseat.client.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.PlayedCluster;
import dev.reseat.client.Replay;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Two standbys whose echoes are 10 and 30 minutes old by the active node's clock. All other clocks differ from it by hours.
class EchoAgesTest {
    private static final Instant AT_ACTIVE = Instant.parse("2026-12-23T10:00:00Z");
    private static final Instant AT_STANDBYS = AT_ACTIVE.plus(Duration.ofHours(2));
    private static final Instant NEWER_ECHO = AT_ACTIVE.minusSeconds(630);
    private static final Instant OLDER_ECHO = AT_ACTIVE.minusSeconds(1830);

    @AutoClose private final PlayedCluster played = new PlayedCluster();
    @AutoClose private final Replay two = new Replay();
    @AutoClose private final Replay three = new Replay();

    @AutoClose
    private final Cluster cluster =
            played.cluster(
                    Namespace.ROOT, InstantSource.fixed(AT_ACTIVE.plus(Duration.ofHours(5))));

    EchoAgesTest() {
        played.answer(
                "sys/ha-status",
                PlayedCluster.nodes(
                        PlayedCluster.node("node-1", played.server().address(), true),
                        standby("node-2", two, NEWER_ECHO),
                        standby("node-3", three, OLDER_ECHO)));
        PlayedCluster.health(played.server(), false, AT_ACTIVE);
        PlayedCluster.health(two, true, AT_STANDBYS);
        PlayedCluster.health(three, true, AT_STANDBYS);
    }

    private static String standby(String name, Replay node, Instant echo) {
        return "{\"hostname\":\"%s\",\"api_address\":\"%s\",\"last_echo\":\"%s\"}"
                .formatted(name, node.address(), echo);
    }

    private Stream<ServerTime> echoes() {
        return cluster.readNodes().known().orElseThrow().stream()
                .map(Node::lastEcho)
                .flatMap(Stream::ofNullable);
    }

    private List<Long> minutes() {
        return echoes().map(echo -> echo.age().toMinutes()).toList();
    }

    @Test
    void theActiveNodesClockTellsTheirAge() {
        assertEquals(List.of(10L, 30L), minutes());
    }

    @Test
    void theStampsStayAsTheServerWroteThem() {
        assertEquals(List.of(NEWER_ECHO, OLDER_ECHO), echoes().map(ServerTime::stamp).toList());
    }

    /// The monotonic clock may stand still while the computer sleeps.
    @Test
    void eachReadingTakesTheTimeAnew() {
        minutes();
        PlayedCluster.health(played.server(), false, AT_ACTIVE.plus(Duration.ofHours(1)));

        assertEquals(List.of(70L, 90L), minutes());
    }

    @Test
    void withoutThatClockTheyAreAsOldAsTheListProves() {
        minutes();
        PlayedCluster.health(played.server(), false);

        assertEquals(List.of(0L, 20L), minutes());
    }

    @Test
    void aClockThatWasSetBackMakesNoneYoungerThanTheListProves() {
        PlayedCluster.health(played.server(), false, AT_ACTIVE.minus(Duration.ofHours(1)));

        assertEquals(List.of(0L, 20L), minutes());
    }

    @Test
    void theClockOfANodeThatHasTakenOverSinceDoesNotCount() {
        PlayedCluster.health(played.server(), true, AT_STANDBYS);
        PlayedCluster.health(two, false, AT_STANDBYS);

        assertEquals(List.of(0L, 20L), minutes());
    }
}
