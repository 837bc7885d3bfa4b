package dev.reseat.client;

import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.SendOnceInterceptor;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.exchanges.Exchange;
import dev.reseat.vault.address.NodeAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockResponseBody;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// A server on loopback that gives recorded answers by path. Other paths answer 404 `unsupported path`.
public final class Replay implements AutoCloseable {
    /// Headers that belong to the transport of the recorded answer, not to the answer.
    private static final Set<String> TRANSPORT =
            Set.of("content-length", "content-encoding", "transfer-encoding", "connection", "date");

    private final MockWebServer server = new MockWebServer();
    private final AtomicReference<Map<String, MockResponse>> answers =
            new AtomicReference<>(Map.of());
    private final Map<String, Supplier<MockResponse>> changing = new ConcurrentHashMap<>();
    private final NodeAddress address;
    private final List<RecordedRequest> asked = new CopyOnWriteArrayList<>();

    public Replay() {
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        asked.add(request);
                        return answer(request.getMethod(), request.getUrl());
                    }
                });
        PromptSockets.start(server);
        address = new NodeAddress("http://127.0.0.1:" + server.getPort());
    }

    /// Replaces all answers.
    void play(List<Exchange> exchanges) {
        var map = new HashMap<String, MockResponse>();
        for (Exchange e : exchanges) {
            map.put(key(e.request().method(), e.request().path()), answer(e));
        }
        answers.set(map);
        asked.clear();
    }

    /// Adds an answer.
    public void play(String method, String path, MockResponse answer) {
        var map = new HashMap<>(answers.get());
        map.put(key(method, path), answer);
        answers.set(map);
    }

    /// Adds an answer that is made anew for each request.
    public void play(String method, String path, Supplier<MockResponse> answer) {
        changing.put(key(method, path), answer);
    }

    /// Adds an answer with JSON.
    public void play(String method, String path, int status, String json) {
        play(method, path, new MockResponse.Builder().code(status).body(json).build());
    }

    /// Number of requests to a path since the recorded exchanges were last replaced.
    public long count(String path) {
        return asked.stream().filter(r -> r.getUrl().encodedPath().equals(path)).count();
    }

    public NodeAddress address() {
        return address;
    }

    /// Requests since the recorded exchanges were last replaced.
    public List<RecordedRequest> asked() {
        return new ArrayList<>(asked);
    }

    /// Creates clients that get the answers without a connection, for tests of many answers. At other addresses nothing listens.
    HttpClients unconnected() {
        OkHttpClient reads = new OkHttpClient.Builder().addInterceptor(this::answer).build();
        OkHttpClient once =
                new OkHttpClient.Builder()
                        .addInterceptor(new SendOnceInterceptor())
                        .addInterceptor(this::answer)
                        .build();
        return new HttpClients(PlainClients.network(), reads, reads, once, once);
    }

    private Response answer(Interceptor.Chain chain) throws IOException {
        Request request = chain.request();
        if (!TrustedAddresses.leadsTo(address(), request.url())) {
            throw new ConnectException("Connection refused");
        }
        MockResponse answer = answer(request.method(), request.url());
        Buffer sent = new Buffer();
        @Nullable MockResponseBody body = answer.getBody();
        if (body != null) {
            body.writeTo(sent);
        }
        return new Response.Builder()
                .request(request)
                .protocol(Protocol.HTTP_1_1)
                .code(answer.getCode())
                .message("")
                .headers(answer.getHeaders())
                .body(ResponseBody.create(sent.readByteString(), null))
                .build();
    }

    private MockResponse answer(String method, HttpUrl url) {
        String key = key(method, url.encodedPath());
        return changing.getOrDefault(key, () -> answers.get().getOrDefault(key, unsupported()))
                .get();
    }

    private static String key(String method, String path) {
        return method + " " + path;
    }

    private static MockResponse answer(Exchange exchange) {
        Exchange.Response recorded = exchange.response();
        MockResponse.Builder answer = new MockResponse.Builder().code(recorded.status());
        recorded.headers()
                .forEach((name, value) -> {
                    if (!TRANSPORT.contains(name.toLowerCase(Locale.ROOT))) {
                        answer.addHeaderLenient(name, value);
                    }
                });
        JsonNode body = recorded.body();
        if (body.isString()) {
            answer.body(body.asString());
        } else if (!body.isNull() && !body.isMissingNode()) {
            // The client contacts nodes at addresses from the answers. No server may be there.
            answer.body(
                    body.toString()
                            .replaceAll("http://127\\.0\\.0\\.(\\d+):8200", "http://127.0.0.$1:1"));
        }
        return answer.build();
    }

    private static MockResponse unsupported() {
        return new MockResponse.Builder()
                .code(404)
                .body("{\"errors\":[\"1 error occurred:\\n\\t* unsupported path\\n\\n\"]}")
                .build();
    }

    @Override
    public void close() {
        server.close();
    }
}
