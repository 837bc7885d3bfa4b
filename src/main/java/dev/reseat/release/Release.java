package dev.reseat.release;

import dev.reseat.release.ReleaseException.Code;
import dev.reseat.text.Plurals;
import dev.reseat.text.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The programs in the files that a user downloaded: programs, zip and tar.gz archives, and checksum lists.
public final class Release {
    private final List<Program> programs;
    private final List<ProgramCheck> unused;

    private Release(List<Program> programs, List<ProgramCheck> unused) {
        this.programs =
                programs.stream()
                        .sorted(Comparator.comparing(p -> p.source().format() != FileFormat.ELF))
                        .toList();
        this.unused = List.copyOf(unused);
    }

    /// Reads files, and compares them with the checksum lists among them. If there is none, uses the lists beside them. Blocks.
    ///
    /// @param files at least one
    /// @throws ReleaseException if they hold no program, or one of them is damaged or contradicts its list, or a list can't be used
    public static Release read(List<Path> files) throws ReleaseException {
        checkTotal(files);
        List<ShippedFile> shipped = new ArrayList<>();
        List<ShippedFile> others = new ArrayList<>();
        List<ChecksumList> lists = new ArrayList<>();
        List<Program> listed = new ArrayList<>();
        for (Path path : files.stream().distinct().toList()) {
            ShippedFile file = ShippedFile.at(path);
            if (file.format().opens() || file.format().executable()) {
                shipped.add(file);
                continue;
            }
            Optional<ChecksumList> list = ChecksumList.read(path);
            list.ifPresentOrElse(lists::add, () -> others.add(file));
            list.ifPresent(found -> listed.addAll(linuxLines(file, found)));
        }
        List<Program> programs = new ArrayList<>();
        List<ChecksumList> skipped = new ArrayList<>(lists);
        for (ShippedFile file : shipped) {
            ChecksumComparison comparison = new ChecksumComparison(file, lists);
            programs.addAll(comparison.programs());
            skipped.removeAll(comparison.used());
        }
        if (!shipped.isEmpty() && !skipped.isEmpty()) {
            throw ChecksumComparison.notListed(skipped.getFirst(), shipped.getFirst());
        }
        if (shipped.isEmpty() && listed.isEmpty()) {
            throw new ReleaseException(Code.NO_PROGRAM, noProgram(others, lists));
        }
        for (ShippedFile other : others) {
            if (meantAsList(other)) {
                throw new ReleaseException(Code.NOT_LISTED, noSums(other));
            }
        }
        return new Release(
                shipped.isEmpty() ? listed : programs,
                others.stream().map(Release::unused).toList());
    }

    /// Reads the next files that the user gives. Checksum lists alone are compared with this release; anything else replaces it.
    public Release then(List<Path> files) throws ReleaseException {
        checkTotal(files);
        List<Path> all = new ArrayList<>();
        if (files.stream()
                .allMatch(f -> Files.isRegularFile(f) && ChecksumList.read(f).isPresent())) {
            where(Program::present).forEach(p -> all.add(p.source().file().path()));
        }
        all.addAll(files);
        return read(all);
    }

    private static void checkTotal(List<Path> files) throws ReleaseException {
        ChecksumList.checkTotal(files, "These checksum lists");
    }

    private static List<Program> linuxLines(ShippedFile file, ChecksumList list) {
        Program.Source source = new Program.Source(file, 0, FileFormat.TEXT);
        return list.lines().stream()
                .filter(line -> line.sha256() && FileNames.mayBeLinuxProgram(line.file()))
                .filter(line -> TextFile.whole(line.file()))
                .map(line ->
                        new Program(line.file(), line.sum(), Platform.UNKNOWN, false, "", source))
                .toList();
    }

    /// Returns true if the user gave the file to have the download checked.
    private static boolean meantAsList(ShippedFile file) {
        return !signs(file)
                && (ChecksumList.named(file.path())
                        || (file.format() == FileFormat.UNKNOWN
                                && ChecksumList.notUtf8(file.path()).isPresent())
                        || (file.format() == FileFormat.TEXT
                                && ChecksumList.mayHoldSums(file.path())));
    }

    /// Some signatures are plain Base64, so only their names tell.
    private static boolean signs(ShippedFile file) {
        return file.format() == FileFormat.SIGNATURE
                || file.name()
                        .matches(
                                "(?i).*\\.(?:sig|asc|pem|crt|cert|bundle|sigstore|p7s|att|intoto\\.jsonl)(?:\\.json)?");
    }

    private static String noProgram(List<ShippedFile> others, List<ChecksumList> lists) {
        if (others.isEmpty()) {
            ChecksumList list = lists.getFirst();
            return ChecksumList.notUtf8(list.path())
                    .orElse(
                            ("%s is a checksum list without the SHA-256 of a Linux program. The catalog needs that,"
                                            + " so choose the archive or the program too.")
                                    .formatted(list.name()));
        }
        ShippedFile file = others.getFirst();
        if (meantAsList(file)) {
            return noSums(file);
        }
        FileFormat format =
                file.format() == FileFormat.TEXT && signs(file)
                        ? FileFormat.SIGNATURE
                        : file.format();
        return "%s is %s, not a program. %s".formatted(file.name(), format.noun(), format.advice());
    }

    private static String noSums(ShippedFile list) {
        return ChecksumList.whyUnread(list.path())
                .orElse(
                        "%s is %s, and Reseat finds no list of SHA-256 or SHA-512 sums in it. Choose such a list, or the program or archive alone."
                                .formatted(list.name(), list.format().noun()));
    }

    private static ProgramCheck unused(ShippedFile file) {
        return new ProgramCheck(
                ProgramCheck.Code.FILE_UNUSED,
                (signs(file)
                                ? "%s isn’t used, because Reseat checks no signatures."
                                : "%s isn’t used, because it’s %s.")
                        .formatted(file.name(), file.format().noun()));
    }

    /// Returns all that the user can choose from, at least one. Those for Unix come first.
    public List<Program> programs() {
        return programs;
    }

    /// Returns the program of a plugin, if there is no doubt which that is. That is the only compiled program, or the only one
    /// named after the plugin. A program for macOS or Windows never is, and neither is a line of a list.
    ///
    /// @throws ReleaseException if the user has to choose one of [#programs]
    public Program programOf(String plugin) throws ReleaseException {
        List<Program> compiled = where(p -> p.source().format() == FileFormat.ELF);
        List<Program> foreign =
                where(p ->
                        p.source().format() == FileFormat.MACOS
                                || p.source().format() == FileFormat.WINDOWS);
        List<Program> likely =
                compiled.isEmpty() && foreign.isEmpty() ? where(Program::present) : compiled;
        List<Program> named = likely.stream().filter(p -> namedAfter(p, plugin)).toList();
        // A single script in an archive may be the build script of the source code.
        if (likely.size() == 1 && (!compiled.isEmpty() || !likely.getFirst().packed())) {
            return likely.getFirst();
        } else if (named.size() == 1) {
            return named.getFirst();
        }
        throw new ReleaseException(Code.UNDECIDED, whyUndecided(compiled, foreign));
    }

    private static boolean namedAfter(Program program, String plugin) {
        String name = FileNames.last(program.name()).toLowerCase(Locale.ROOT);
        String wanted = FileNames.last(plugin).toLowerCase(Locale.ROOT);
        // A longer name, such as corp-sso-cli, may be a tool that comes with the plugin.
        return name.matches(
                "(?:.*[-_.])?" + Pattern.quote(wanted) + "(?:[-_.](?:v?\\d|linux).*|\\.\\w+)?");
    }

    private String whyUndecided(List<Program> compiled, List<Program> foreign) {
        Program first = programs.getFirst();
        if (!first.present()) {
            return first.shippedAs()
                    + " is a checksum list, not a program. Choose the program, or use its line.";
        } else if (!compiled.isEmpty()) {
            return "There are %d programs. Choose the one that your servers run."
                    .formatted(programs.size());
        } else if (foreign.isEmpty()) {
            return "There are only scripts, so this may be the source code. Choose one only if it’s the plugin.";
        }
        Program other = foreign.getFirst();
        return "%s %s %s. Most servers run on Linux and need the file for that."
                .formatted(
                        other.shippedAs(),
                        other.packed() ? "holds" : "is",
                        other.source().format().noun());
    }

    /// Returns the program that the user names, with or without its folders.
    public Program named(String name) throws ReleaseException {
        List<Program> exact = where(p -> p.name().equals(name));
        List<Program> found =
                exact.isEmpty() ? where(p -> FileNames.last(p.name()).equals(name)) : exact;
        if (found.size() != 1) {
            throw new ReleaseException(
                    Code.UNDECIDED,
                    "%s is named %s. There are: %s."
                            .formatted(
                                    found.isEmpty() ? "No program" : "More than one program",
                                    FileNames.shown(name),
                                    Plurals.some(programs.stream().map(Program::name).toList())));
        }
        return found.getFirst();
    }

    /// Returns a check for each given file that is neither a program, an archive nor a checksum list.
    public List<ProgramCheck> unused() {
        return unused;
    }

    private List<Program> where(Predicate<Program> test) {
        return programs.stream().filter(test).toList();
    }
}
