package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpSignIn;
import dev.reseat.client.PlainClients;
import dev.reseat.client.RawServer;
import dev.reseat.client.Reloads;
import dev.reseat.client.tls.Authorities;
import dev.reseat.client.tls.Handshakes;
import dev.reseat.client.tls.SystemAuthorities;
import dev.reseat.fakes.Example;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ProxyAddress;
import dev.reseat.vault.signin.SignIn.Greeting;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Connections through a proxy from the environment.
class ProxiedConnectionsTest {
    @AutoClose private final MockWebServer proxy = new MockWebServer();

    @TempDir Path folder = Path.of("");

    @BeforeEach
    void start() throws IOException {
        proxy.start(InetAddress.getLoopbackAddress(), 0);
    }

    @Test
    void theServerIsAskedThroughIt() throws Exception {
        answer(
                "{\"initialized\":true,\"sealed\":false,\"version\":\"2.7.2\",\"commit_date\":\"x\"}");
        // Health and leader are asked together, so either may get either answer.
        String both =
                "{\"initialized\":true,\"sealed\":false,\"standby\":false,\"ha_enabled\":false}";
        answer(both);
        answer(both);

        assertInstanceOf(
                Greeting.Met.class, greet("http://vault.example:8200", "HTTP_PROXY", at("")));

        assertEquals(
                "GET http://vault.example:8200/v1/sys/seal-status HTTP/1.1",
                proxy.takeRequest().getRequestLine());
    }

    @Test
    void oneThatDoesNotAnswerIsNamed() throws IOException {
        String nobody = RawServer.nobody().value().replace("http://", "");

        VaultFailure why = notMet(greet("http://vault.example:8200", "HTTP_PROXY", nobody));

        assertInstanceOf(VaultFailure.Unreachable.class, why);
        assertEquals("connection refused (through the proxy " + nobody + ")", why.words());
    }

    @Test
    void itsPasswordGoesAlongWhereItOpensAConnectionAndTheTokenDoesNot() throws Exception {
        proxy.enqueue(new MockResponse.Builder().code(403).build());

        notMet(greet("https://vault.example:8200", "HTTPS_PROXY", at("me:s%40fe@")));

        RecordedRequest opening = proxy.takeRequest();
        assertEquals("CONNECT vault.example:8200 HTTP/1.1", opening.getRequestLine());
        assertEquals("Basic bWU6c0BmZQ==", opening.getHeaders().get("Proxy-Authorization"));
        assertNull(opening.getHeaders().get("X-Vault-Token"));
    }

    @Test
    void theOneOfAConnectionComesBeforeTheEnvironments() throws Exception {
        answer("{}");
        notMet(greet("http://vault.example:1", "HTTP_PROXY", "unused:1", at("")));
        assertEquals(
                "GET http://vault.example:1/v1/sys/seal-status HTTP/1.1",
                proxy.takeRequest().getRequestLine());

        notMet(greet("http://vault.invalid:8200", "HTTP_PROXY", at(""), "none"));
        assertEquals(1, proxy.getRequestCount());
    }

    /// Container networks have such names, and OkHttp asks no selector about them.
    @Test
    void aNameWithAnUnderscoreIsReachedThroughTheOneOfAConnection() throws Exception {
        answer("{}");
        notMet(greet("http://vault_1.invalid:8200", "NO_PROXY", "", at("")));
        assertEquals(
                "GET http://vault_1.invalid:8200/v1/sys/seal-status HTTP/1.1",
                proxy.takeRequest().getRequestLine());
    }

    /// Reseat doesn't ask before it sends secrets to this computer unencrypted.
    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.0.1", "0.0.0.0", "[::1]", "[::]"})
    void nothingForThisComputerGoesToOne(String here) {
        NodeAddress server = new NodeAddress("http://" + here + ":1");
        assertFalse(server.unencrypted());

        VaultFailure entered = notMet(greet(server.value(), "NO_PROXY", "", at("")));
        VaultFailure named = notMet(greet(server.value(), "VAULT_PROXY_ADDR", at("")));

        assertEquals(0, proxy.getRequestCount());
        assertFalse(entered.words().contains("proxy"), entered::words);
        assertFalse(named.words().contains("proxy"), named::words);
    }

    @Test
    void aSocksProxyResolvesTheHost() throws IOException {
        List<String> wanted = new CopyOnWriteArrayList<>();
        try (RawServer socks =
                new RawServer(s -> {
                    wanted.add(host(s));
                    s.close();
                })) {
            String at = socks.address().value().replace("http:", "socks5:");
            VaultFailure why = notMet(greet("http://vault.invalid:8200", "NO_PROXY", "", at));
            assertTrue(why.words().contains("through the proxy 127.0.0.1:"), why.words());
        }
        assertTrue(wanted.contains("vault.invalid"), wanted.toString());
    }

    /// Without keep-alive probes, a router between would drop the silent connection.
    @Test
    void aReloadThroughASocksProxyIsKeptAlive() throws Exception {
        BlockingQueue<Boolean> kept = new LinkedBlockingQueue<>();
        try (RawServer socks =
                new RawServer(s -> {
                    host(s);
                    s.getInputStream().readNBytes(2);
                    s.getOutputStream().write(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0});
                    RawServer.say(s, RawServer.answer(503, "{}"));
                })) {
            String at = socks.address().value().replace("http:", "socks5:");
            OkHttpClient proxied = new OkHttpClient.Builder().proxy(ProxyAddress.of(at)).build();
            HttpClients usual = HttpClients.of(proxied, PlainClients.network());
            OkHttpClient watched =
                    usual.reload()
                            .newBuilder()
                            .addNetworkInterceptor(chain -> {
                                kept.add(
                                        Objects.requireNonNull(chain.connection())
                                                .socket()
                                                .getKeepAlive());
                                return chain.proceed(chain.request());
                            })
                            .build();
            HttpClients clients =
                    new HttpClients(
                            usual.network(), usual.single(), usual.list(), usual.probe(), watched);
            NodeAddress server = new NodeAddress("http://vault.example:8200");
            Reloads.line(server, clients).send(server, Reloads.mounts(), () -> false);
            assertEquals(true, kept.poll(30, TimeUnit.SECONDS));
            assertEquals(1, socks.connections());
        }
    }

    /// Accepts a client without a password, and reads which host it wants.
    private static String host(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        in.readByte();
        in.readNBytes(in.readByte());
        client.getOutputStream().write(new byte[] {5, 0});
        in.readNBytes(4);
        return new String(in.readNBytes(in.readByte()), StandardCharsets.US_ASCII);
    }

    /// A proxy must not cause repeated requests.
    @Test
    void itsRefusalIsNotAnswered() throws Exception {
        for (int i = 0; i < 3; i++) {
            proxy.enqueue(
                    new MockResponse.Builder()
                            .code(407)
                            .addHeader("Proxy-Authenticate", "OkHttp-Preemptive")
                            .build());
        }

        notMet(greet("https://vault.example:8200", "HTTPS_PROXY", at("me:secret@")));

        assertEquals(1, proxy.getRequestCount());
    }

    /// A reload must not be sent twice either.
    @Test
    void aReloadThatItRefusesIsSentOnce() {
        for (int i = 0; i < 3; i++) {
            proxy.enqueue(
                    new MockResponse.Builder()
                            .code(407)
                            .addHeader("Proxy-Authenticate", "Basic realm=\"proxy\"")
                            .build());
        }
        EnvironmentProxies proxies = proxies("HTTP_PROXY", at("me:secret@"));
        HttpClients clients =
                HttpClients.of(
                        new OkHttpClient.Builder()
                                .proxySelector(proxies)
                                .proxyAuthenticator(proxies.authenticator())
                                .build(),
                        new NetworkSetup(
                                proxies,
                                new Handshakes(),
                                List.of(),
                                Transport.DIRECT,
                                RequestPace.OFF));
        NodeAddress server = new NodeAddress("http://vault.example:8200");

        Answer answer = Reloads.line(server, clients).send(server, Reloads.mounts(), () -> false);

        assertInstanceOf(Answer.Lost.class, answer);
        assertEquals(1, proxy.getRequestCount());
    }

    private String at(String who) {
        return "http://" + who + "127.0.0.1:" + proxy.getPort();
    }

    private void answer(String body) {
        proxy.enqueue(new MockResponse.Builder().body(body).build());
    }

    private Greeting greet(String server, String variable, String named) {
        return greet(server, variable, named, "");
    }

    /// @param entered the proxy of the connection
    private Greeting greet(String server, String variable, String named, String entered) {
        Authorities some = new SystemAuthorities("none", Map.of(), folder).read();
        return new HttpSignIn(
                        InstantSource.system(),
                        Optional::empty,
                        () -> some,
                        proxies(variable, named))
                .greet(
                        new ServerAddress(
                                new NodeAddress(server),
                                Namespace.ROOT,
                                Example.SYSTEM_TLS,
                                false,
                                new Route(List.of(), ProxyAddress.of(entered), ExtraHeaders.NONE)));
    }

    private static EnvironmentProxies proxies(String variable, String named) {
        return new EnvironmentProxies(Map.of(variable, named), ProxySelector::getDefault);
    }

    private static VaultFailure notMet(Greeting greeting) {
        return assertInstanceOf(Greeting.NotMet.class, greeting).why();
    }
}
