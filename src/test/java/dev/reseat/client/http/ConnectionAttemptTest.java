package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlainClients;
import dev.reseat.client.PromptSockets;
import dev.reseat.client.RawServer;
import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.login.ServerProbe;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.ConnectionStep.Stage;
import dev.reseat.vault.signin.SignIn.Greeting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The steps of a connection that failed.
class ConnectionAttemptTest {
    @AutoClose private final MockWebServer server = new MockWebServer();
    private final List<Stage> begun = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() throws IOException {
        PromptSockets.start(server);
    }

    @Test
    void anUnknownHostFailsInTheLookup() {
        assertEquals(
                List.of(
                        "NAME FAILED no such host",
                        "CONNECTION NOT_TRIED ",
                        "TLS NOT_TRIED ",
                        "ANSWER NOT_TRIED ",
                        "PRODUCT NOT_TRIED "),
                steps("https://vault.invalid:8200"));
    }

    @Test
    void anAddressNeedsNoLookupAndAClosedPortFailsInTheConnection() throws IOException {
        assertEquals(
                List.of(
                        "CONNECTION FAILED connection refused",
                        "ANSWER NOT_TRIED ",
                        "PRODUCT NOT_TRIED "),
                steps(RawServer.nobody().value()));
    }

    @Test
    void anotherProgramAnswersButIsNoVault() {
        for (int i = 0; i < 3; i++) {
            server.enqueue(new MockResponse.Builder().code(404).body("Not here").build());
        }

        assertEquals(
                List.of(
                        "NAME PASSED 127.0.0.1",
                        "CONNECTION PASSED ",
                        "ANSWER PASSED status 404",
                        "PRODUCT FAILED Not here"),
                steps("http://vault.example:" + server.getPort(), "127.0.0.1"));
        assertEquals(List.of(Stage.NAME, Stage.CONNECTION, Stage.ANSWER), begun);
    }

    /// A host can have addresses at which no server listens.
    @Test
    void anUntrustedCertificateIsTheReasonEvenIfAnotherAddressRefused() throws Exception {
        server.useHttps(
                TestCertificate.selfSigned("lab", Days.VALID, "vault.example")
                        .context()
                        .getSocketFactory());

        List<String> steps = steps("https://vault.example:" + server.getPort(), "::1", "127.0.0.1");

        assertEquals("CONNECTION PASSED ", steps.get(1));
        assertTrue(
                steps.get(2).startsWith("TLS FAILED the certificate is self-signed"), steps.get(2));
        assertEquals(List.of("ANSWER NOT_TRIED ", "PRODUCT NOT_TRIED "), steps.subList(3, 5));
    }

    @Test
    void aProxyStandsForNameAndConnection() {
        server.enqueue(new MockResponse.Builder().code(403).build());
        String proxy = "127.0.0.1:" + server.getPort();
        EnvironmentProxies proxies =
                new EnvironmentProxies(Map.of("HTTPS_PROXY", proxy), ProxySelector::getDefault);

        List<String> steps =
                steps(new OkHttpClient.Builder().proxySelector(proxies), "https://vault.example");

        assertTrue(steps.getFirst().startsWith("PROXY FAILED "), steps.getFirst());
        assertEquals(
                List.of("TLS NOT_TRIED ", "ANSWER NOT_TRIED ", "PRODUCT NOT_TRIED "),
                steps.subList(1, 4));
    }

    /// @param found the addresses of each host; none for an unknown host
    private List<String> steps(String server, String... found) {
        return steps(
                new OkHttpClient.Builder()
                        .dns(host -> {
                            if (found.length == 0) {
                                throw new UnknownHostException(host);
                            }
                            return Stream.of(found).map(InetAddress::ofLiteral).toList();
                        }),
                server);
    }

    private List<String> steps(OkHttpClient.Builder client, String server) {
        HttpClients clients = PlainClients.distrusting(client.build());
        NodeAddress at = new NodeAddress(server);
        ConnectionAttempt attempt = new ConnectionAttempt(begun::add);
        ReadClient reads =
                new ReadClient(clients.withListener(attempt), new TrustedAddresses(at), null);
        Greeting greeting = new ServerProbe(reads, attempt).greet(at);
        clients.close();
        return assertInstanceOf(Greeting.NotMet.class, greeting).steps().stream()
                .map(step -> step.stage() + " " + step.result() + " " + step.detail())
                .toList();
    }
}
