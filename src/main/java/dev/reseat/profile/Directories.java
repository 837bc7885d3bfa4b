package dev.reseat.profile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Folders for settings and data: the system's usual ones, or one that the user has chosen.
///
/// @param home where the CLIs keep their token file and configuration
/// @param settings small files with the user's preferences
/// @param state journal, locks and logs
public record Directories(Path home, Path settings, Path state) {
    /// The home of a user who has none. Nothing can be created below it.
    private static final Path NO_HOME = Path.of("/dev/null");

    /// Finds the folders of this system. Creates none.
    ///
    /// @param given one folder for everything; null for the system's usual ones
    /// @param system the property `os.name`
    /// @param account the property `user.home`
    public static Directories of(
            @Nullable Path given, String system, Map<String, String> environment, Path account) {
        return of(given, system, environment, account, Directories::isClosedHomeOfAnother);
    }

    /// @param foreign returns true for a home that can't hold this user's settings
    static Directories of(
            @Nullable Path given,
            String system,
            Map<String, String> environment,
            Path account,
            Predicate<Path> foreign) {
        Path home = ownHome(account.toString(), environment);
        String os = system.toLowerCase(Locale.ROOT);
        // Unlike Java, the CLIs use HOME, even on Windows.
        // A value that Java can't decode is ignored.
        Path clis =
                absolute(environment.getOrDefault("HOME", ""))
                        .filter(Files::isDirectory)
                        .orElse(home);
        if (given != null) {
            return new Directories(clis, given, given);
        }
        if (os.contains("win")) {
            return new Directories(
                    clis,
                    folder(environment, "APPDATA", home.resolve("AppData/Roaming")),
                    folder(environment, "LOCALAPPDATA", home.resolve("AppData/Local")));
        }
        if (os.contains("mac")) {
            Path support = home.resolve("Library/Application Support/reseat");
            return new Directories(clis, support, support);
        }
        Path settings = folder(environment, "XDG_CONFIG_HOME", home.resolve(".config"));
        if (settings.startsWith(home) && foreign.test(home)) {
            settings = NO_HOME.resolve("reseat");
        }
        return new Directories(
                clis,
                settings,
                folder(environment, "XDG_STATE_HOME", home.resolve(".local/state")));
    }

    /// A job can inherit the home of whoever started it. Its own user may have no name, so the process tells who that is.
    private static boolean isClosedHomeOfAnother(Path home) {
        try {
            return !Files.isExecutable(home)
                    && !Files.getOwner(home).equals(Files.getOwner(Path.of("/proc/self")));
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the home for Reseat's own files. Java calls it `?` if the system doesn't list the user, as in containers.
    ///
    /// @param account the property `user.home`
    public static Path ownHome(String account, Map<String, String> environment) {
        return absolute(account)
                .or(() -> absolute(environment.getOrDefault("HOME", "")))
                .orElse(NO_HOME);
    }

    /// Returns true if history and log have no place, because the user has no home.
    public boolean lacksHome() {
        return state.startsWith(NO_HOME);
    }

    private static Path folder(Map<String, String> environment, String variable, Path usual) {
        String value = environment.getOrDefault(variable, "");
        return absolute(value).orElse(usual).resolve("reseat");
    }

    /// Ignores a path that isn't absolute, as XDG requires, and one that is invalid.
    private static Optional<Path> absolute(String value) {
        try {
            return Optional.of(Path.of(value)).filter(Path::isAbsolute);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /// Creates the folder for journal, locks and log.
    public void makeState() throws IOException {
        makePrivate(state);
    }

    /// Creates a folder that only its owner can access, because it contains server text. Leaves an existing one unchanged.
    public static void makePrivate(Path folder) throws IOException {
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(folder);
        }
    }

    public Path settingsFile() {
        return settings.resolve("settings.json");
    }

    public Path looksFile() {
        return settings.resolve("looks.json");
    }

    public Path connectionsFile() {
        return settings.resolve("connections.json");
    }

    /// Certificates that the user's environment has as text.
    public Path certificates() {
        return settings.resolve("certificates");
    }

    public Path journalFile() {
        return state.resolve("journal.db");
    }

    /// Mounts of rehearsals that may have to be removed.
    public Path temporaryMountsFile() {
        return state.resolve("rehearsals.json");
    }

    /// The snapshots of clusters from when the user was last connected.
    public Path seenClusters() {
        return state.resolve("seen");
    }

    public Path logFile() {
        return state.resolve("reseat.log");
    }
}
