package dev.reseat.release;

import dev.reseat.release.ProgramCheck.Code;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A plugin's program in a release: a file of its own, a file in an archive, or only a line of a checksum list.
public final class Program {
    private final String name;
    private final String sha256;
    private final Platform platform;
    private final boolean dynamic;
    private final String builtVersion;
    private final Source source;
    private final ProgramCheck compared;

    /// @param number its place in the file
    /// @param format of the program; `TEXT` for a line of a list
    record Source(ShippedFile file, int number, FileFormat format) {}

    /// @param dynamic true if it needs shared libraries
    /// @param builtVersion from Go's build information; may be empty
    Program(
            String name,
            String sha256,
            Platform platform,
            boolean dynamic,
            String builtVersion,
            Source source) {
        this(
                name,
                sha256,
                platform,
                dynamic,
                builtVersion,
                source,
                new ProgramCheck(
                        Code.SUM_UNCHECKED,
                        "Reseat found no checksum list for it, so the download isn’t checked."));
    }

    private Program(
            String name,
            String sha256,
            Platform platform,
            boolean dynamic,
            String builtVersion,
            Source source,
            ProgramCheck compared) {
        this.name = name;
        this.sha256 = sha256;
        this.platform = platform;
        this.dynamic = dynamic;
        this.builtVersion = builtVersion;
        this.source = source;
        this.compared = compared;
    }

    Program confirmed(String file, ChecksumList list) {
        return with(Code.SUM_CONFIRMED, "%s matches its sum in %s.".formatted(file, list.name()));
    }

    /// @param why sentences about a list that couldn't be used
    Program unchecked(String why) {
        return with(Code.SUM_UNCHECKED, "The download isn’t checked. " + why);
    }

    private Program with(Code code, String text) {
        return new Program(
                name,
                sha256,
                platform,
                dynamic,
                builtVersion,
                source,
                new ProgramCheck(code, text));
    }

    Source source() {
        return source;
    }

    /// Returns its name with the folders that it has in its archive. Only for showing.
    public String name() {
        return name;
    }

    /// Returns the sum of the program itself, which is the one that the catalog needs.
    public String sha256() {
        return sha256;
    }

    public Platform platform() {
        return platform;
    }

    /// Returns the name of the file that the user gave.
    public String shippedAs() {
        return source.file().name();
    }

    public boolean packed() {
        return source.file().format().opens();
    }

    /// Returns false if only its line in a checksum list is known. Then it can't be saved.
    public boolean present() {
        return source.format().executable();
    }

    /// Says what it is: `Linux, arm64` or `script`. Empty if only its line in a list is known.
    public String description() {
        return source.format() == FileFormat.SCRIPT ? "script" : platform.label();
    }

    /// Returns the version by the names, or else by Go's build information, with `v`. Empty if nothing tells it.
    public String version() {
        return namedVersion().isEmpty() ? builtVersion : namedVersion();
    }

    private String namedVersion() {
        return Stream.of(shippedAs(), FileNames.last(name), name)
                .map(FileNames::version)
                .filter(version -> !version.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// Returns the checks that need no cluster.
    List<ProgramCheck> checks() {
        List<ProgramCheck> all = new ArrayList<>(List.of(sum()));
        if (!platform.system().isEmpty() && !platform.system().equals(Platform.LINUX)) {
            all.add(
                    new ProgramCheck(
                            Code.OTHER_SYSTEM,
                            "It’s built for %s, so servers on Linux can’t start it."
                                    .formatted(platform.system())));
        }
        if (dynamic) {
            all.add(
                    new ProgramCheck(
                            Code.LINKED_DYNAMICALLY,
                            "It’s linked dynamically, so it starts only where its libraries are. Check it with ldd on a node."));
        }
        if (version().isEmpty()) {
            all.add(
                    new ProgramCheck(
                            Code.NO_VERSION,
                            "Neither its name nor its content tells the version."));
        } else if (namedVersion().isEmpty()) {
            all.add(
                    new ProgramCheck(
                            Code.VERSION_FROM_BUILD,
                            version() + " is from Go’s build information."));
        } else if (!builtVersion.isEmpty()
                && !withoutMetadata(builtVersion).equals(withoutMetadata(version()))) {
            all.add(
                    new ProgramCheck(
                            Code.VERSIONS_DIFFER,
                            "Its name says %s, but Go’s build information says %s."
                                    .formatted(version(), builtVersion)));
        }
        return all;
    }

    private static String withoutMetadata(String version) {
        return version.replaceFirst("\\+.*", "");
    }

    private ProgramCheck sum() {
        if (!present()) {
            return new ProgramCheck(
                    Code.PROGRAM_UNREAD,
                    "The sum is from %s. Reseat hasn’t seen the program.".formatted(shippedAs()));
        }
        return compared;
    }

    /// Writes the program as an executable file, whole or not at all. A file that already holds it is kept. Blocks.
    ///
    /// @param mayReplace allows replacing a file with other content
    public SavedProgram save(Path file, boolean mayReplace) throws ReleaseException {
        return new ProgramCopy(this, file.toAbsolutePath(), Files::setPosixFilePermissions)
                .write(mayReplace);
    }
}
