package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// Reads the plugin catalog from its rows (`detailed`). Servers before 1.12 only list names.
public record CatalogReader(ReadClient client, NodeAddress at, Namespace namespace) {
    private static final String PATH = "sys/plugins/catalog";

    /// Reads the rows, and the pins if this server supports them.
    public Catalog read(boolean pins) throws RequestFailedException {
        List<Plugin> rows = rows(CatalogReader::plugin);
        if (!pins) {
            return new Catalog(rows, List.of());
        }
        try {
            return new Catalog(rows, new PinReader(client, at, namespace).all());
        } catch (RequestFailedException u) {
            return switch (u.why()) {
                case VaultFailure.NotOffered _, VaultFailure.NotFound _ ->
                        new Catalog(rows, List.of());
                // An unreadable pin may decide what starts next.
                default -> Catalog.withoutPins(rows, u.why().brief());
            };
        }
    }

    /// Reads the catalog in the root, because all namespaces share one. A token of a child namespace may only read it
    /// there.
    ///
    /// @param row converts a row of the server; empty for one that isn't needed
    <T> List<T> rows(Function<JsonNode, Optional<T>> row) throws RequestFailedException {
        ReadRequest q = ReadRequest.get(at, PATH);
        try {
            return client.list(q, p -> rows(p, row));
        } catch (RequestFailedException u) {
            if (namespace.root() || !(u.why() instanceof VaultFailure.Denied)) {
                throw u;
            }
            return client.list(q.in(namespace), p -> rows(p, row));
        }
    }

    /// Keeps only the converted rows, because a catalog can be long.
    private static <T> List<T> rows(JsonParser p, Function<JsonNode, Optional<T>> row) {
        List<T> detailed = new ArrayList<>();
        List<T> named = new ArrayList<>();
        boolean details = false;
        try (p) {
            ServerJson.toData(p);
            while (p.nextToken() == JsonToken.PROPERTY_NAME) {
                String key = p.currentName();
                if (p.nextToken() != JsonToken.START_ARRAY) {
                    p.skipChildren();
                    continue;
                }
                boolean these = key.equals("detailed");
                details |= these;
                while (p.nextToken() != JsonToken.END_ARRAY) {
                    JsonNode item = p.readValueAsTree();
                    JsonNode one = these ? item : onlyNamed(key, item);
                    if (nameable(one)) {
                        row.apply(one).ifPresent((these ? detailed : named)::add);
                    }
                }
            }
        }
        return details ? detailed : named;
    }

    private static JsonNode onlyNamed(String type, JsonNode name) {
        return JsonNodeFactory.instance.objectNode().put("type", type).set("name", name);
    }

    private static boolean nameable(JsonNode row) {
        return ServerJson.whole(row.path("name").asString(""))
                && ServerJson.whole(row.path("version").asString(""));
    }

    private static Optional<Plugin> plugin(JsonNode row) {
        return type(row.path("type").asString(""))
                .map(type ->
                        new Plugin(
                                type,
                                row.path("name").asString(""),
                                new PluginBuild(
                                        row.path("version").asString(""),
                                        row.path("sha256").asString("")),
                                row.path("builtin").asBoolean(false),
                                row.path("deprecation_status").asString("")));
    }

    static Optional<PluginType> type(String word) {
        return Arrays.stream(PluginType.values()).filter(t -> t.word().equals(word)).findFirst();
    }
}
