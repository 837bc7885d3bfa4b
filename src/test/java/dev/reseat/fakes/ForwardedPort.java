package dev.reseat.fakes;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/// A port on loopback that leads to one cluster today and to another tomorrow. Each accepts every token.
public final class ForwardedPort implements AutoCloseable {
    public static final String HEADER = "X-Access";

    private final MockWebServer server = new MockWebServer();
    private final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
    private volatile String id = "";
    private volatile boolean sealed;
    private volatile boolean guarded;

    public ForwardedPort() throws IOException {
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        requests.add(request);
                        return answer(request);
                    }
                });
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    private MockResponse answer(RecordedRequest request) {
        if (guarded && request.getHeaders().get(HEADER) == null) {
            return new MockResponse.Builder().code(403).body("<p>Who are you?</p>").build();
        }
        String body =
                """
                {"initialized":true,"sealed":%s,"standby":false,"ha_enabled":false,"version":"2.7.2","commit_date":"x",
                "cluster_id":"%s","data":{"display_name":"token","policies":["root"]}}\
                """
                        .formatted(sealed, sealed ? "" : id);
        return new MockResponse.Builder().body(body).build();
    }

    /// Leads to the cluster with this ID from now on, and forgets all requests.
    public void leadTo(String cluster) {
        id = cluster;
        requests.clear();
    }

    public void seal() {
        sealed = true;
    }

    /// Refuses requests without [#HEADER] from now on, as a proxy does.
    public void guard() {
        guarded = true;
    }

    public String address() {
        return "http://127.0.0.1:" + server.getPort();
    }

    /// Returns true if a token or a login has arrived.
    public boolean gotLogin() {
        return requests.stream()
                .anyMatch(r ->
                        r.getHeaders().get("X-Vault-Token") != null
                                || r.getTarget().contains("/login"));
    }

    public boolean gotHeader() {
        return requests.stream().anyMatch(r -> r.getHeaders().get(HEADER) != null);
    }

    @Override
    public void close() {
        server.close();
    }
}
