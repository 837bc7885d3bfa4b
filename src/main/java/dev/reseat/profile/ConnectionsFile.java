package dev.reseat.profile;

import dev.reseat.profile.json.JsonFields;
import dev.reseat.profile.json.JsonFile;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The user's `connections.json`. Blocks.
public final class ConnectionsFile {
    private static final System.Logger LOG = System.getLogger(ConnectionsFile.class.getName());

    private final JsonFile file;

    /// The entries as they were read, with fields that only a newer version knows.
    private final List<JsonFields> stored;

    private final String unmarked;

    private ConnectionsFile(JsonFile file, List<JsonFields> stored, String unmarked) {
        this.unmarked = unmarked;
        this.file = file;
        this.stored = stored;
    }

    /// Reads the file. A missing or unreadable one has no connections.
    ///
    /// @param trouble receives a sentence if the file can't be read
    public static ConnectionsFile read(Path path, Consumer<String> trouble) {
        JsonFile file = new JsonFile(path);
        List<String> unread = new ArrayList<>();
        List<JsonFields> stored =
                file.readList(unread::add).stream()
                        .map(f -> f.renamed(JsonConnections::usual))
                        .toList();
        unread.forEach(trouble);
        String cure =
                Files.exists(path)
                        ? "Repair or remove the file, and start Reseat again."
                        : "Get access to its folder, or name another one with --data DIR.";
        return new ConnectionsFile(
                file,
                stored,
                unread.isEmpty()
                        ? ""
                        : "Reseat can’t read %s, so it can’t tell whether you marked this cluster as production or read-only. %s"
                                .formatted(path, cure));
    }

    /// Returns why no cluster may be changed, as sentences. Empty if the file was read, or doesn't exist.
    public String unmarked() {
        return unmarked;
    }

    /// Returns the connections that the file had when it was read, in the user's order.
    public List<SavedConnection> connections() {
        return stored.stream().map(JsonConnections::texts).map(SavedConnection::of).toList();
    }

    /// Replaces all connections.
    ///
    /// @return empty on success, otherwise a sentence for the user
    public String write(List<SavedConnection> all) {
        try {
            file.write(all.stream().map(c -> JsonConnections.fields(c, before(c))).toList());
            return "";
        } catch (IOException e) {
            LOG.log(Level.WARNING, "connections not written", e);
            return "Your connections couldn’t be saved (%s). Changes last until Reseat ends."
                    .formatted(e.getMessage());
        }
    }

    /// Lets all connections take whichever cluster answers next.
    ///
    /// @return empty on success, otherwise a sentence for the user
    public String forgetClusters() {
        List<SavedConnection> all = connections();
        return all.stream().anyMatch(c -> c.cluster().known())
                ? write(all.stream().map(c -> c.knowing(ClusterIdentity.UNKNOWN)).toList())
                : "";
    }

    /// Returns the unknown fields of a stored connection, which may have got another name or address.
    private JsonFields before(SavedConnection connection) {
        return stored.stream()
                .filter(f -> connection.name().equals(f.texts().get("name")))
                .findFirst()
                .or(() ->
                        stored.stream()
                                .filter(f -> connection.address().equals(f.texts().get("address")))
                                .findFirst())
                .orElse(JsonFields.NONE)
                .without(SavedConnection.FIELDS);
    }
}
