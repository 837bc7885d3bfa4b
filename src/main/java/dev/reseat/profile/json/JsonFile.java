package dev.reseat.profile.json;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import dev.reseat.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Stores named texts as one JSON object, or as a list of them.
public final class JsonFile {
    private static final System.Logger LOG = System.getLogger(JsonFile.class.getName());

    private static final int MOST_ENTRIES = 10_000;

    private final Path file;

    /// The new name of a file that can't be used. Null if it can.
    private @Nullable Path aside;

    /// The object as it was read last.
    private JsonFields last = JsonFields.NONE;

    public JsonFile(Path file) {
        this.file = file;
    }

    /// Reads one object. Empty if the file doesn't exist. An unreadable file stays until another one is written, and is then renamed.
    ///
    /// @param trouble receives a sentence if the file could not be read
    public Map<String, String> read(Consumer<String> trouble) {
        last = readList(trouble).stream().findFirst().orElse(JsonFields.NONE);
        return last.texts();
    }

    /// Reads a list of objects in the same way.
    public List<JsonFields> readList(Consumer<String> trouble) {
        aside = null;
        if (TextFile.absent(file)) {
            return List.of();
        }
        try {
            return JsonFields.parse(JsonReader.decode(TextFile.bytes(file)), MOST_ENTRIES);
        } catch (IOException e) {
            aside = free(e instanceof FileKind.Newer ? ".newer" : ".broken");
            String renames =
                    Files.exists(file)
                            ? ", and renames it to %s before it writes a new one"
                                    .formatted(aside.getFileName())
                            : "";
            trouble.accept(
                    "%s can’t be used: %s. Reseat starts without it%s."
                            .formatted(file.getFileName(), e.getMessage(), renames));
            return List.of();
        }
    }

    /// Returns a name that no earlier file has.
    private Path free(String ending) {
        String name = file.getFileName() + ending;
        Path free = file.resolveSibling(name);
        for (int i = 2; Files.exists(free); i++) {
            free = file.resolveSibling(name + "-" + i);
        }
        return free;
    }

    /// Writes one object. Keeps what the file has besides texts.
    ///
    /// @return false if that failed, which is logged
    public boolean write(Map<String, String> texts) {
        try {
            writeValue(last.with(new TreeMap<>(texts)));
            return true;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, file + " not written", e);
            return false;
        }
    }

    public void write(List<Map<String, Object>> objects) throws IOException {
        writeValue(objects);
    }

    private void writeValue(Object value) throws IOException {
        if (aside != null && Files.exists(file)) {
            Files.move(file, aside);
        }
        aside = null;
        Files.createDirectories(file.getParent());
        replace(file, bytes(value));
    }

    /// Writes a new file and moves it into place, so that a crash or a full disk leaves either the old or the new version. Links
    /// and rights stay.
    public static void replace(Path file, byte[] content) throws IOException {
        boolean there = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        Path place = Files.isRegularFile(file) ? file.toRealPath() : file;
        Path next = place.resolveSibling(place.getFileName() + ".reseat-new");
        if (there && !copied(place, next)) {
            Files.write(file, content);
            return;
        }
        try {
            Files.write(next, content);
            Files.move(next, place, REPLACE_EXISTING, ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /// Creates a file with the same rights. Returns false if that is impossible, and for a device or a pipe.
    private static boolean copied(Path file, Path next) throws IOException {
        if (!Files.isRegularFile(file)
                || !Files.isWritable(file)
                || !Files.isWritable(file.getParent())) {
            return false;
        }
        Files.copy(file, next, COPY_ATTRIBUTES, REPLACE_EXISTING);
        boolean same = owners(next).equals(owners(file));
        if (!same) {
            Files.delete(next);
        }
        return same;
    }

    /// Reads the owner and, except on Windows, the group.
    private static Map<String, Object> owners(Path file) throws IOException {
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        return Files.readAttributes(file, posix ? "posix:owner,group" : "owner:owner");
    }

    /// Creates the mapper on demand, because a start without changes doesn't need it.
    public static byte[] bytes(Object value) {
        return JsonMapper.builder()
                .enable(SerializationFeature.INDENT_OUTPUT)
                .build()
                .writeValueAsBytes(value);
    }
}
