package dev.reseat.client;

import static dev.reseat.client.NamespaceServer.answer;

import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.Product;
import java.util.List;
import mockwebserver3.MockResponse;

/// A healthy cluster whose answers a test can replace one by one. Its nodes `one`, `two` and `three` run `docs` v1.0.0 at `docs/` and
/// at `team1/own/`, and the connection `db/ › main` runs `oracle` v1.0.0. The catalog also has v2.0.0 of both.
final class AnsweringCluster implements AutoCloseable {
    final NamespaceServer one = new NamespaceServer();
    final NamespaceServer two = new NamespaceServer();
    final NamespaceServer three = new NamespaceServer();
    final List<NamespaceServer> nodes = List.of(one, two, three);

    AnsweringCluster() {
        one.put(
                " sys/ha-status",
                answer(
                        200,
                        PlayedCluster.nodes(
                                PlayedCluster.node("one", one.address(), true),
                                standby("two", two),
                                standby("three", three))));
        one.put(
                " sys/plugins/catalog",
                data(
                        """
                        "detailed": [
                          {"type": "secret", "name": "docs", "version": "v1.0.0", "sha256": "v1.0.0"},
                          {"type": "secret", "name": "docs", "version": "v2.0.0", "sha256": "v2.0.0"},
                          {"type": "database", "name": "oracle", "version": "v1.0.0", "sha256": "aa"},
                          {"type": "database", "name": "oracle", "version": "v2.0.0", "sha256": "bb"}]
                        """));
        one.put(" auth/token/lookup-self", data("\"policies\": [\"root\"]"));
        one.put(" db/config", data("\"keys\": [\"main\"]"));
        one.put(" db/config/main", connection("v1.0.0", "v1.0.0"));
        for (NamespaceServer node : nodes) {
            node.put(
                    " sys/health",
                    answer(
                            200,
                            "{\"initialized\":true,\"sealed\":false,\"standby\":"
                                    + (node != one)
                                    + "}"));
            node.put(" sys/mounts", mounts("v1.0.0", "v1.0.0"));
            node.put("team1 sys/mounts", data(mount("own/", "v1.0.0", "v1.0.0")));
            node.put(" docs/", answer(200, "{\"help\":\"docs\"}"));
            node.put("team1 own/", answer(200, "{\"help\":\"docs\"}"));
        }
    }

    private static String standby(String name, NamespaceServer node) {
        return "{\"hostname\":\"%s\",\"api_address\":\"%s\",\"last_echo\":\"2026-12-01T10:00:00Z\"}"
                .formatted(name, node.address());
    }

    MockResponse forwarded() {
        return new MockResponse.Builder()
                .code(307)
                .addHeader("Location", one.address() + "/v1/sys/mounts")
                .build();
    }

    static MockResponse data(String fields) {
        return answer(200, "{\"data\":{" + fields + "}}");
    }

    static MockResponse error(int status, String text) {
        return answer(status, "{\"errors\":[\"" + text + "\"]}");
    }

    /// The mount table of the root namespace.
    static MockResponse mounts(String setTo, String running) {
        return data(
                mount("docs/", setTo, running)
                        + ", \"db/\": {\"type\": \"database\", \"running_plugin_version\": \"v2.7.2+builtin\"}");
    }

    static String mount(String path, String setTo, String running) {
        return """
        "%s": {"type": "docs", "plugin_version": "%s", "running_plugin_version": "%3$s", "running_sha256": "%3$s"}
        """
                .formatted(path, setTo, running);
    }

    static MockResponse connection(String setTo, String running) {
        return data(
                """
                "plugin_name": "oracle", "plugin_version": "%s", "running_plugin_version": "%s"
                """
                        .formatted(setTo, running));
    }

    /// Connects and reads once, as a command does.
    Assessment read() {
        return read(Product.OPENBAO, "2.7.2");
    }

    Assessment read(Product product, String version) {
        try (HttpCluster cluster = one.cluster(product, version)) {
            return Assessment.of(PlayedCluster.last(cluster));
        }
    }

    @Override
    public void close() {
        nodes.forEach(NamespaceServer::close);
    }
}
