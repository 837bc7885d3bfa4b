package dev.reseat.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Hands connections on as files. Blocks.
public interface ConnectionFiles {
    /// Returns the content of a file with these connections.
    byte[] content(List<SavedConnection> connections);

    /// Reads a file that somebody handed on. Leaves out what is not known here.
    ///
    /// @param remark receives a sentence about entries that are left out
    /// @throws IOException if it can't be read or has no connections; the message is a clause for the user
    List<SavedConnection> read(Path file, Consumer<String> remark) throws IOException;
}
