package dev.reseat.app.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Finds native libraries in an image with its own Java runtime.
public final class NativeLibraries {
    private NativeLibraries() {}

    /// Points SQLite and JNA to their libraries next to the runtime, if these exist. Otherwise they unpack copies into the user's
    /// folders, and SQLite starts a process to identify the system.
    public static void find() {
        String name = System.mapLibraryName("sqlitejdbc");
        // The folder differs between systems.
        for (String folder : List.of("lib", "bin")) {
            Path beside = Path.of(System.getProperty("java.home", ""), folder);
            if (Files.isRegularFile(beside.resolve(name))) {
                System.setProperty("org.sqlite.lib.path", beside.toString());
                System.setProperty("org.sqlite.lib.name", name);
                // Searched for old copies at every start. The usual one, /tmp, can be large.
                System.setProperty("org.sqlite.tmpdir", beside.toString());
                System.setProperty("jna.boot.library.path", beside.toString());
            }
        }
    }
}
