package dev.reseat.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.json.JsonMapper;

/// The program of a real external plugin.
///
/// @param type `secret` or `auth`, as in the catalog's paths
/// @param name its name in the catalog
/// @param version the version that it reports, with `v`; empty if it reports none
/// @param file the built program
public record PluginFile(String type, String name, String version, Path file) {
    private static final JsonMapper JSON = new JsonMapper();

    /// The programs are large, and most tests register the same ones.
    private static final Map<Written, String> SUMS = new ConcurrentHashMap<>();

    private record Written(Path file, long at) {}

    /// The file name under which it is registered: `command`.
    public String command() {
        return String.valueOf(file.getFileName());
    }

    /// The SHA-256 of the program in lower-case hex.
    public String sha256() {
        return SUMS.computeIfAbsent(
                new Written(file, file.toFile().lastModified()), _ -> Folders.sha256(file));
    }

    /// Copies the program into plugin directories. Doesn't disturb a running plugin of that name.
    public void installInto(Path... pluginDirectories) {
        for (Path directory : pluginDirectories) {
            place(directory, new byte[0]);
        }
    }

    /// Copies the program with one additional byte at its end. It still runs, but has another SHA-256.
    ///
    /// Returns that SHA-256.
    public String installAlteredInto(Path pluginDirectory) {
        return installAlteredInto(pluginDirectory, 1);
    }

    /// Copies the program with `more` additional bytes at its end. Each number gives another SHA-256.
    public String installAlteredInto(Path pluginDirectory, int more) {
        return Folders.sha256(place(pluginDirectory, new byte[more]));
    }

    /// Deletes the program. A running plugin continues.
    public void removeFrom(Path pluginDirectory) {
        delete(pluginDirectory.resolve(command()));
    }

    /// Changes how this plugin behaves in one plugin directory, from its next start or call on. Only works for plugins of
    /// [LabPlugins].
    public void steer(Path pluginDirectory, Steering steering) {
        try {
            Path fresh = Files.createTempFile(pluginDirectory, "steering-", ".tmp");
            Files.write(fresh, JSON.writeValueAsBytes(steering.json()));
            Files.move(fresh, control(pluginDirectory), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Restores the normal behavior.
    public void unsteer(Path pluginDirectory) {
        delete(control(pluginDirectory));
    }

    private Path control(Path pluginDirectory) {
        return pluginDirectory.resolve(command() + ".ctl");
    }

    private Path place(Path directory, byte[] more) {
        try {
            Path fresh = Files.createTempFile(directory, "placing-", ".tmp");
            Files.copy(file, fresh, StandardCopyOption.REPLACE_EXISTING);
            Files.write(fresh, more, StandardOpenOption.APPEND);
            Folders.makeExecutable(fresh);
            // Moved, not copied: a running program's file can't be written.
            return Files.move(fresh, directory.resolve(command()), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
