package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.PlayedCluster;
import dev.reseat.vault.address.Namespace;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The end of a token by this computer's clock, which may differ from the server's.
class TokenReaderTest {
    private static final Instant SERVER_TIME = Instant.parse("2026-12-23T10:00:00Z");
    private static final String END = "\"expire_time\":\"2026-12-23T10:10:00Z\"";

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    private Optional<Duration> left(String fields, int minutesAhead) {
        Instant now = SERVER_TIME.plus(Duration.ofMinutes(minutesAhead));
        played.answer("auth/token/lookup-self", "{\"data\":{" + fields + "}}");
        return played.cluster(Namespace.ROOT, InstantSource.fixed(now))
                .readToken()
                .known()
                .orElseThrow()
                .expiry()
                .map(end -> Duration.between(now, end));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -7, 7, 60})
    void theServerTellsWhatIsLeft(int minutesAhead) {
        assertEquals(Optional.of(Duration.ofMinutes(10)), left(END + ",\"ttl\":600", minutesAhead));
    }

    @Test
    void aTokenInItsLastSecondIsNotTakenForOneThatNeverExpires() {
        assertEquals(Optional.of(Duration.ZERO), left(END + ",\"ttl\":0", -7));
        assertEquals(Optional.empty(), left("\"expire_time\":null,\"ttl\":0", -7));
    }

    @Test
    void withoutTtlTheEndIsComparedWithTheServersTime() {
        PlayedCluster.health(played.server(), false, SERVER_TIME);

        assertEquals(Optional.of(Duration.ofSeconds(599)), left(END, 7));
    }

    @Test
    void withoutAnyTimeOfTheServerTheTokenStillHasAnEnd() {
        PlayedCluster.health(played.server(), false);

        assertEquals(Optional.of(Duration.ofMinutes(10)), left(END, 0));
    }
}
