package dev.reseat.release;

import dev.reseat.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import java.util.stream.Stream;

/// A release's list of SHA-256 or SHA-512 sums, as `sha256sum`, BSD's `sha256` or PowerShell's `Get-FileHash` writes it.
final class ChecksumList {
    /// In bytes; enough for 7,000 files.
    private static final int LARGEST = 1_000_000;

    /// In bytes, for all lists of a folder or a selection. Their lines stay in memory.
    private static final int LARGEST_TOTAL = 10_000_000;

    /// In digits. Only its length tells the algorithm of a sum.
    private static final int SHA256_LENGTH = 64;

    private static final String SHA = "SHA(?:2-|-)?(?:256|512)";
    private static final String SUM = "(?<sum>[0-9a-f]{64}|[0-9a-f]{128})";
    private static final List<Pattern> FORMS =
            Stream.of(
                            "\\\\?(?:" + SHA + "[:\\s]\\s*+)?" + SUM + "(?:\\s++\\*?(?<file>.+))?",
                            "\\\\?" + SHA + " ?\\((?<file>.+)\\) ?= ?" + SUM)
                    .map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE))
                    .toList();

    /// Names of the lists that Reseat uses automatically if they are beside a file.
    private static final Pattern USUAL_NAME =
            Pattern.compile("(?i)sha-?(?:256|512)|sha\\d*sum|checksum");

    private static final String WORD =
            "(?:sha-?\\d+|md5|b[23]|blake\\w*|sums?|hash(?:es)?|digests?)(?:sums?)?";

    /// Such a word in the middle of a name usually belongs to the plugin's name: `secrets-b2_1.0.sbom.json`.
    private static final Pattern UNUSUAL_NAME =
            Pattern.compile("(?i)^" + WORD + "(?![a-z\\d])|(?<![a-z])" + WORD + "(?:\\.[a-z]+)?$");

    /// Manuals, bills of materials and configurations mention sums without being lists.
    private static final Pattern DOCUMENT =
            Pattern.compile(
                    "(?i)^(?:readme|changelog)|\\.(?:md|rst|adoc|spdx|sbom|ya?ml|toml|hcl|tf|rb)$");

    /// These algorithms have sums of the same lengths.
    private static final Pattern OTHER_ALGORITHM =
            Pattern.compile(
                    "(?i)(?:^|[._-])(?:(?:b[23]|blake\\w*)(?:sums?)?|sha3-?\\d+\\w*)(?:\\.txt)?$");

    /// A sum in any form. The 40 digits of SHA-1 need more signs, because release notes name commits with as many.
    private static final Pattern ANY_SUM =
            Pattern.compile(
                    "(?im)[0-9a-f]{56}|^[0-9a-f]{32,40}(?: [ *]|\\s*$)|^\\W*(?:md5|sha-?\\d+)\\b.{0,300}[0-9a-f]{32}");

    private final Path path;
    private final List<Entry> lines;
    private final Set<String> sums = new HashSet<>();
    private final Map<String, Set<String>> sumsByFile = new HashMap<>();

    record Entry(String file, String sum) {
        boolean sha256() {
            return sum.length() == SHA256_LENGTH;
        }
    }

    private ChecksumList(Path path, List<Entry> lines) {
        this.path = path;
        this.lines = lines;
        for (Entry line : lines) {
            sums.add(line.sum());
            sumsByFile
                    .computeIfAbsent(FileNames.published(line.file()), _ -> new HashSet<>())
                    .add(line.sum());
        }
    }

    /// Returns the name of its file.
    String name() {
        return FileNames.of(path);
    }

    Path path() {
        return path;
    }

    List<Entry> lines() {
        return lines;
    }

    boolean hasSha512() {
        return !lines.stream().allMatch(Entry::sha256);
    }

    /// Reads a file. Empty if it has no SHA-256 or SHA-512 sum, or can't be read.
    static Optional<ChecksumList> read(Path file) {
        String name = FileNames.of(file);
        if (OTHER_ALGORITHM.matcher(name).find()) {
            return Optional.empty();
        }
        try {
            List<Entry> lines =
                    TextFile.decode(TextFile.bytes(file, LARGEST))
                            .lines()
                            .flatMap(line -> line(line.strip(), name).stream())
                            .toList();
            return lines.isEmpty() ? Optional.empty() : Optional.of(new ChecksumList(file, lines));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Refuses files that are too large together, before any is read as a list.
    ///
    /// @param subject names them for the user
    static void checkTotal(List<Path> files, String subject) throws ReleaseException {
        long total = 0;
        for (Path file : files) {
            total += mayBeList(file) ? file.toFile().length() : 0;
            if (total > LARGEST_TOTAL) {
                throw new ReleaseException(
                        ReleaseException.Code.TOO_LARGE,
                        "%s are larger than %s MB together, which is the limit. Choose the program or archive with only its own list."
                                .formatted(subject, LARGEST_TOTAL / 1_000_000));
            }
        }
    }

    private static boolean mayBeList(Path file) {
        try {
            FileFormat format = ShippedFile.at(file).format();
            return !format.opens() && !format.executable() && Files.size(file) <= LARGEST;
        } catch (ReleaseException | IOException _) {
            return false;
        }
    }

    /// Says why a file's sums can't all be read. Empty if they can, or it has none.
    static Optional<String> whyUnread(Path file) {
        return tooLarge(file).or(() -> notUtf8(file));
    }

    /// Names the cure if a line with a sum has lost bytes.
    static Optional<String> notUtf8(Path file) {
        try {
            if (!mayBeList(file)
                    || TextFile.decode(TextFile.bytes(file, LARGEST))
                            .lines()
                            .filter(line -> !TextFile.whole(line))
                            .noneMatch(line -> ANY_SUM.matcher(line.replace("\0", "")).find())) {
                return Optional.empty();
            }
        } catch (IOException _) {
            return Optional.empty();
        }
        return Optional.of(FileNames.of(file) + " has unreadable characters, so save it in UTF-8.");
    }

    /// Names the limit if a text is too large to be read as a list.
    private static Optional<String> tooLarge(Path file) {
        try (InputStream in = TextFile.open(file)) {
            if (Files.size(file) <= LARGEST
                    || !ANY_SUM.matcher(TextFile.decode(in.readNBytes(LARGEST))).find()) {
                return Optional.empty();
            }
        } catch (IOException _) {
            return Optional.empty();
        }
        return Optional.of(
                "%s is larger than %s MB, the limit for a checksum list. Choose a list with only the lines that you need."
                        .formatted(FileNames.of(file), LARGEST / 1_000_000));
    }

    /// A sum without a name is that of the file after which the list is named: `a.zip.sha256`.
    private static Optional<Entry> line(String text, String list) {
        for (Pattern form : FORMS) {
            Matcher found = form.matcher(text);
            if (found.matches()) {
                String file = found.group("file");
                if (file == null || file.equals("-")) {
                    file = list.replaceFirst("(?i)[._-](?:" + SHA + "|checksum).*", "");
                }
                String sum = found.group("sum").toLowerCase(Locale.ROOT);
                return Optional.of(new Entry(FileNames.shown(file), sum));
            }
        }
        return Optional.empty();
    }

    /// Returns true if a file is named like a list.
    static boolean named(Path file) {
        String name = FileNames.of(file);
        return USUAL_NAME.matcher(name).find() || UNUSUAL_NAME.matcher(name).find();
    }

    /// Returns true if a text has a checksum of any algorithm in any form, or can't be read. A document doesn't count.
    static boolean mayHoldSums(Path text) {
        if (DOCUMENT.matcher(FileNames.of(text)).find()) {
            return false;
        }
        try (InputStream in = TextFile.open(text)) {
            return ANY_SUM.matcher(TextFile.decode(in.readNBytes(LARGEST))).find();
        } catch (IOException _) {
            return true;
        }
    }

    /// Finds the files in a file's folder that are named like lists. A folder that can't be listed has none.
    static List<Path> beside(Path file) {
        try (Stream<Path> folder = Files.list(file.toAbsolutePath().resolveSibling("."))) {
            return folder.filter(other -> USUAL_NAME.matcher(FileNames.of(other)).find())
                    .filter(Files::isRegularFile)
                    .sorted(Comparator.comparing(FileNames::of))
                    .toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /// Returns true if the list has a sum of the file, and no algorithm contradicts. A file that it doesn't name may have been renamed.
    ///
    /// @param actual the file's sum by each algorithm that the list uses
    boolean confirms(String file, List<String> actual) {
        Set<String> stated = sumsByFile.get(FileNames.published(file));
        if (stated == null) {
            return actual.stream().anyMatch(sums::contains);
        }
        return stated.stream()
                .map(String::length)
                .allMatch(length ->
                        actual.stream()
                                .anyMatch(sum -> sum.length() == length && stated.contains(sum)));
    }

    boolean names(String file) {
        return sumsByFile.containsKey(FileNames.published(file));
    }
}
