package dev.reseat.client.http;

import dev.reseat.vault.Cluster;
import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import okhttp3.Authenticator;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.EventListener;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;

/// The four HTTP clients of one connection. They share the trusted authorities. Reads that may be repeated share one pool.
///
/// @param network describes proxies and authorities in error messages
/// @param single for reads of one item
/// @param list for long lists, which are parsed while they arrive
/// @param probe for help requests, test reads and logins, which are never repeated
/// @param reload for reloads: a separate connection, no time limit, sent only once
public record HttpClients(
        NetworkSetup network,
        OkHttpClient single,
        OkHttpClient list,
        OkHttpClient probe,
        OkHttpClient reload)
        implements AutoCloseable {
    /// Total time limit of a single read.
    public static final Duration SINGLE = Duration.ofSeconds(10);

    /// Total time limit of a login. Servers may have to wait for a directory, and end a request after 90 seconds themselves.
    static final Duration LOGIN = Duration.ofSeconds(95);

    /// Longest pause while a list arrives.
    static final Duration SILENCE = Duration.ofSeconds(15);

    /// Total time limit of a list. Without it, a list that arrives very slowly would delay every later refresh.
    public static final Duration LIST = Duration.ofMinutes(3);

    /// Must stay below the systems' own limits (21 s on Windows), which [ConnectionErrors] can't tell from a refusal.
    static final Duration CONNECT = Duration.ofSeconds(10);

    /// Maximum size of a list, in bytes.
    public static final long LARGEST = 256L * 1024 * 1024;

    /// Idle connections in a pool, for all nodes together. Enough for full waves at eight nodes.
    private static final int IDLE_LINES = 8 * Lanes.PER_NODE;

    /// Idle time of a probe's connection, in seconds. Proxies close idle connections after five, and a probe is never repeated.
    private static final int BURST = 3;

    /// Creates the clients of a connection.
    ///
    /// @param trusting a client with this connection's trusted authorities
    public static HttpClients of(OkHttpClient trusting, NetworkSetup network) {
        OkHttpClient quiet =
                network.transport()
                        .throughTunnel(trusting)
                        .newBuilder()
                        .followRedirects(false)
                        .followSslRedirects(false)
                        .authenticator(Authenticator.NONE)
                        .connectTimeout(CONNECT)
                        .connectionPool(readPool())
                        .build();
        OkHttpClient single = quiet.newBuilder().callTimeout(SINGLE).build();
        OkHttpClient list =
                quiet.newBuilder()
                        .readTimeout(SILENCE)
                        .writeTimeout(SILENCE)
                        .callTimeout(LIST)
                        .build();
        OkHttpClient probe =
                single.newBuilder()
                        .callTimeout(Cluster.PROBE_LIMIT)
                        .connectionPool(new ConnectionPool(IDLE_LINES, BURST, TimeUnit.SECONDS))
                        .retryOnConnectionFailure(false)
                        .addNetworkInterceptor(SendOnceInterceptor.droppingLateAnswers())
                        .build();
        OkHttpClient reload =
                quiet.newBuilder()
                        .protocols(List.of(Protocol.HTTP_1_1))
                        .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS))
                        .retryOnConnectionFailure(false)
                        .readTimeout(Duration.ZERO)
                        .writeTimeout(Duration.ZERO)
                        .callTimeout(Duration.ZERO)
                        .pingInterval(Duration.ZERO)
                        .addNetworkInterceptor(new KeepAlive())
                        .addNetworkInterceptor(new SendOnceInterceptor())
                        .build();
        return new HttpClients(network, single, list, probe, reload);
    }

    private static ConnectionPool readPool() {
        return new ConnectionPool(IDLE_LINES, 1, TimeUnit.MINUTES);
    }

    /// Returns these clients with an empty pool for reads. Unlike [#closeIdle()], that also leaves busy connections behind.
    public HttpClients withNewReadPool() {
        ConnectionPool pool = readPool();
        return new HttpClients(
                network,
                single.newBuilder().connectionPool(pool).build(),
                list.newBuilder().connectionPool(pool).build(),
                probe,
                reload);
    }

    /// Returns these clients with longer limits for reads. Single ones wait for a minute at most, because a node that hangs would
    /// delay every refresh.
    public HttpClients within(ReadLimits limits) {
        return new HttpClients(
                network,
                longer(single, limits.upTo(Duration.ofMinutes(1))),
                longer(list, limits),
                probe,
                reload);
    }

    private static OkHttpClient longer(OkHttpClient client, ReadLimits limits) {
        return client.newBuilder()
                .readTimeout(limits.of(Duration.ofMillis(client.readTimeoutMillis())))
                .callTimeout(limits.of(Duration.ofMillis(client.callTimeoutMillis())))
                .build();
    }

    /// Returns these clients with probes that wait as long as a login takes. A login is sent like a probe, because some codes
    /// count only once. Each has its own connection, because the user may take long to answer in between. A late answer counts.
    public HttpClients forLogin() {
        OkHttpClient.Builder patient =
                probe.newBuilder()
                        .readTimeout(LOGIN)
                        .callTimeout(LOGIN)
                        .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS));
        patient.networkInterceptors()
                .replaceAll(i -> i instanceof SendOnceInterceptor ? new SendOnceInterceptor() : i);
        return new HttpClients(network.unpaced(), single, list, patient.build(), reload);
    }

    /// Returns these clients with a probe that has no time limit, but ends when the given question is cancelled.
    public HttpClients until(CompletableFuture<String> asked) {
        EventListener ending =
                new EventListener() {
                    @Override
                    public void callStart(Call call) {
                        var _ =
                                asked.whenComplete((_, cancelled) -> {
                                    if (cancelled != null) {
                                        call.cancel();
                                    }
                                });
                    }
                };
        OkHttpClient patient = reload.newBuilder().eventListener(ending).build();
        return new HttpClients(network, single, list, patient, reload);
    }

    HttpClients probingWithin(Duration limit) {
        OkHttpClient patient = probe.newBuilder().readTimeout(limit).callTimeout(limit).build();
        return new HttpClients(network, single, list, patient, reload);
    }

    /// Returns these clients with single reads that take the connections of probes.
    HttpClients onProbeConnections() {
        OkHttpClient sharing = single.newBuilder().connectionPool(probe.connectionPool()).build();
        return new HttpClients(network, sharing, list, probe, reload);
    }

    /// Reports the single reads to a listener.
    public HttpClients withListener(EventListener listener) {
        OkHttpClient heard = single.newBuilder().eventListener(listener).build();
        return new HttpClients(network, heard, list, probe, reload);
    }

    /// Returns these clients with a new connection for each single read and probe, so that a load balancer can choose another node.
    HttpClients unpooled() {
        return new HttpClients(network, unpooled(single), list, unpooled(probe), reload);
    }

    private static OkHttpClient unpooled(OkHttpClient pooled) {
        return pooled.newBuilder()
                .protocols(List.of(Protocol.HTTP_1_1))
                .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS))
                .build();
    }

    public void closeIdle() {
        single.connectionPool().evictAll();
        probe.connectionPool().evictAll();
    }

    @Override
    public void close() {
        closeIdle();
        network.transport().close();
    }
}
