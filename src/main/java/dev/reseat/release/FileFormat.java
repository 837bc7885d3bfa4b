package dev.reseat.release;

import dev.reseat.text.TextFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/// The format of a file, by its first bytes. Its name doesn't count.
enum FileFormat {
    // The first match counts. A tar archive begins with a name, which can look like anything.
    TAR("a tar archive", ".{257}ustar[\\x00 ]"),
    ELF("a program", "\\x7fELF"),
    SCRIPT("a script", "#!"),
    /// A Java class begins like a program for two processors, but has a larger number next.
    MACOS(
            "a program for macOS",
            "[\\xce\\xcf]\\xfa\\xed\\xfe|\\xca\\xfe\\xba[\\xbe\\xbf](?!\\x00{3}[\\x2d-\\xff])"),
    WINDOWS("a program for Windows", "MZ"),
    ZIP("a zip archive", "PK(?:\\x03\\x04|\\x05\\x06)"),
    GZIP("a gzip file", "\\x1f\\x8b"),
    XZ("an xz archive", "\\xfd7zXZ"),
    BZIP2("a bzip2 archive", "BZh[1-9]"),
    ZSTD("a Zstandard archive", "\\x28\\xb5\\x2f\\xfd"),
    SEVEN_ZIP("a 7z archive", "7z\\xbc\\xaf"),
    RAR("a RAR archive", "Rar!\\x1a"),
    DEB("a Debian package", "!<arch>\\ndebian"),
    RPM("an RPM package", "\\xed\\xab\\xee\\xdb"),
    /// OpenPGP as text or as a packet, minisign and signify.
    SIGNATURE(
            "a signature",
            "-----BEGIN (?:PGP|SSH) SIGNATURE|untrusted comment:|(?:\\x88.|\\x89..|\\xc2..?)[\\x04-\\x06][\\x00\\x01]"),
    PEM("a key or certificate", "-----BEGIN "),
    PDF("a PDF document", "%PDF-"),
    WEB_PAGE("a web page", "(?:\\xef\\xbb\\xbf)?\\s*<"),
    JSON("a JSON text", "\\s*[{\\[]"),
    EMPTY("empty", "\\z"),
    TEXT("a text", "(?!)"),
    UNKNOWN("a file of an unknown kind", "(?!)");

    /// Number of bytes that tell the formats apart.
    static final int HEAD = 512;

    private final String noun;
    private final Pattern begin;

    FileFormat(String noun, String begin) {
        this.noun = noun;
        this.begin = Pattern.compile(begin, Pattern.DOTALL);
    }

    static FileFormat of(byte[] head) {
        String bytes = new String(head, StandardCharsets.ISO_8859_1);
        return Arrays.stream(values())
                .filter(kind -> kind.begin.matcher(bytes).lookingAt())
                .findFirst()
                .orElseGet(() ->
                        TextFile.decode(head).chars().anyMatch(c -> c < '\t') ? UNKNOWN : TEXT);
    }

    /// Completes *the file is …*.
    String noun() {
        return noun;
    }

    /// Returns true if some system runs it.
    boolean executable() {
        return this == ELF || this == SCRIPT || this == MACOS || this == WINDOWS;
    }

    /// Returns true if Reseat looks inside.
    boolean opens() {
        return this == ZIP || this == GZIP || this == TAR;
    }

    /// Tells the user what to do with a file that is no program.
    String advice() {
        return switch (this) {
            case XZ, BZIP2, ZSTD, SEVEN_ZIP, RAR, DEB, RPM ->
                    "Reseat opens zip and tar.gz, so extract the program first.";
            case WEB_PAGE, JSON, EMPTY, TEXT -> "The download may have failed.";
            default -> "Choose the release’s program or archive for Linux.";
        };
    }
}
