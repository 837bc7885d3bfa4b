package dev.reseat.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.reseat.client.PlainClients;
import dev.reseat.client.PromptSockets;
import dev.reseat.client.RawServer;
import dev.reseat.client.Reloads;
import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.SendState;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.client.tls.ClientIdentity;
import dev.reseat.client.tls.Handshakes;
import dev.reseat.client.tls.Trust;
import dev.reseat.fakes.Example;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadSenderTest {
    @AutoClose private final MockWebServer server = new MockWebServer();
    private NodeAddress address = new NodeAddress("");

    @BeforeEach
    void start() throws IOException {
        PromptSockets.start(server);
        address = new NodeAddress("http://127.0.0.1:" + server.getPort());
    }

    @ParameterizedTest
    @CsvSource({
        "301, Refused",
        "302, Lost",
        "303, Lost",
        "307, Refused",
        "308, Lost",
        "401, Lost",
        "407, Lost",
        "408, Lost",
        "421, Lost",
        "429, Lost",
        "500, Lost",
        "502, Lost",
        "503, Lost",
        "504, Lost"
    })
    void arrivesOnceWhateverTheStatus(int status, String meaning) throws IOException {
        try (MockWebServer elsewhere = new MockWebServer()) {
            elsewhere.start(InetAddress.getLoopbackAddress(), 0);
            elsewhere.enqueue(done());
            server.enqueue(
                    new MockResponse.Builder()
                            .code(status)
                            .addHeader(
                                    "Location", "http://127.0.0.1:" + elsewhere.getPort() + "/v1/x")
                            .addHeader("Retry-After", "0")
                            .addHeader("WWW-Authenticate", "Basic realm=\"x\"")
                            .addHeader("Proxy-Authenticate", "Basic realm=\"x\"")
                            .build());
            server.enqueue(done());

            Answer answer = Reloads.line(address).send(address, Reloads.mounts(), () -> false);

            assertEquals(meaning, answer.getClass().getSimpleName(), answer.toString());
            assertEquals(1, server.getRequestCount());
            assertEquals(0, elsewhere.getRequestCount());
        }
    }

    @Test
    void arrivesExactlyAsWritten() throws InterruptedException {
        server.enqueue(done());
        PlannedRequest wire =
                new PlannedRequest(
                        "POST",
                        "/v1/sys/plugins/reload/backend",
                        List.of(
                                new PlannedRequest.Header("X-Vault-Request", "true"),
                                new PlannedRequest.Header("X-Vault-Namespace", "teäm/ä"),
                                new PlannedRequest.Header("Content-Type", "application/json")),
                        "{\"plugin\":  \"künstlich\",\n\"scope\":\"global\"}\n");

        Reloads.line(address).send(address, wire, () -> false);

        var arrived = server.takeRequest();
        assertEquals(wire.method() + " " + wire.path() + " HTTP/1.1", arrived.getRequestLine());
        assertEquals(wire.body(), Objects.requireNonNull(arrived.getBody()).utf8());
        List<PlannedRequest.Header> onPurpose = wire.headers();
        for (PlannedRequest.Header h : onPurpose) {
            assertEquals(List.of(h.value()), arrived.getHeaders().values(h.name()));
        }
        assertEquals(List.of("s.test"), arrived.getHeaders().values("X-Vault-Token"));
        assertEquals(
                List.of(
                        "Accept-Encoding",
                        "Connection",
                        "Content-Length",
                        "Content-Type",
                        "Host",
                        "User-Agent",
                        "X-Vault-Namespace",
                        "X-Vault-Request",
                        "X-Vault-Token"),
                arrived.getHeaders().names().stream().sorted().toList());
    }

    @Test
    void tellsWhatASuccessSays() {
        server.enqueue(
                new MockResponse.Builder()
                        .code(202)
                        .body(
                                "{\"request_id\":\"r-2\",\"lease_id\":\"\",\"data\":{\"reload_id\":\"l-2\"},\"warnings\":[\"w\"]}")
                        .build());

        Answer answer = Reloads.line(address).send(address, Reloads.mounts(), () -> false);

        assertEquals(new Answer.Done(202, "r-2", "l-2", List.of("w")), answer);
    }

    @Test
    void usesAConnectionOfItsOwnEachTime() throws InterruptedException {
        server.enqueue(done());
        server.enqueue(done());
        ReloadSender line = Reloads.line(address);

        line.send(address, Reloads.mounts(), () -> false);
        line.send(address, Reloads.mounts(), () -> false);

        assertEquals(0, server.takeRequest().getConnectionIndex());
        assertEquals(1, server.takeRequest().getConnectionIndex());
    }

    @Test
    void speaksHttp11OverTlsToo(@TempDir Path folder) throws Exception {
        TestCertificate tls = TestCertificate.selfSigned("lab", Days.VALID, "127.0.0.1");
        server.useHttps(tls.context().getSocketFactory());
        server.enqueue(done());
        NodeAddress https = new NodeAddress(address.value().replace("http:", "https:"));
        HttpClients clients =
                HttpClients.of(
                        Trust.in(
                                Trust.chosen(tls.pem(folder.resolve("ca.pem"))),
                                Example.SYSTEM_TLS,
                                new ClientIdentity(null, List.of(), new Handshakes()),
                                new Handshakes(),
                                new OkHttpClient()),
                        PlainClients.network());

        Answer answer = Reloads.line(https, clients).send(https, Reloads.mounts(), () -> false);

        assertInstanceOf(Answer.Done.class, answer);
        assertTrue(server.takeRequest().getRequestLine().endsWith(" HTTP/1.1"));
    }

    /// A request whose single send is claimed is never sent, whatever OkHttp does.
    @Test
    void aRequestWhoseOneSendIsTakenDoesNotLeave() {
        server.enqueue(done());
        SendState sent = new SendState(new TokenRedactor(null));
        sent.begin();
        Request again =
                new Request.Builder().url(address.value()).tag(SendState.class, sent).build();

        assertThrows(
                IOException.class, () -> PlainClients.make().reload().newCall(again).execute());
        assertEquals(0, server.getRequestCount());
    }

    /// A connection can be established at the moment of its time limit.
    @Test
    void whatIsSaidIsWhatTheServerSawHoweverShortTheTimeToStand() {
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        return done();
                    }
                });
        int done = 0;
        for (int i = 0; i < 200; i++) {
            ReloadSender.Limits limits =
                    new ReloadSender.Limits(Duration.ofNanos(i * 15_000L), Duration.ofMinutes(10));
            switch (Reloads.line(address, limits).send(address, Reloads.mounts(), () -> false)) {
                case Answer.Done _ -> done++;
                case Answer.Refused r ->
                        assertEquals("no connection was made, so nothing was sent", r.proof());
                case Answer other -> fail("said " + other);
            }
        }
        assertEquals(done, server.getRequestCount());
    }

    @Test
    void isRefusedWhereNobodyListens() throws IOException {
        NodeAddress nobody = RawServer.nobody();

        Answer answer = Reloads.line(nobody).send(nobody, Reloads.mounts(), () -> false);

        assertEquals(
                new Answer.Refused(
                        0, "connection refused", "no connection was made, so nothing was sent"),
                answer);
    }

    @Test
    void aHeaderCannotBringAnotherOne() {
        PlannedRequest wire =
                new PlannedRequest(
                        "POST",
                        "/v1/x",
                        List.of(
                                new PlannedRequest.Header(
                                        "X-Vault-Namespace", "a\r\nX-Vault-Wrap-TTL: 60")),
                        "{}");

        Answer answer = Reloads.line(address).send(address, wire, () -> false);

        assertEquals(0, assertInstanceOf(Answer.Refused.class, answer).status());
        assertEquals(0, server.getRequestCount());
    }

    @Test
    void goesNowhereThatNobodyNamed() {
        NodeAddress other = new NodeAddress("http://127.0.0.2:" + server.getPort());

        Answer answer = Reloads.line(address).send(other, Reloads.mounts(), () -> false);

        assertEquals(0, assertInstanceOf(Answer.Refused.class, answer).status());
        assertEquals(0, server.getRequestCount());
    }

    private static MockResponse done() {
        return new MockResponse.Builder().body(Reloads.DONE).build();
    }
}
