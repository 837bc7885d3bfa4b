package dev.reseat.app.system;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// A library of Linux that JavaFX loads, and the packages that bring it. Other systems have everything that JavaFX needs.
///
/// @param debian package of Debian and Ubuntu
/// @param fedora package of Fedora and its relatives
public record SystemLibrary(String file, String debian, String fedora) {
    private static final SystemLibrary PANGO =
            new SystemLibrary("libpangoft2-1.0.so.0", "libpangoft2-1.0-0", "pango");

    /// Needed to draw text, with or without a display.
    public static final List<SystemLibrary> TEXT = List.of(PANGO);

    /// Needed to open a window.
    public static final List<SystemLibrary> WINDOW =
            List.of(
                    PANGO,
                    new SystemLibrary("libgtk-3.so.0", "libgtk-3-0", "gtk3"),
                    new SystemLibrary("libXtst.so.6", "libxtst6", "libXtst"));

    /// Needed to draw with the graphics card.
    public static final List<SystemLibrary> GRAPHICS =
            List.of(new SystemLibrary("libGL.so.1", "libgl1", "libglvnd-glx"));

    /// Index that the system's linker keeps of all libraries in its folders.
    private static final Path INDEX = Path.of("/etc/ld.so.cache");

    /// Returns a sentence that says how to install what is missing. Empty if everything is there.
    public static Optional<String> missing(List<SystemLibrary> needed) {
        if (!System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux")) {
            return Optional.empty();
        }
        String index = index();
        return sentence(
                needed.stream().filter(l -> !index.contains(l.file + "\0") && !l.loads()).toList());
    }

    static Optional<String> sentence(List<SystemLibrary> missing) {
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String files = missing.stream().map(SystemLibrary::file).collect(Collectors.joining(", "));
        String debian =
                missing.stream().map(SystemLibrary::debian).collect(Collectors.joining(" "));
        String fedora =
                missing.stream().map(SystemLibrary::fedora).collect(Collectors.joining(" "));
        return Optional.of(
                "%s %s missing. Debian, Ubuntu: sudo apt install %s. Fedora: sudo dnf install %s."
                        .formatted(files, missing.size() == 1 ? "is" : "are", debian, fedora));
    }

    /// Reading the index takes a millisecond, loading the libraries a tenth of a second.
    private static String index() {
        try {
            return Files.readString(INDEX, StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }

    /// Asks the linker itself, which also searches folders that the index doesn't have.
    @SuppressWarnings("restricted")
    private boolean loads() {
        try {
            SymbolLookup.libraryLookup(file, Arena.global());
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
