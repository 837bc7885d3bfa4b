package dev.reseat.app;

import dev.reseat.profile.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Opens the folders for a window or a command.
final class UserFolders {
    private UserFolders() {}

    /// Finds the user's folders, and creates the one for history and log.
    static Directories open(@Nullable Path data, Map<String, String> environment) {
        Directories folders =
                Directories.of(
                        data,
                        System.getProperty("os.name", ""),
                        environment,
                        Path.of(System.getProperty("user.home", ".")));
        try {
            folders.makeState();
        } catch (IOException e) {
            Terminal.err(
                    "The folder %s cannot be created (%s), so reloads cannot be recorded and will not start."
                            .formatted(folders.state(), e.getMessage()));
        }
        return folders;
    }
}
