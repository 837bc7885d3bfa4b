package dev.reseat.release;

import dev.reseat.vault.TextFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A release's list of SHA-256 sums, as `sha256sum` writes it on Linux or `sha256` on BSD.
final class ChecksumList {
    /// In bytes; enough for 7,000 files.
    private static final int LARGEST = 1_000_000;

    private static final Pattern GNU =
            Pattern.compile("(?i)\\\\?(?:sha256:)?(?<sum>[0-9a-f]{64})(?:\\s++\\*?(?<file>.+))?");
    private static final Pattern BSD =
            Pattern.compile("(?i)\\\\?SHA2?-?256 ?\\((?<file>.+)\\) ?= ?(?<sum>[0-9a-f]{64})");
    private static final Pattern NAME = Pattern.compile("(?i)sha-?256|sha\\d*sums?|checksum");

    private final String name;
    private final List<Line> lines;
    private final Set<String> sums = new HashSet<>();
    private final Map<String, Set<String>> sumsByFile = new HashMap<>();

    record Line(String file, String sha256) {}

    private ChecksumList(String name, List<Line> lines) {
        this.name = name;
        this.lines = lines;
        for (Line line : lines) {
            sums.add(line.sha256());
            sumsByFile
                    .computeIfAbsent(FileNames.published(line.file()), _ -> new HashSet<>())
                    .add(line.sha256());
        }
    }

    /// Returns the name of its file.
    String name() {
        return name;
    }

    List<Line> lines() {
        return lines;
    }

    /// Reads a file. Empty if it has no SHA-256 sum, or can't be read.
    static Optional<ChecksumList> read(Path file) {
        String name = FileNames.of(file);
        try {
            List<Line> lines =
                    TextFile.decode(TextFile.bytes(file, LARGEST))
                            .lines()
                            .flatMap(line -> line(line.strip(), name).stream())
                            .toList();
            return lines.isEmpty() ? Optional.empty() : Optional.of(new ChecksumList(name, lines));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// A sum without a name is that of the file after which the list is named: `a.zip.sha256`.
    private static Optional<Line> line(String text, String list) {
        Matcher gnu = GNU.matcher(text);
        Matcher found = gnu.matches() ? gnu : BSD.matcher(text);
        if (!found.matches()) {
            return Optional.empty();
        }
        String file =
                Optional.ofNullable(found.group("file"))
                        .filter(name -> !name.equals("-"))
                        .orElseGet(() -> list.replaceFirst("(?i)[._-](?:sha-?256|checksum).*", ""));
        return Optional.of(
                new Line(FileNames.shown(file), found.group("sum").toLowerCase(Locale.ROOT)));
    }

    /// Returns true if a file is named like a list.
    static boolean named(Path file) {
        return NAME.matcher(FileNames.of(file)).find();
    }

    /// Reads the lists in a file's folder. A folder that can't be listed has none.
    static List<ChecksumList> beside(Path file) {
        List<ChecksumList> all = new ArrayList<>();
        try (DirectoryStream<Path> folder =
                Files.newDirectoryStream(
                        file.toAbsolutePath().resolveSibling("."),
                        other -> named(other) && Files.isRegularFile(other))) {
            folder.forEach(other -> read(other).ifPresent(all::add));
        } catch (IOException | DirectoryIteratorException _) {
            return List.of();
        }
        all.sort(Comparator.comparing(ChecksumList::name));
        return all;
    }

    /// Returns true if the list has this sum for the file. A file that it doesn't name may have been renamed.
    boolean confirms(String file, String sha256) {
        return sumsByFile.getOrDefault(FileNames.published(file), sums).contains(sha256);
    }

    boolean names(String file) {
        return sumsByFile.containsKey(FileNames.published(file));
    }
}
