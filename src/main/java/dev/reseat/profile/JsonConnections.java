package dev.reseat.profile;

import dev.reseat.profile.json.JsonFields;
import dev.reseat.profile.json.JsonFile;
import dev.reseat.profile.json.JsonReader;
import dev.reseat.text.TextFile;
import dev.reseat.vault.address.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Exports and imports connections in the format of `connections.json`.
public final class JsonConnections implements ConnectionFiles {
    private static final String READ_ONLY = "readOnly";

    /// The name under which files up to 0.9.8 have the address of a connection with a tunnel.
    private static final String TUNNELED = "addressInTunnel";

    /// Each one is a card in every window. More would freeze the windows for seconds.
    private static final int MOST_IMPORTED = 500;

    /// Longest imported text, in characters. Longer ones would block the window while it lays them out.
    private static final int LONGEST_TEXT = 10_000;

    private static final List<String> PATHS = List.of("ca", "clientCertificate", "clientKey");

    /// The names of all fields by their [#bare(String)] form, and other names that tools use.
    private static final Map<String, String> NAMES = fieldsByBareName();

    static Map<String, Object> fields(SavedConnection connection, JsonFields unknown) {
        Map<String, String> texts = connection.texts();
        unknown.texts().forEach(texts::putIfAbsent);
        return unknown.with(texts);
    }

    /// Returns the usual name of a field, however a person or tool spells it. Leaves unknown names as they are.
    static String usual(String name) {
        return saysReadOnly(name) ? READ_ONLY : NAMES.getOrDefault(bare(name), name);
    }

    private static String bare(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    private static Map<String, String> fieldsByBareName() {
        Map<String, String> fields =
                new HashMap<>(Map.of("url", "address", bare(TUNNELED), "address"));
        SavedConnection.FIELDS.forEach(field -> fields.putIfAbsent(bare(field), field));
        return fields;
    }

    private static boolean saysReadOnly(String name) {
        return bare(name).contains("readonly");
    }

    static Map<String, String> texts(JsonFields fields) {
        Map<String, String> texts = new HashMap<>(fields.texts());
        stated(fields)
                .forEach((name, value) -> {
                    if (saysReadOnly(name) && !SavedConnection.isNo(value)) {
                        texts.put(READ_ONLY, "true");
                    }
                });
        return texts;
    }

    /// Returns the values of all fields that have one, by name.
    private static Map<String, String> stated(JsonFields fields) {
        Map<String, String> all = new TreeMap<>(fields.json());
        all.putAll(fields.texts());
        all.values().removeIf(value -> value.isBlank() || value.equals("null"));
        return all;
    }

    /// Returns the names of fields that Reseat doesn't use, or not in this form.
    private static Set<String> unknown(JsonFields fields) {
        Set<String> names = stated(fields).keySet();
        names.removeIf(name ->
                saysReadOnly(name)
                        || (SavedConnection.FIELDS.contains(name)
                                && fields.texts().containsKey(name)));
        return names;
    }

    /// Leaves out the cluster's identity, because a file must not vouch for a cluster.
    private static SavedConnection shared(SavedConnection connection) {
        return connection.knowing(ClusterIdentity.UNKNOWN);
    }

    @Override
    public byte[] content(List<SavedConnection> connections) {
        return JsonFile.bytes(
                connections.stream()
                        .map(JsonConnections::shared)
                        .map(c -> fields(c, JsonFields.NONE))
                        .toList());
    }

    @Override
    public List<SavedConnection> read(Path file, Consumer<String> remark) throws IOException {
        List<JsonFields> read =
                JsonFields.parse(JsonReader.decode(TextFile.bytes(file)), MOST_IMPORTED).stream()
                        .map(f -> f.renamed(JsonConnections::usual))
                        .toList();
        Set<String> unknown = new TreeSet<>();
        for (JsonFields fields : read) {
            fields.texts().replaceAll((_, text) -> text.strip());
            for (String name : SavedConnection.FIELDS) {
                int longest = name.equals("address") ? NodeAddress.LONGEST : LONGEST_TEXT;
                if (fields.texts().getOrDefault(name, "").length() > longest) {
                    throw JsonReader.tooMany(longest, "characters in one “" + name + "”");
                }
            }
            for (String name : PATHS) {
                if (fields.texts().getOrDefault(name, "").matches("(?s).*\\p{Cntrl}.*")) {
                    throw new IOException("“" + name + "” needs each backslash twice");
                }
            }
            // Any of them can mean read-only: "ro", "access", "Nur lesen".
            Set<String> here = unknown(fields);
            if (!here.isEmpty()) {
                fields.texts().putIfAbsent(READ_ONLY, "true");
                unknown.addAll(here);
            }
        }
        List<SavedConnection> found =
                read.stream()
                        .map(JsonConnections::texts)
                        .map(SavedConnection::typed)
                        .map(JsonConnections::shared)
                        .filter(c -> !c.address().isEmpty())
                        .toList();
        if (found.isEmpty()) {
            throw new IOException("no entry has an address");
        }
        if (found.size() < read.size()) {
            remark.accept(
                    "Left out because they have no address: " + (read.size() - found.size()) + ".");
        }
        if (!unknown.isEmpty()) {
            remark.accept(
                    "Connections with unknown fields (%s) are read-only, unless the file has “readOnly”: false for them."
                            .formatted(
                                    unknown.stream().limit(10).collect(Collectors.joining(", "))));
        }
        return found;
    }
}
