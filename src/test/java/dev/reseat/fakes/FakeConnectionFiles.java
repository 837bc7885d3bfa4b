package dev.reseat.fakes;

import dev.reseat.profile.ConnectionFiles;
import dev.reseat.profile.SavedConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Files with connections that exist only in memory. Their content is the connections' names.
public final class FakeConnectionFiles implements ConnectionFiles {
    private final Map<Path, List<SavedConnection>> files = new HashMap<>();

    public FakeConnectionFiles with(Path file, List<SavedConnection> connections) {
        files.put(file, connections);
        return this;
    }

    @Override
    public byte[] content(List<SavedConnection> connections) {
        return String.join(",", connections.stream().map(SavedConnection::name).toList())
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<SavedConnection> read(Path file, Consumer<String> remark) throws IOException {
        List<SavedConnection> found = files.get(file);
        if (found == null) {
            throw new IOException("no such file");
        }
        return found;
    }
}
