package dev.reseat.app.system;

import dev.reseat.profile.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Opens the folders for a window or a command.
public final class UserFolders {
    private UserFolders() {}

    /// Finds the user's folders, and creates the one for history and log.
    public static Directories open(@Nullable Path data, Map<String, String> environment) {
        Path home = Directories.ownHome(System.getProperty("user.home", ""), environment);
        // Libraries keep their caches there too.
        System.setProperty("user.home", home.toString());
        Directories folders =
                Directories.of(data, System.getProperty("os.name", ""), environment, home);
        trouble(folders)
                .ifPresent(why ->
                        Terminal.err(
                                why
                                        + ", so Reseat can’t record a reload, and starts none. Name another folder with --data DIR."));
        return folders;
    }

    /// Finds the user's own `connections.json`, whichever folders are open. Creates nothing.
    public static Path ownConnections(Map<String, String> environment) {
        return Directories.of(
                        null,
                        System.getProperty("os.name", ""),
                        environment,
                        Path.of(System.getProperty("user.home", "")))
                .connectionsFile();
    }

    /// Returns why the folder takes no files, as a clause.
    private static Optional<String> trouble(Directories folders) {
        if (folders.lacksHome()) {
            return Optional.of("This user has no home folder");
        }
        try {
            folders.makeState();
        } catch (IOException e) {
            return Optional.of(
                    "The folder %s can’t be created (%s)"
                            .formatted(folders.state(), e.getMessage()));
        }
        return Files.isWritable(folders.state())
                ? Optional.empty()
                : Optional.of("The folder %s can’t be written".formatted(folders.state()));
    }
}
