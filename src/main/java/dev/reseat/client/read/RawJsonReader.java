package dev.reseat.client.read;

import dev.reseat.client.http.PartReader;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Node;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/// Reads the server's own JSON about one item, without values that may be secrets.
///
/// @param listsAt the node whose mount tables count
public record RawJsonReader(
        ReadClient client,
        NodeAddress typed,
        Supplier<NodeAddress> listsAt,
        Namespace namespace,
        InstantSource clock) {
    private static final String ROW = "one row of ";
    private static final String CATALOG = "sys/plugins/catalog";

    private interface Reading {
        JsonNode read(ReadRequest question) throws RequestFailedException;
    }

    public List<RawJson> read(RawJsonTopic topic) {
        return switch (topic) {
            case RawJsonTopic.OfMount m -> mount(m.path());
            case RawJsonTopic.OfPlugin p -> plugin(p.row());
            case RawJsonTopic.OfNode n -> node(n.node());
        };
    }

    private List<RawJson> mount(MountPath mount) {
        String path = "sys/mounts/" + mount.bare();
        NodeAddress at = listsAt.get();
        List<RawJson> results = new ArrayList<>();
        results.add(fetch("", at, path, q -> data(q.in(namespace))));
        if (missing(results.getFirst(), VaultFailure.Denied.class)) {
            // This path answers any token that can access the mount.
            String accessible = path.replaceFirst("^sys/mounts/", "sys/internal/ui/mounts/");
            results.add(fetch("", at, accessible, q -> data(q.in(namespace))));
        } else if (missing(results.getFirst(), VaultFailure.NotOffered.class)) {
            // Vault before 1.10 can't read a single mount.
            results.add(rowInTable(mount, at));
        }
        return List.copyOf(results);
    }

    private RawJson rowInTable(MountPath mount, NodeAddress at) {
        String list = mount.isAuth() ? "sys/auth" : "sys/mounts";
        String key = mount.isAuth() ? mount.value().substring("auth/".length()) : mount.value();
        return fetch(
                ROW,
                at,
                list,
                q -> client.list(q.in(namespace), p -> rowOf(p, key)).orElseThrow(() -> noRow(q)));
    }

    /// Reads the plugin in the root, because all namespaces share one catalog. OpenBao 2.7.2 answers 404 in other
    /// namespaces.
    private List<RawJson> plugin(Plugin row) {
        String path = CATALOG + "/" + row.type().word() + "/" + row.name();
        String version = row.builtin() ? "" : row.build().version();
        List<RawJson> results = new ArrayList<>();
        results.add(
                fetch(
                        "",
                        typed,
                        path,
                        q -> {
                            ReadRequest one =
                                    q.needs(new RequiredRight(List.of("read", "sudo"), path));
                            return data(version.isEmpty() ? one : one.query("version", version));
                        }));
        if (!(results.getFirst().json() instanceof Part.Known<String>)) {
            results.add(fetch(ROW, typed, CATALOG, q -> inCatalog(q, row)));
        }
        return List.copyOf(results);
    }

    private List<RawJson> node(Node node) {
        List<RawJson> results = new ArrayList<>();
        results.add(fetch("", node.asked(), "sys/health", _ -> client.health(node.asked())));
        String raft = "sys/storage/raft/";
        String at = node.clusterAddress();
        // Nodes behind a load balancer can share their API address.
        results.add(
                row(
                        "sys/ha-status",
                        namespace,
                        d -> d.path("nodes"),
                        at.isEmpty() ? "api_address" : "cluster_address",
                        at.isEmpty() ? node.apiAddress().value() : "https://" + at));
        if (!at.isEmpty()) {
            UnaryOperator<JsonNode> members = d -> d.path("config").path("servers");
            results.add(row(raft + "configuration", Namespace.ROOT, members, "address", at));
            UnaryOperator<JsonNode> states = d -> d.path("servers");
            results.add(row(raft + "autopilot/state", Namespace.ROOT, states, "address", at));
        }
        // Other storage has no such paths, which says nothing about this node.
        results.removeIf(v -> missing(v, VaultFailure.NotOffered.class));
        return List.copyOf(results);
    }

    private RawJson row(
            String path, Namespace in, UnaryOperator<JsonNode> rows, String field, String value) {
        return fetch(
                ROW,
                typed,
                path,
                q ->
                        first(
                                rows.apply(data(q.in(in))),
                                r -> r.path(field).asString("").equals(value),
                                q));
    }

    private RawJson fetch(String which, NodeAddress at, String path, Reading reading) {
        String asked = which + "GET /v1/" + path;
        try {
            JsonNode read = reading.read(ReadRequest.get(at, path));
            // Only catalog rows have this field.
            boolean declarative = read.path("declarative").asBoolean(false);
            RedactedJson fit = RedactedJson.of(read, client.redactor());
            return new RawJson(
                    asked, new Part.Known<>(fit.json(), clock.instant()), fit.paths(), declarative);
        } catch (RequestFailedException u) {
            return new RawJson(asked, PartReader.unreadable(u), List.of());
        }
    }

    private JsonNode data(ReadRequest question) throws RequestFailedException {
        return client.ask(question).data();
    }

    /// Reads a table of all mounts, which can be larger than other answers may be.
    private static Optional<JsonNode> rowOf(JsonParser p, String key) {
        try (p) {
            ServerJson.toData(p);
            while (p.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean wanted = p.currentName().equals(key);
                p.nextToken();
                if (wanted) {
                    return Optional.of(p.readValueAsTree());
                }
                p.skipChildren();
            }
            return Optional.empty();
        }
    }

    private JsonNode inCatalog(ReadRequest question, Plugin row) throws RequestFailedException {
        return new CatalogReader(client, typed, namespace)
                .rows(r -> Optional.of(r).filter(one -> same(one, row))).stream()
                        .findFirst()
                        .orElseThrow(() -> noRow(question));
    }

    /// Old servers list names without versions, which say nothing more.
    private static boolean same(JsonNode row, Plugin plugin) {
        return row.path("type").asString("").equals(plugin.type().word())
                && row.path("name").asString("").equals(plugin.name())
                && row.has("version")
                && row.path("version").asString("").equals(plugin.build().version());
    }

    private static JsonNode first(JsonNode rows, Predicate<JsonNode> fits, ReadRequest question)
            throws RequestFailedException {
        return rows.valueStream().filter(fits).findFirst().orElseThrow(() -> noRow(question));
    }

    private static RequestFailedException noRow(ReadRequest question) {
        return new RequestFailedException(
                new VaultFailure.NotFound(question.tried(), "the list has no such row"));
    }

    private static boolean missing(RawJson result, Class<? extends VaultFailure> why) {
        return result.json() instanceof Part.Unreadable<String> u && why.isInstance(u.why());
    }
}
