package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlayedCluster;
import dev.reseat.fakes.HandClock;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Requests for database engines that each reading repeats, and those that it omits.
class DatabaseCacheTest {
    private static final MountPath DB = new MountPath("db/");
    private static final String LIST = "/v1/db/config";
    private static final String MAIN =
            "{\"data\":{\"plugin_name\":\"oracle-db\",\"plugin_version\":\"v0.11.0\"}}";
    private static final String MOUNTS =
            "{\"data\":{\"db/\":{\"type\":\"database\",\"accessor\":\"%s\",\"uuid\":\"u\"}}}";
    private static final Instant BEGUN = Instant.parse("2026-11-24T14:02:11Z");

    @AutoClose private final PlayedCluster played = new PlayedCluster();
    private final HandClock clock = new HandClock(BEGUN);
    private final Cluster cluster = played.cluster(Namespace.ROOT, clock);
    private int asked;

    @BeforeEach
    void playAnEngineWithTwoConnections() {
        played.play("mounts", "db-config-read");
        played.connections("app", "main");
        played.server().play("GET", LIST + "/main", 200, MAIN);
    }

    private Databases read() {
        AtomicReference<ClusterSnapshot> last = new AtomicReference<>();
        cluster.read(last::set);
        return last.get().databases().known().orElseThrow();
    }

    private Databases onTimer() {
        AtomicReference<ClusterSnapshot> last = new AtomicReference<>();
        cluster.readOnTimer(last::set);
        return last.get().databases().known().orElseThrow();
    }

    @Test
    void theTimerReadsNoConnectionHoweverOldOrNewItIs() {
        Databases first = read();
        askedAbout();
        clock.pass(Duration.ofDays(1));
        played.connections("main", "more");
        played.server().play("GET", LIST + "/more", 200, MAIN);

        Databases later = onTimer();

        assertEquals(0, askedAbout());
        assertEquals(
                List.of(first.connections().getLast(), DatabaseConnection.named(DB, "more")),
                later.connections());
        assertEquals(BEGUN, later.oldest(Stream.of(DB)).orElseThrow());
        assertEquals("oracle-db", read().connections().getLast().plugin());
    }

    @Test
    void theTimerDoesNotRetryAConnectionThatFailedAndStillSaysWhy() {
        played.server().play("GET", LIST + "/main", 500, "{\"errors\":[\"no such file\"]}");
        read();
        askedAbout();

        assertEquals("no such file", onTimer().closed().getFirst().why().words());
        assertEquals(0, askedAbout());
    }

    @Test
    void theTimerMakesUpForAReadingThatTheUserAskedForAndDidNotGet() {
        read();
        askedAbout();
        cluster.clearCaches();

        onTimer();
        assertEquals(2, askedAbout());
    }

    /// Lets the timer find a catalog with these versions, and returns true if it takes `main` for unregistered.
    private boolean timerMissesVersion(String... versions) {
        String row = "{\"type\":\"database\",\"name\":\"oracle-db\",\"version\":\"%s\"}";
        played.answer(
                "sys/plugins/catalog",
                "{\"data\":{\"detailed\":%s}}"
                        .formatted(Stream.of(versions).map(row::formatted).toList()));
        clock.pass(Duration.ofSeconds(30));
        AtomicReference<ClusterSnapshot> last = new AtomicReference<>();
        cluster.readOnTimer(last::set);
        return last
                .get()
                .databases()
                .known()
                .orElseThrow()
                .unregistered(last.get().catalog())
                .keySet()
                .stream()
                .anyMatch(c -> c.name().equals("main"));
    }

    @Test
    void aConnectionMayHaveMovedBeforeItsVersionLeftTheCatalog() {
        assertFalse(timerMissesVersion("v0.11.0", "v0.12.0"));
        assertFalse(timerMissesVersion("v0.12.0"));
        assertFalse(timerMissesVersion("v0.12.0"));

        cluster.clearCaches();
        assertTrue(timerMissesVersion("v0.12.0"));
    }

    @Test
    void aMissingVersionStaysKnownUntilItIsRegistered() {
        assertTrue(timerMissesVersion("v0.12.0"));
        assertTrue(timerMissesVersion("v0.12.0"));
        assertTrue(timerMissesVersion("v0.12.0", "v0.13.0"));
        assertFalse(timerMissesVersion("v0.11.0", "v0.12.0", "v0.13.0"));
    }

    /// Number of connections requested since the last call.
    private long askedAbout() {
        List<String> paths =
                played.server().asked().stream().map(r -> r.getUrl().encodedPath()).toList();
        List<String> fresh = paths.subList(asked, paths.size());
        asked = paths.size();
        return fresh.stream().filter(p -> p.startsWith(LIST + "/")).count();
    }

    @Test
    void connectionsThatAreTheSameAreNotAskedAboutAgainAndTheirAgeIsTold() {
        Databases first = read();
        assertEquals(2, askedAbout());
        clock.pass(Duration.ofSeconds(30));
        Databases second = read();
        assertEquals(0, askedAbout());
        assertEquals(first.connections(), second.connections());
        assertEquals(BEGUN, second.oldest(Stream.of(DB)).orElseThrow());
    }

    @Test
    void afterAFewMinutesTheyAre() {
        read();
        askedAbout();
        clock.pass(DatabaseCache.LONGEST.minusSeconds(1));
        read();
        assertEquals(0, askedAbout());
        clock.pass(Duration.ofSeconds(1));
        read();
        assertEquals(2, askedAbout());
    }

    @Test
    void aClockThatWasSetBackKeepsNothingForEver() {
        read();
        askedAbout();
        clock.pass(Duration.ofDays(-1));
        read();
        assertEquals(2, askedAbout());
    }

    @Test
    void aConnectionThatComesLetsTheEngineBeReadAnew() {
        read();
        askedAbout();
        played.connections("app", "main", "more");
        played.server().play("GET", LIST + "/more", 200, MAIN);
        assertEquals(3, read().connections().size());
        assertEquals(3, askedAbout());
    }

    @Test
    void anEngineThatIsAnotherMountIsReadAnew() {
        played.answer("sys/mounts", MOUNTS.formatted("database_1"));
        read();
        askedAbout();
        read();
        assertEquals(0, askedAbout());
        // The same engine at the same path, but with another accessor.
        played.answer("sys/mounts", MOUNTS.formatted("database_2"));
        read();
        assertEquals(2, askedAbout());
    }

    @Test
    void whoeverWantsItAllAnewGetsIt() {
        read();
        askedAbout();
        played.server().play("GET", LIST + "/main", 200, MAIN.replace("v0.11.0", "v0.12.0"));
        assertEquals("v0.11.0", read().connections().getLast().version());
        cluster.clearCaches();
        assertEquals("v0.12.0", read().connections().getLast().version());
    }

    @Test
    void whatIsReadWhileItIsForgottenIsNotCached() {
        cluster.read(_ -> cluster.clearCaches());
        askedAbout();
        read();
        assertEquals(2, askedAbout());
    }

    @Test
    void aDenialIsNotAskedForAgainAndAgainButAConnectionThatWasCutIs() {
        played.server().play("GET", LIST, 403, PlayedCluster.DENIED);
        read();
        long before = lists();
        assertEquals("the token lacks list on db/config", read().closed().getFirst().why().brief());
        assertEquals(before, lists());
        cluster.clearCaches();
        played.server().play("GET", LIST, 500, "{\"errors\":[\"internal error\"]}");
        assertEquals(1, read().closed().size());
        played.connections("app", "main");
        assertEquals(List.of(), read().closed());
    }

    private long lists() {
        return played.server().asked().stream()
                .filter(r -> r.getUrl().encodedPath().equals(LIST))
                .count();
    }
}
