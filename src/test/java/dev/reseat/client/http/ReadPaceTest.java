package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlainClients;
import dev.reseat.client.Replay;
import dev.reseat.client.read.NodeMountReader;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.wave.Lanes;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Readings wait out a rate limit. Changes and sign-ins are sent once.
class ReadPaceTest {
    private static final String LIMIT =
            "{\"errors\":[\"request path: rate limit quota exceeded\"]}";
    private static final String LEASES = "{\"errors\":[\"lease count quota exceeded\"]}";
    private static final String GOOD = "{\"data\":{},\"help\":\"\"}";

    private final List<Long> pauses = new CopyOnWriteArrayList<>();
    private final ReadPace pace =
            new ReadPace(
                    new ReadPace.Time() {
                        @Override
                        public Duration elapsed() {
                            return Duration.ofSeconds(pauses.stream().mapToLong(s -> s).sum());
                        }

                        @Override
                        public void pause(Duration time) {
                            pauses.add(time.toSeconds());
                        }
                    });

    @AutoClose private final Replay server = new Replay();
    @AutoClose private final HttpClients clients = PlainClients.paced(pace);
    private final NodeAddress at = server.address();
    private final ReadClient client =
            new ReadClient(clients, new TrustedAddresses(at), new Token("s.test"));

    /// @param seconds empty for a server that doesn't tell
    private void refuse(String method, String path, int times, String body, String seconds) {
        AtomicInteger asked = new AtomicInteger();
        server.play(
                method,
                "/v1/" + path,
                () -> {
                    if (asked.incrementAndGet() > times) {
                        return new MockResponse.Builder().body(GOOD).build();
                    }
                    MockResponse.Builder refusal = new MockResponse.Builder().code(429).body(body);
                    return (seconds.isEmpty() ? refusal : refusal.addHeader("Retry-After", seconds))
                            .build();
                });
    }

    private ReadRequest get(String path) throws RequestFailedException {
        return ReadRequest.get(at, path);
    }

    private Probe probe() {
        return new NodeMountReader(client, Namespace.ROOT).probe(at, new MountPath("docs/"));
    }

    @Test
    void aReadingWaitsAsLongAsItIsTold() throws Exception {
        refuse("GET", "sys/auth", 2, LIMIT, "2");

        assertTrue(client.ask(get("sys/auth")).ok());
        assertEquals(List.of(2L, 2L), pauses);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "Wed, 21 Oct 2026 07:28:00 GMT"})
    void withoutAUsableTimeItWaitsASecond(String seconds) throws Exception {
        refuse("GET", "sys/auth", 1, "<html>Too Many Requests</html>", seconds);

        assertTrue(client.ask(get("sys/auth")).ok());
        assertEquals(List.of(1L), pauses);
    }

    @Test
    void listsProbesAndCapabilitiesWaitToo() throws Exception {
        refuse("GET", "sys/mounts", 1, LIMIT, "");
        refuse("GET", "docs/", 1, LIMIT, "");
        refuse("POST", "sys/capabilities-self", 1, LIMIT, "");

        assertEquals(
                GOOD.length(), client.stream(get("sys/mounts"), InputStream::readAllBytes).length);
        assertEquals(new Probe.Serves(), probe());
        assertTrue(client.ask(get("sys/capabilities-self").body("{}")).ok());
    }

    @Test
    void noChangeAndNoSignInIsRepeated() throws Exception {
        refuse("POST", "auth/token/revoke-self", 1, LIMIT, "");
        refuse("GET", "auth/oidc/oidc/callback", 1, LIMIT, "");
        ReadClient login = new ReadClient(clients.forLogin(), new TrustedAddresses(at), null);

        assertEquals(429, client.ask(get("auth/token/revoke-self").body("{}")).status());
        assertEquals(429, login.askOnce(get("auth/oidc/oidc/callback")).status());
        assertEquals(2, server.asked().size());
    }

    @Test
    void aLimitWithoutAnEndIsWaitedForOnceAndNotByEachReading() throws Exception {
        refuse("GET", "docs/", Integer.MAX_VALUE, LIMIT, "");

        assertEquals(Probe.LIMITED, probe());
        assertEquals(Probe.LIMITED, probe());
        assertEquals(ReadPace.PATIENCE.toSeconds(), pauses.size());

        pauses.add(ReadPace.PATIENCE.toSeconds());
        refuse("GET", "docs/", 1, LIMIT, "");
        assertEquals(new Probe.Serves(), probe());
    }

    @Test
    void aTimeBeyondThePatienceIsNotWaitedFor() {
        refuse("GET", "docs/", 1, LIMIT, "3600");

        assertEquals(Probe.LIMITED, probe());
        assertEquals(List.of(), pauses);
    }

    @Test
    void aFullLeaseQuotaIsQuotedAtOnce() {
        refuse("GET", "docs/", 1, LEASES, "");

        assertEquals(
                new Probe.CannotTell("the server answered “lease count quota exceeded”", false),
                probe());
        assertEquals(List.of(), pauses);
    }

    @Test
    void theHealthOfAStandbyIsNoRateLimit() throws Exception {
        refuse(
                "GET",
                "sys/health",
                1,
                "{\"initialized\":true,\"sealed\":false,\"standby\":true}",
                "");

        assertTrue(client.health(at).path("standby").asBoolean());
        assertEquals(List.of(), pauses);
    }

    @Test
    void aNodeGetsFewerReadingsAtOnceUntilTheyPassAgain() throws Exception {
        refuse("GET", "sys/auth", 2, LIMIT, "");

        assertTrue(client.ask(get("sys/auth")).ok());
        assertEquals(Lanes.PER_NODE / 4, pace.lanes(at));

        for (int i = 0; i < 130; i++) {
            assertTrue(client.ask(get("sys/auth")).ok());
        }
        assertEquals(Lanes.PER_NODE, pace.lanes(at));
    }

    @Test
    void afterALongWaitAnotherClusterAtALocalAddressGetsNoToken() throws Exception {
        String health = "{\"initialized\":true,\"sealed\":false,\"cluster_id\":\"%s\"}";
        server.play("GET", "/v1/sys/health", 200, health.formatted("ours"));
        var _ = client.health(at);
        server.play("GET", "/v1/sys/health", 200, health.formatted("theirs"));
        refuse("GET", "sys/auth", 1, LIMIT, "30");

        RequestFailedException withheld =
                assertThrows(RequestFailedException.class, () -> client.ask(get("sys/auth")));

        assertInstanceOf(VaultFailure.OtherCluster.class, withheld.why());
        assertEquals(1, server.count("/v1/sys/auth"));
    }
}
