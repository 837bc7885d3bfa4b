package dev.reseat.client;

import dev.reseat.fakes.TestSignIn;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/// A healthy server whose auth methods answer as a test says.
public final class AuthServer implements AutoCloseable {
    /// The answer to a login that is complete.
    public static final String TOKEN = "{\"auth\":{\"client_token\":\"s.issued\"}}";

    private final MockWebServer server = new MockWebServer();
    private final Map<String, Function<RecordedRequest, MockResponse>> paths =
            new ConcurrentHashMap<>();
    private final BlockingQueue<String> bodies = new LinkedBlockingQueue<>();

    public AuthServer() {
        on("sys/seal-status", "{\"initialized\":true,\"sealed\":false,\"version\":\"2.7.2\"}");
        on("sys/health", "{\"initialized\":true,\"sealed\":false,\"standby\":false}");
        on("sys/leader", "{\"ha_enabled\":false}");
        on("auth/token/lookup-self", "{\"data\":{\"display_name\":\"alex\"}}");
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        String path = request.getUrl().encodedPath().substring("/v1/".length());
                        return paths.getOrDefault(path, _ -> answer(404, "{\"errors\":[]}"))
                                .apply(request);
                    }
                });
        PromptSockets.start(server);
    }

    public static MockResponse answer(int status, String body) {
        return new MockResponse.Builder().code(status).body(body).build();
    }

    public void on(String path, String body) {
        on(path, _ -> answer(200, body));
    }

    /// Answers a path, and keeps what is sent there.
    public void on(String path, Function<RecordedRequest, MockResponse> answer) {
        paths.put(
                path,
                request -> {
                    var body = request.getBody();
                    if (body != null) {
                        bodies.add(body.utf8());
                    }
                    return answer.apply(request);
                });
    }

    /// How a path is answered so far.
    public Function<RecordedRequest, MockResponse> at(String path) {
        return Objects.requireNonNull(paths.get(path));
    }

    /// What was sent, in order.
    public BlockingQueue<String> bodies() {
        return bodies;
    }

    public ServerAddress address() {
        NodeAddress at = new NodeAddress("http://127.0.0.1:" + server.getPort());
        return new ServerAddress(at, Namespace.ROOT, null);
    }

    public SignIn.Outcome login(Login login, SignInQuestion.Asker asker) {
        return TestSignIn.plain().signIn(address(), login, asker);
    }

    public SignIn.Outcome login(SignInQuestion.Asker asker) {
        return login(new Login(AuthMethod.USERPASS, "userpass", "alex", "pw"), asker);
    }

    @Override
    public void close() {
        server.close();
    }
}
