package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.tls.Authorities;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.Headers;
import org.jspecify.annotations.Nullable;

/// A server on loopback that accepts every token, and stores all requests.
public final class VaultDouble implements AutoCloseable {
    private static final String ANSWER =
            """
            {"initialized":true,"sealed":false,"standby":false,"ha_enabled":false,"version":"2.7.2",
            "commit_date":"x","data":{"display_name":"token","policies":["root"]}}\
            """;

    private static final Authorities STRANGERS =
            new Authorities(
                    List.of(TestCertificate.selfSigned("stranger", Days.VALID).certificate()),
                    "a test");

    private final MockWebServer server = new MockWebServer();
    private final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
    private final String scheme;
    private volatile Headers headers = Headers.of();
    private volatile @Nullable MockResponse redirect;

    /// @param tls null for plain http
    public VaultDouble(@Nullable SSLContext tls) throws IOException {
        scheme = tls == null ? "http" : "https";
        if (tls != null) {
            server.useHttps(tls.getSocketFactory());
        }
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        requests.add(request);
                        return answer(request);
                    }
                });
        PromptSockets.start(server);
    }

    /// Signs in with the token `s.secret`, on a computer that trusts a stranger.
    public static SignIn.Outcome signIn(NodeAddress at, TlsSettings tls) {
        return signIn(at, tls, new Login(AuthMethod.TOKEN, "", "", "s.secret"));
    }

    static SignIn.Outcome signIn(NodeAddress at, TlsSettings tls, Login login) {
        return new HttpSignIn(
                        InstantSource.system(),
                        Optional::empty,
                        () -> STRANGERS,
                        PlainClients.PROXIES)
                .signIn(
                        new ServerAddress(at, Namespace.ROOT, tls, false, Route.USUAL),
                        login,
                        question -> {
                            throw new AssertionError("asked " + question);
                        });
    }

    public static Cluster cluster(SignIn.Outcome signedIn) {
        return assertInstanceOf(SignIn.Outcome.SignedIn.class, signedIn, signedIn::toString)
                .cluster();
    }

    public static VaultFailure failure(SignIn.Outcome failed) {
        return assertInstanceOf(SignIn.Outcome.Failed.class, failed).why();
    }

    private MockResponse answer(RecordedRequest request) {
        return redirect != null && secret(request)
                ? redirect
                : new MockResponse.Builder().headers(headers).body(ANSWER).build();
    }

    private static boolean secret(RecordedRequest request) {
        return request.getHeaders().get("X-Vault-Token") != null
                || request.getTarget().contains("/login/");
    }

    /// Answers requests that have a secret by a redirect from now on.
    void redirect(int status, String location) {
        redirect = new MockResponse.Builder().code(status).setHeader("Location", location).build();
    }

    void addToAnswers(String header, String value) {
        headers = Headers.of(header, value);
    }

    /// How many requests came with a token or a password.
    long secrets() {
        return requests.stream().filter(VaultDouble::secret).count();
    }

    public void requireClientAuth() {
        server.requireClientAuth();
    }

    public NodeAddress address() {
        return new NodeAddress(scheme + "://127.0.0.1:" + server.getPort());
    }

    public List<RecordedRequest> requests() {
        return requests;
    }

    @Override
    public void close() {
        server.close();
    }
}
