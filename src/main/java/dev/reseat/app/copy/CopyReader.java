package dev.reseat.app.copy;

import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.ClusterCopy.CopiedMount;
import dev.reseat.practice.ClusterCopy.Plugin;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.json.FileKind;
import dev.reseat.profile.json.JsonReader;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads the copy of a cluster, which people also edit or generate. Brings each value into the form that servers list, or refuses
/// it, because the practice servers would lose its row.
final class CopyReader {
    /// Each node takes a port of this computer.
    private static final int MOST_NODES = 100;

    private static final int MOST_ROWS = 100_000;

    /// Longest name or path, in characters. The client leaves out longer ones.
    private static final int LONGEST = 1000;

    private final JsonReader json;
    private String real = "";
    private SimulatedServer server = SimulatedServer.OPENBAO_2_7_2;
    private String namespace = "";
    private int namespaceLine;
    private List<String> nodes = List.of();
    private List<Plugin> plugins = List.of();
    private List<CopiedMount> mounts = List.of();
    private List<Plugin> pins = List.of();

    private CopyReader(JsonReader json) {
        this.json = json;
    }

    /// @throws IOException if the text is anything else; the message is a clause about it
    static CopyFile read(String text) throws IOException {
        // The format comes first, because a later one may have other fields.
        if (!JsonReader.read(text, CopyReader::hasFormat)) {
            throw new IOException("it isn’t the copy of a cluster, because it lacks “format”");
        }
        return JsonReader.read(text, json -> new CopyReader(json).file());
    }

    private static boolean hasFormat(JsonReader json) throws IOException {
        if (json.isList()) {
            throw new IOException(
                    "it is a list, as of connections or a table, and not the copy of a cluster");
        }
        boolean[] found = {false};
        json.fields(name -> {
            if (name.equals(FileKind.FIELD)) {
                FileKind.COPY.check(json);
                found[0] = true;
            }
        });
        return found[0];
    }

    private CopyFile file() throws IOException {
        json.fields(
                name -> {
                    switch (name) {
                        case "real" -> real = name();
                        case "server" -> server = server();
                        case "namespace" -> {
                            namespace = namespace();
                            namespaceLine = json.line();
                        }
                        case "cluster" -> cluster();
                        default -> {}
                    }
                },
                "real",
                "server",
                "namespace",
                "cluster");
        if (!server.hasNamespaces() && mounts.stream().anyMatch(m -> !m.namespace().isEmpty())) {
            throw new IOException(
                    "a mount has a “namespace”, but %s has none".formatted(server.title()));
        }
        if (!namespace.isEmpty()
                && mounts.stream()
                        .noneMatch(m -> (m.namespace() + "/").startsWith(namespace + "/"))) {
            throw new IOException("no mount is in the “namespace” of line " + namespaceLine);
        }
        return new CopyFile(
                CopyFile.FORMAT,
                real,
                server.id(),
                namespace,
                new ClusterCopy(nodes, plugins, mounts, pins));
    }

    private SimulatedServer server() throws IOException {
        String id = name();
        String more = ", or “server” in line %d is misspelled".formatted(json.line());
        return Stream.of(SimulatedServer.values())
                .filter(known -> known.id().equalsIgnoreCase(id))
                .findFirst()
                .orElseThrow(() -> new FileKind.Newer(more));
    }

    private void cluster() throws IOException {
        json.fields(
                name -> {
                    switch (name) {
                        case "nodes" -> nodes = nodes();
                        case "plugins" -> plugins = plugins();
                        case "mounts" -> mounts = mounts();
                        case "pins" -> pins = pins();
                        default -> {}
                    }
                },
                "nodes",
                "plugins",
                "mounts",
                "pins");
    }

    private List<ClusterCopy.Plugin> plugins() throws IOException {
        return rows("plugins", _ -> plugin(), p -> List.of(p.type(), p.name(), p.version()));
    }

    private List<CopiedMount> mounts() throws IOException {
        return rows("mounts", _ -> mount(), m -> List.of(m.namespace(), m.path()));
    }

    private List<ClusterCopy.Plugin> pins() throws IOException {
        return rows("pins", _ -> plugin(), p -> List.of(p.type(), p.name()));
    }

    private List<String> nodes() throws IOException {
        List<String> all = json.list(MOST_NODES, "nodes", _ -> filled(name()));
        if (all.isEmpty() || all.stream().distinct().count() < all.size()) {
            throw json.mistake("must name at least one node, and each only once");
        }
        return all;
    }

    /// Refuses two different rows for one place, because one would replace the other.
    private <T> List<T> rows(
            String plural, JsonReader.Reading<T> row, Function<T, List<String>> place)
            throws IOException {
        Map<List<String>, T> byPlace = new HashMap<>();
        return json.list(
                MOST_ROWS,
                plural,
                _ -> {
                    int line = json.line();
                    T read = row.read(json);
                    if (!byPlace.computeIfAbsent(place.apply(read), _ -> read).equals(read)) {
                        String name = String.join(" ", place.apply(read)).strip();
                        throw new IOException(
                                "“%s” has %s twice, the second time in line %d"
                                        .formatted(plural, name, line));
                    }
                    return read;
                });
    }

    private Plugin plugin() throws IOException {
        Function<String, String> value = row("type", "name", "version", "sha256", "command");
        return new Plugin(
                value.apply("type"),
                value.apply("name"),
                value.apply("version"),
                value.apply("sha256"),
                value.apply("command"));
    }

    private CopiedMount mount() throws IOException {
        Function<String, String> value =
                row("namespace", "path", "plugin", "version", "running", "sha256");
        return new CopiedMount(
                value.apply("namespace"),
                value.apply("path"),
                value.apply("plugin"),
                value.apply("version"),
                value.apply("running"),
                value.apply("sha256"));
    }

    /// Returns the values of an object by name.
    private Function<String, String> row(String... fields) throws IOException {
        Map<String, String> values = new HashMap<>();
        json.fields(
                name -> {
                    if (List.of(fields).contains(name)) {
                        values.put(name, value(name));
                    }
                },
                fields);
        return name -> values.getOrDefault(name, "");
    }

    private String value(String field) throws IOException {
        return switch (field) {
            case "type" -> type();
            case "name" -> filled(name());
            case "namespace" -> namespace();
            case "path" -> path();
            case "version", "running" -> name().replaceFirst("^V?(?=\\d+\\.)", "v");
            case "sha256" -> name().toLowerCase(Locale.ROOT);
            case "command" -> json.text();
            default -> name();
        };
    }

    private String type() throws IOException {
        String word = name().toLowerCase(Locale.ROOT).replaceFirst("s$", "");
        if (Stream.of(PluginType.values()).noneMatch(type -> type.word().equals(word))) {
            throw json.mistake("must be auth, secret or database");
        }
        return word;
    }

    private String namespace() throws IOException {
        String path = new Namespace(name()).path();
        if (path.contains("//")
                || MountPath.leadsElsewhere(path)
                || path.chars().anyMatch(Character::isISOControl)) {
            throw json.mistake("must be a path such as team/payments");
        }
        return path;
    }

    /// Keeps blanks before the last slash, which servers allow.
    private String path() throws IOException {
        String bare = filled(text().stripTrailing().replaceFirst("^/+", ""));
        if (MountPath.leadsElsewhere(bare) || bare.matches("auth/?")) {
            throw json.mistake("must be a path such as payments/ or auth/corp/");
        }
        return bare.endsWith("/") ? bare : bare + "/";
    }

    private String name() throws IOException {
        return text().strip();
    }

    private String text() throws IOException {
        String text = json.text();
        if (text.length() > LONGEST) {
            throw json.mistake(String.format(Locale.US, "has more than %,d characters", LONGEST));
        }
        return text;
    }

    private String filled(String text) throws IOException {
        if (text.isEmpty()) {
            throw json.mistake("is empty");
        }
        return text;
    }
}
