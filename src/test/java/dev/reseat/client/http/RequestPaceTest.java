package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlainClients;
import dev.reseat.client.Replay;
import dev.reseat.client.read.NodeMountReader;
import dev.reseat.client.read.TestReadSender;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicInteger;
import mockwebserver3.MockResponse;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Readings wait out a limit. Changes, sign-ins and what could hide a failure are sent once.
class RequestPaceTest {
    private static final String LIMIT =
            "{\"errors\":[\"request path \\\"docs/\\\": rate limit quota exceeded\"]}";
    private static final String LEASES = "{\"errors\":[\"lease count quota exceeded\"]}";
    private static final String PAGE = "<html>Service Temporarily Unavailable</html>";
    private static final String GOOD = "{\"data\":{},\"help\":\"\"}";
    private static final Probe LIMITED = new Probe.CannotTell(VaultFailure.RATE_LIMITED, true);
    private static final int ALWAYS = Integer.MAX_VALUE;

    private final PassingTime time = new PassingTime();
    private final RequestPace pace = new RequestPace(time);

    @AutoClose private final Replay server = new Replay();
    @AutoClose private final HttpClients clients = PlainClients.paced(pace);
    private final NodeAddress at = server.address();
    private final ReadClient client =
            new ReadClient(clients, new TrustedAddresses(at), new Token("s.test"));

    /// @param seconds empty for a server that doesn't tell
    private void refuse(String method, String path, int times, String body, String seconds) {
        MockResponse.Builder refusal = new MockResponse.Builder().code(429).body(body);
        answer(
                method,
                path,
                times,
                seconds.isEmpty() ? refusal : refusal.addHeader("Retry-After", seconds));
    }

    private void unavailable(String path, int times) {
        answer("GET", path, times, new MockResponse.Builder().code(503).body(PAGE));
    }

    private void answer(String method, String path, int times, MockResponse.Builder first) {
        AtomicInteger asked = new AtomicInteger();
        server.play(
                method,
                "/v1/" + path,
                () ->
                        (asked.incrementAndGet() > times
                                        ? new MockResponse.Builder().body(GOOD)
                                        : first)
                                .build());
    }

    private void succeed() throws RequestFailedException {
        server.play("GET", "/v1/sys/mounts", 200, GOOD);
        assertTrue(client.ask(get("sys/mounts")).ok());
    }

    private ReadRequest get(String path) throws RequestFailedException {
        return ReadRequest.get(at, path);
    }

    private Probe probe() {
        return probe(client);
    }

    private Probe probe(ReadClient through) {
        return new NodeMountReader(through, Namespace.ROOT).probe(at, new MountPath("docs/"));
    }

    private TestResult testRead() {
        return new TestReadSender(client, Namespace.ROOT).read(at, new TestRead("docs/info"));
    }

    private long seconds() {
        return time.elapsed().toSeconds();
    }

    @Test
    void aReadingWaitsAsLongAsItIsTold() throws Exception {
        refuse("GET", "sys/auth", 2, LIMIT, "2");

        assertTrue(client.ask(get("sys/auth")).ok());
        assertEquals(4, seconds());
        assertTrue(pace.longWaits() > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "Wed, 21 Oct 2026 07:28:00 GMT"})
    void withoutAUsableTimeItWaitsASecond(String seconds) throws Exception {
        refuse("GET", "sys/auth", 1, "<html>Too Many Requests</html>", seconds);

        assertTrue(client.ask(get("sys/auth")).ok());
        assertEquals(1, seconds());
        assertEquals(0, pace.longWaits());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"message\":\"too many\",\"request_id\":\"k\"}",
                "{\"lease_id\":\"\"}",
                ""
            })
    void any429ThatIsNotTheServersIsALimit(String body) {
        refuse("GET", "docs/", 1, body, "");

        assertEquals(new Probe.Serves(), probe());
        assertEquals(1, seconds());
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404, 429, 500, 503})
    void aPluginsOwnStatusFailsATestReadAndIsNoLimit(int status) throws Exception {
        String envelope = "{\"request_id\":\"r\",\"lease_id\":\"\",\"data\":{\"key\":\"hunter2\"}}";
        succeed();
        server.play("GET", "/v1/docs/info", status, envelope);
        server.play("GET", "/v1/docs/", status, envelope);

        assertEquals(
                new TestResult.Fails(status, "the plugin answered with status " + status),
                testRead());
        assertEquals(new Probe.CannotTell("status " + status), probe());
        assertEquals(0, seconds());
    }

    @ParameterizedTest
    @ValueSource(strings = {PAGE, "{\"message\":\"no upstream\",\"request_id\":\"k\"}", ""})
    void aGateways502LeavesATestReadUnclear(String body) {
        server.play("GET", "/v1/docs/info", 502, body);

        assertInstanceOf(TestResult.Unclear.class, testRead());
    }

    @Test
    void theHealthOfASealedNodeIsNoLimit() throws Exception {
        succeed();
        server.play("GET", "/v1/sys/health", 503, "{\"initialized\":true,\"sealed\":true}");

        assertTrue(client.health(at).path("sealed").asBoolean());
        assertEquals(0, seconds());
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
    void theQuotaOfOneMountIsWaitedForOnceAndBlocksNothingElse() throws Exception {
        refuse("GET", "docs/", ALWAYS, LIMIT, "");

        for (int i = 0; i < 3; i++) {
            assertEquals(LIMITED, probe());
            succeed();
        }

        assertTrue(seconds() < NodePace.PATIENCE.toSeconds() + 10, time.elapsed()::toString);
        assertTrue(pace.blocked().isEmpty());
    }

    @Test
    void aTimeBeyondThePatienceIsNotWaitedFor() {
        refuse("GET", "docs/", 1, LIMIT, "3600");

        assertEquals(LIMITED, probe());
        assertEquals(0, seconds());
    }

    @Test
    void aFullLeaseQuotaIsQuotedAtOnce() {
        refuse("GET", "docs/", 1, LEASES, "");

        assertEquals(
                new Probe.CannotTell("the server answered “lease count quota exceeded”", false),
                probe());
        assertEquals(0, seconds());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"errors\":[\"the database says slow down\"]}",
                "{\"errors\":[\"1 error occurred:\\n\\t* request path \\\"x\\\": rate limit quota exceeded\\n\\n\"]}"
            })
    void aPluginsOwn429IsAnAnswer(String body) {
        refuse("GET", "docs/info", 1, body, "");
        refuse("GET", "docs/", 1, body, "");

        try (var _ = pace.beginRun()) {
            assertEquals(429, assertInstanceOf(TestResult.Fails.class, testRead()).status());
            assertFalse(assertInstanceOf(Probe.CannotTell.class, probe()).limited());
            assertInstanceOf(Probe.CannotTell.class, probe());
        }

        assertEquals(2, server.asked().size());
        assertEquals(0, seconds());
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
        assertEquals(0, seconds());
    }

    @Test
    void aGateways503IsARefusalIfOtherReadingsSucceed() throws Exception {
        succeed();
        unavailable("sys/auth", 1);
        unavailable("docs/", 1);

        assertTrue(client.ask(get("sys/auth")).ok());
        assertEquals(new Probe.Serves(), probe(client.repeatingProbes()));
    }

    private Probe probeBuiltin() {
        return new NodeMountReader(client, Namespace.ROOT).probeBuiltin(at, new MountPath("docs/"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLimitOfOneBuiltinIsNotWaitedForAndSlowsNothing(boolean quota) throws Exception {
        succeed();
        if (quota) {
            refuse("GET", "docs/reseat-probe", ALWAYS, LIMIT, "30");
        } else {
            unavailable("docs/reseat-probe", ALWAYS);
        }

        assertInstanceOf(Probe.CannotTell.class, probeBuiltin());
        for (int i = 0; i < 20; i++) {
            succeed();
        }
        pace.beforeChange(at);

        assertTrue(time.elapsed().isZero(), time.elapsed()::toString);
    }

    @Test
    void aLimitOfTheWholeNodeHidesNoDeadBuiltin() {
        MockResponse refusal = new MockResponse.Builder().code(429).body(LIMIT).build();
        MockResponse dead =
                new MockResponse.Builder()
                        .code(404)
                        .body("{\"errors\":[\"docs/reseat-probe: backend is nil\"]}")
                        .build();
        server.play("GET", "/v1/docs/reseat-probe", () -> seconds() < 2 ? refusal : dead);
        refuse("GET", "sys/mounts/docs", 1, LIMIT, "2");

        assertEquals(new Probe.Down(404, "docs/: backend is nil"), probeBuiltin());
    }

    @Test
    void aBuiltinsProbeThatGetsNoAnswerDoesNotCallItDown() {
        server.play(
                "GET",
                "/v1/docs/reseat-probe",
                () ->
                        new MockResponse.Builder()
                                .onResponseStart(SocketEffect.Stall.INSTANCE)
                                .build());

        assertInstanceOf(Probe.CannotTell.class, probeBuiltin());
    }

    @Test
    void aGatewayThatIsDownFailsAtOnce() throws Exception {
        unavailable("sys/auth", ALWAYS);

        assertEquals(503, client.ask(get("sys/auth")).status());
        assertEquals(1, server.asked().size());
        assertEquals(0, seconds());
    }

    @Test
    void aGatewayThatGoesDownDelaysOnlyTheFirstReading() throws Exception {
        succeed();
        unavailable("sys/auth", ALWAYS);

        for (int i = 0; i < 10; i++) {
            assertEquals(503, client.ask(get("sys/auth")).status());
        }

        assertEquals(2, seconds());
    }

    @Test
    void aSealedServerIsNoLimit() throws Exception {
        succeed();
        server.play("GET", "/v1/sys/auth", 503, "{\"errors\":[\"Vault is sealed\"]}");

        assertEquals(503, client.ask(get("sys/auth")).status());
        assertEquals(0, seconds());
    }

    @Test
    void evidenceThatAGatewayRefusesStaysUnknownUntilTheNextStep() throws Exception {
        unavailable("docs/", 1);
        unavailable("docs/info", 1);

        try (var _ = pace.beginRun()) {
            for (int i = 0; i < 2; i++) {
                succeed();
                assertTrue(
                        assertInstanceOf(Probe.CannotTell.class, probe()).why().contains("limit"));
                succeed();
                assertTrue(
                        assertInstanceOf(TestResult.Unclear.class, testRead())
                                .why()
                                .contains("limit"));
            }
            assertEquals(1, server.count("/v1/docs/info"));

            pace.beginStep();
            assertEquals(new Probe.Serves(), probe());
        }
    }

    @Test
    void theCheckRightAfterARunDoesNotRepeatItsRefusedProbe() throws Exception {
        unavailable("docs/", 1);
        try (var _ = pace.beginRun()) {
            succeed();
            assertInstanceOf(Probe.CannotTell.class, probe());
        }

        assertInstanceOf(Probe.CannotTell.class, probe());
        time.pause(NodePace.QUIET);
        assertEquals(new Probe.Serves(), probe());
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
