package dev.reseat.client;

import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.login.TokenRenewal;
import dev.reseat.client.logs.LogStreams;
import dev.reseat.client.read.HttpConnection;
import dev.reseat.exchanges.Recording;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;

/// A connection to a server that gives the recorded answers of OpenBao 2.7.2, and those that a test adds.
public final class PlayedCluster implements AutoCloseable {
    public static final String DENIED =
            "{\"errors\":[\"1 error occurred:\\n\\t* permission denied\\n\\n\"]}";

    private static final String HEALTH = "/v1/sys/health";
    private static final Recording BAO = Recording.of("openbao-2.7.2");

    private final Replay server = new Replay();

    public PlayedCluster() {
        play(
                "catalog",
                "mounts",
                "auth",
                "ha-status-active",
                "raft-configuration-active",
                "raft-autopilot-state-active",
                "lookup-self-operator",
                "capabilities-self-operator");
    }

    /// The server at the connection's own address.
    public Replay server() {
        return server;
    }

    public void play(String... situations) {
        server.play(Stream.of(situations).map(BAO::exchange).toList());
    }

    public void redirect(String path, NodeAddress to) {
        server.play(
                "GET",
                path,
                new MockResponse.Builder()
                        .code(307)
                        .addHeader("Location", to.value() + path)
                        .build());
    }

    public void leader(NodeAddress address) {
        server.play(
                "GET",
                "/v1/sys/leader",
                200,
                "{\"ha_enabled\":true,\"is_self\":false,\"leader_address\":\"" + address + "\"}");
    }

    /// Lists this server as active, and one standby.
    public void list(NodeAddress standby) {
        health(server, false);
        answer(
                "sys/ha-status",
                nodes(node("one", server.address(), true), node("two", standby, false)));
    }

    /// The body of an answer to `sys/ha-status`.
    public static String nodes(String... nodes) {
        return "{\"data\":{\"nodes\":[" + String.join(",", nodes) + "]}}";
    }

    public static String node(String name, NodeAddress address, boolean active) {
        return "{\"hostname\":\"%s\",\"api_address\":\"%s\",\"active_node\":%s}"
                .formatted(name, address, active);
    }

    /// Names the connections of the database engine `db/`.
    public void connections(String... names) {
        String keys = Stream.of(names).map(n -> '"' + n + '"').collect(Collectors.joining(","));
        answer("db/config", "{\"data\":{\"keys\":[" + keys + "]}}");
    }

    public static void health(Replay node, boolean standby) {
        node.play(
                "GET",
                HEALTH,
                200,
                "{\"initialized\":true,\"sealed\":false,\"standby\":" + standby + "}");
    }

    /// Makes a node tell its own time with its health.
    public static void health(Replay node, boolean standby, Instant time) {
        node.play(
                "GET",
                HEALTH,
                200,
                "{\"initialized\":true,\"sealed\":false,\"standby\":%s,\"server_time_utc\":%s}"
                        .formatted(standby, time.getEpochSecond()));
    }

    public HttpCluster cluster(Namespace namespace) {
        return cluster(namespace, Product.OPENBAO, "2.7.2");
    }

    /// Creates a connection with the test's clock.
    public HttpCluster cluster(Namespace namespace, InstantSource clock) {
        return cluster(
                namespace, TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.2")), clock);
    }

    public HttpCluster cluster(Namespace namespace, Product product, String version) {
        return cluster(
                namespace,
                TraitsTable.of(product, ServerVersion.of(version)),
                InstantSource.system());
    }

    /// Creates a connection for which the user has entered more addresses.
    public HttpCluster cluster(List<NodeAddress> others) {
        return cluster(
                new TrustedAddresses(server.address(), others),
                Namespace.ROOT,
                TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.2")),
                InstantSource.system());
    }

    public HttpCluster cluster(Namespace namespace, ServerTraits traits, InstantSource clock) {
        return cluster(new TrustedAddresses(server.address()), namespace, traits, clock);
    }

    private static HttpCluster cluster(
            TrustedAddresses addresses,
            Namespace namespace,
            ServerTraits traits,
            InstantSource clock) {
        HttpClients clients = PlainClients.make();
        HttpConnection connection =
                new HttpConnection(
                        clients,
                        addresses,
                        new Token("s.test"),
                        namespace,
                        "c",
                        false,
                        false,
                        new TokenRenewal(clock, false, Optional::empty));
        return new HttpCluster(connection, traits, clock, new LogStreams.Shared(), false);
    }

    /// Answers a GET below `/v1/`.
    public void answer(String path, String json) {
        server.play("GET", "/v1/" + path, 200, json);
    }

    /// Answers a GET below `/v1/` as for a token without the right.
    public void deny(String path) {
        server.play("GET", "/v1/" + path, 403, DENIED);
    }

    /// Reads the whole cluster in its root namespace.
    public ClusterSnapshot read() {
        return last(cluster(Namespace.ROOT));
    }

    public static ClusterSnapshot last(HttpCluster cluster) {
        List<ClusterSnapshot> seen = new ArrayList<>();
        cluster.read(seen::add);
        return seen.getLast();
    }

    @Override
    public void close() {
        server.close();
    }

    /// Makes a node tell its host name and who is active.
    public static void says(Replay node, String hostname, String leader, boolean active) {
        node.play(
                "GET",
                "/v1/sys/leader",
                200,
                "{\"ha_enabled\":true,\"is_self\":%s,\"leader_cluster_address\":\"https://%s\"}"
                        .formatted(active, leader));
        node.play(
                "GET",
                "/v1/sys/host-info",
                200,
                "{\"data\":{\"host\":{\"hostname\":\"%s\"}}}".formatted(hostname));
    }
}
