package dev.reseat.cli;

import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.ByteString;

/// A single Vault without high availability. `billing/` and `crm/` have no backend until the next reload.
final class FileStorageServer implements AutoCloseable {
    static final String AS_VAULT =
            "{\"ha_enabled\":false,\"is_self\":false,\"active_time\":\"0001-01-01T00:00:00Z\"}";
    static final String AS_OPENBAO = "{\"ha_enabled\":false}";

    private static final String SUM = "a".repeat(64);

    /// The answer to `sys/leader`; empty if that request fails.
    volatile String leader = AS_VAULT;

    volatile boolean withoutBackends = true;

    volatile Reload reload = Reload.WORKS;

    volatile String errorOfCrm = "no schema";

    enum Reload {
        WORKS,
        LOSES_ITS_ANSWER,
        OUTLASTS_THE_RUN,
        FAILS_FOR_CRM,
        STARTS_NOTHING
    }

    private final MockWebServer server = new MockWebServer();
    private final OkHttpClient client = new OkHttpClient();
    private final PracticeCluster practice =
            PracticeCluster.start(
                    SimulatedServer.VAULT_2_0,
                    new ClusterCopy(
                            List.of("vault-0"),
                            List.of(
                                    new ClusterCopy.Plugin("secret", "lab", "v1.0.0", SUM, "lab"),
                                    new ClusterCopy.Plugin(
                                            "secret", "lab", "v1.1.0", "b".repeat(64), "lab2")),
                            Stream.of("billing/", "crm/")
                                    .map(path ->
                                            new ClusterCopy.CopiedMount(
                                                    "", path, "lab", "v1.0.0", "v1.0.0", SUM))
                                    .toList(),
                            List.of()),
                    Map.of(),
                    Set.of());

    void start() throws IOException {
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        return answer(request);
                    }
                });
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    String address() {
        return "http://127.0.0.1:" + server.getPort();
    }

    String token() {
        return practice.token();
    }

    private MockResponse answer(RecordedRequest request) {
        String path = request.getUrl().encodedPath();
        if (path.endsWith("/sys/leader")) {
            return leader.isEmpty()
                    ? json(500, "{\"errors\":[\"internal error\"]}")
                    : json(200, leader);
        }
        if (path.contains("/plugins/reload/")) {
            withoutBackends &= reload == Reload.STARTS_NOTHING || reload == Reload.OUTLASTS_THE_RUN;
            switch (reload) {
                case WORKS -> {}
                case LOSES_ITS_ANSWER, OUTLASTS_THE_RUN -> {
                    return json(504, "");
                }
                case FAILS_FOR_CRM -> {
                    return json(
                            500,
                            "{\"errors\":[\"1 error occurred:\\n\\t* cannot reload plugin on \\\"crm/\\\": %s\\n\\n\"]}"
                                    .formatted(errorOfCrm));
                }
                case STARTS_NOTHING -> {
                    return json(500, "{\"errors\":[\"checksums did not match\"]}");
                }
            }
        }
        if (withoutBackends
                && request.getUrl().queryParameter("help") != null
                && !path.contains("/sys/")) {
            return json(
                    404,
                    "{\"errors\":[\"no handler for route. route entry found, but backend is nil.\"]}");
        }
        String behind = practice.activeAddress().toString();
        Request.Builder next =
                new Request.Builder()
                        .url(behind + request.getTarget())
                        .header("X-Vault-Token", token());
        if (!request.getMethod().equals("GET")) {
            next.method(
                    request.getMethod(),
                    RequestBody.create(
                            Objects.requireNonNullElse(request.getBody(), ByteString.EMPTY), null));
        }
        try (Response response = client.newCall(next.build()).execute()) {
            return json(response.code(), response.body().string().replace(behind, address()));
        } catch (IOException _) {
            return json(502, "");
        }
    }

    private static MockResponse json(int status, String body) {
        return new MockResponse.Builder()
                .code(status)
                .addHeader("Content-Type", "application/json")
                .body(body)
                .build();
    }

    @Override
    public void close() {
        server.close();
        client.connectionPool().evictAll();
        practice.close();
    }
}
