package dev.reseat.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Exports and imports connections as files. Blocks.
public interface ConnectionFiles {
    /// Returns the content of a file with these connections.
    byte[] content(List<SavedConnection> connections);

    /// Reads a file to import. Leaves out unknown fields.
    ///
    /// @param remark receives a sentence about entries that are left out
    /// @throws IOException if it can't be read or has no connections; the message is a clause for the user
    List<SavedConnection> read(Path file, Consumer<String> remark) throws IOException;
}
