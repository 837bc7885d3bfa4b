package dev.reseat.client;

import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.login.TokenRenewal;
import dev.reseat.client.logs.LogStreams;
import dev.reseat.client.read.HttpConnection;
import dev.reseat.client.read.NamespaceReader;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/// A small server with namespaces and their mounts only: `team1` with `blue` in it, and `team2`.
public final class NamespaceServer extends Dispatcher implements AutoCloseable {
    private final MockWebServer server = new MockWebServer();
    private final Map<String, MockResponse> answers = new ConcurrentHashMap<>();
    private final Map<String, MockResponse> once = new ConcurrentHashMap<>();
    private final Queue<String> asked = new ConcurrentLinkedQueue<>();
    private final AtomicInteger now = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private volatile CountDownLatch crowd = new CountDownLatch(0);
    private volatile long patience;

    public NamespaceServer() {
        server.setDispatcher(this);
        PromptSockets.start(server);
        children("", "team2/", "team1/");
        children("team1", "blue/");
        table("", "kv/");
        table("team1", "pki/", "kv/");
        table("team1/blue");
        table("team2", "ssh/");
    }

    @Override
    public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
        most.accumulateAndGet(now.incrementAndGet(), Math::max);
        try {
            crowd.countDown();
            crowd.await(patience, TimeUnit.MILLISECONDS);
            String in = request.getHeaders().get("X-Vault-Namespace");
            String key = (in == null ? "" : in) + " " + request.getUrl().encodedPath().substring(4);
            asked.add(key);
            MockResponse first = once.remove(key);
            return first != null
                    ? first
                    : answers.getOrDefault(key, answer(404, "{\"errors\":[]}"));
        } finally {
            now.decrementAndGet();
        }
    }

    /// Makes requests wait until this many have arrived, or the time is over.
    public void holdUntil(int requests, long milliseconds) {
        crowd = new CountDownLatch(requests);
        patience = milliseconds;
    }

    /// Maximum number of simultaneous requests.
    public int most() {
        return most.get();
    }

    int requests() {
        return server.getRequestCount();
    }

    /// Every question so far, as for [#put].
    List<String> asked() {
        return List.copyOf(asked);
    }

    /// Answers a question otherwise while something is read.
    <T> T with(String question, MockResponse answer, Supplier<T> reading) {
        MockResponse usual = answers.put(question, answer);
        try {
            return reading.get();
        } finally {
            answers.compute(question, (_, _) -> usual);
        }
    }

    /// @param question namespace, blank, path
    void put(String question, MockResponse answer) {
        answers.put(question, answer);
    }

    /// Answers a question otherwise the next time only.
    void putOnce(String question, MockResponse answer) {
        once.put(question, answer);
    }

    /// Refuses a question as for a token without the right.
    public void deny(String question) {
        put(question, answer(403, PlayedCluster.DENIED));
    }

    static MockResponse answer(int status, String body) {
        return new MockResponse.Builder().code(status).body(body).build();
    }

    public void children(String in, String... keys) {
        String list =
                IntStream.range(0, keys.length)
                        .mapToObj(i -> '"' + keys[i] + '"')
                        .collect(Collectors.joining(","));
        answers.put(in + " sys/namespaces", answer(200, "{\"data\":{\"keys\":[" + list + "]}}"));
    }

    void table(String in, String... keys) {
        String rows =
                List.of(keys).stream()
                        .map(k -> '"' + k + "\":{\"type\":\"kv\"}")
                        .collect(Collectors.joining(","));
        answers.put(in + " sys/mounts", answer(200, "{\"data\":{" + rows + "}}"));
        answers.put(in + " sys/auth", answer(200, "{\"data\":{}}"));
    }

    NodeAddress address() {
        return new NodeAddress("http://127.0.0.1:" + server.getPort());
    }

    /// @param limit maximum number of namespaces
    NamespaceReader reader(int limit) {
        return new NamespaceReader(connection().client(), address(), limit);
    }

    private HttpConnection connection() {
        return new HttpConnection(
                PlainClients.make(),
                new TrustedAddresses(address()),
                new Token("s.test"),
                Namespace.ROOT,
                "c",
                false,
                false,
                new TokenRenewal(InstantSource.system(), false, Optional::empty));
    }

    public HttpCluster cluster() {
        return cluster(Product.OPENBAO, "2.7.2");
    }

    HttpCluster cluster(Product product, String version) {
        return cluster(product, version, InstantSource.system());
    }

    HttpCluster cluster(Product product, String version, InstantSource clock) {
        return new HttpCluster(
                connection(),
                TraitsTable.of(product, ServerVersion.of(version)),
                clock,
                new LogStreams.Shared(),
                false);
    }

    @Override
    public void close() {
        server.close();
    }
}
