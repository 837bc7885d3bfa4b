package dev.reseat.app;

import dev.reseat.practice.PracticeCluster;
import dev.reseat.vault.address.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.ByteString;

/// A proxy before a practice cluster that also has auth methods. It repeats the secrets of every request in its answers, and
/// points to a stranger where it can.
final class RepeatingServer implements AutoCloseable {
    private static final Set<String> TRANSPORT =
            Set.of("host", "connection", "accept-encoding", "content-length", "transfer-encoding");

    private final PracticeCluster practice;
    private final MockWebServer server = new MockWebServer();
    private final MockWebServer stranger = new MockWebServer();
    private final OkHttpClient client =
            new OkHttpClient.Builder()
                    .followRedirects(false)
                    .retryOnConnectionFailure(false)
                    .readTimeout(1, TimeUnit.MINUTES)
                    .build();

    RepeatingServer(PracticeCluster practice) throws IOException {
        this.practice = practice;
        stranger.start(InetAddress.getLoopbackAddress(), 0);
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        try {
                            return answer(request);
                        } catch (IOException e) {
                            return new MockResponse.Builder().code(502).build();
                        }
                    }
                });
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    NodeAddress address() {
        return new NodeAddress("http://127.0.0.1:" + server.getPort());
    }

    /// Number of requests that reached the stranger.
    int strayed() {
        return stranger.getRequestCount();
    }

    private MockResponse answer(RecordedRequest request) throws IOException {
        String path = request.getUrl().encodedPath();
        ByteString body = request.getBody() == null ? ByteString.EMPTY : request.getBody();
        String sent = body.utf8().replace("\\", "").replace("\"", "'");
        if (path.endsWith("/sys/monitor")) {
            return log();
        }
        if (path.endsWith("/wrapping/lookup")) {
            return new MockResponse.Builder()
                    .body(
                            "{\"data\":{\"creation_path\":\"auth/token/create\"},\"warnings\":[\"%s\"]}"
                                    .formatted(sent))
                    .build();
        }
        if (path.endsWith("/wrapping/unwrap")) {
            return login(path, String.valueOf(request.getHeaders().get("X-Vault-Token")));
        }
        if (path.contains("/plugins/catalog/") && request.getMethod().equals("POST")) {
            return new MockResponse.Builder()
                    .code(400)
                    .body("{\"errors\":[\"invalid: " + sent + "\"]}")
                    .build();
        }
        if (path.contains("/login") || path.endsWith("/mfa/validate")) {
            return login(path, sent);
        }
        if (path.endsWith("/sys/storage/raft/configuration")) {
            String token = String.valueOf(request.getHeaders().get("X-Vault-Token"));
            return new MockResponse.Builder()
                    .code(307)
                    .addHeader("Location", stranger.url(path) + "?token=" + token)
                    .build();
        }
        return forwarded(request, body);
    }

    /// Repeats a line of the reloaded plugin with secrets in its text and beside it, and a line about somebody else's mount.
    private MockResponse log() {
        String lines =
                """
                {"@level":"error","@message":"echo of %s","@module":"auth.corp-sso.a.corp-sso","err":"%s","config":"%s"}
                {"@level":"error","@message":"%3$s","@module":"secrets.kv.kv_1"}
                """
                        .formatted(practice.token(), MarkedSession.HEADER, MarkedSession.LOGGED);
        return new MockResponse.Builder()
                .body(lines.repeat(500))
                .throttleBody(lines.length(), 10, TimeUnit.MILLISECONDS)
                .build();
    }

    private MockResponse login(String path, String sent) {
        String said =
                path.endsWith("/login/kim")
                        ? """
                        {"auth":{"client_token":"","mfa_requirement":{"mfa_request_id":"1","mfa_constraints":
                         {"strict":{"any":[{"type":"totp","id":"2","uses_passcode":true,"name":"phone"}]}}}}}\
                        """
                        : path.endsWith("/login/alex")
                                ? "{\"auth\":{\"client_token\":\"%s\"},\"warnings\":[\"%s\"]}"
                                        .formatted(practice.token(), sent)
                                : "{\"errors\":[\"invalid: " + sent + "\"]}";
        return new MockResponse.Builder()
                .code(!said.contains("errors") ? 200 : path.contains("mfa") ? 403 : 400)
                .body(said)
                .build();
    }

    private MockResponse forwarded(RecordedRequest request, ByteString body) throws IOException {
        Request.Builder on =
                new Request.Builder()
                        .url(practice.activeAddress() + request.getTarget())
                        .method(
                                request.getMethod(),
                                request.getMethod().equals("GET")
                                        ? null
                                        : RequestBody.create(body, null));
        for (var header : request.getHeaders()) {
            if (!TRANSPORT.contains(header.getFirst().toLowerCase(java.util.Locale.ROOT))) {
                on.addHeader(header.getFirst(), header.getSecond());
            }
        }
        try (Response response = client.newCall(on.build()).execute()) {
            return new MockResponse.Builder()
                    .code(response.code())
                    .body(repeating(response.body().string(), practice.token()))
                    .build();
        }
    }

    /// Puts the token where servers have free text.
    private static String repeating(String said, String token) {
        String more = said;
        for (String field : List.of("description", "hostname", "deprecation_status")) {
            more = more.replace("\"" + field + "\":\"", "\"" + field + "\":\"" + token + " ");
        }
        return more.replace("\"warnings\":null", "\"warnings\":[\"for " + token + "\"]")
                .replace("\"]}", " for " + token + "\"]}");
    }

    @Override
    public void close() {
        server.close();
        stranger.close();
        client.connectionPool().evictAll();
    }
}
