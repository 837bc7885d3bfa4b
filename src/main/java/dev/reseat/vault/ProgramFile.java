package dev.reseat.vault;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A plugin's program on this computer. Its checksum and name are what a server needs to know about it.
///
/// @param name of the file
/// @param sha256 hex; empty if it isn't a program
/// @param objection why servers can't run it, as a sentence; empty if nothing speaks against it
public record ProgramFile(String name, String sha256, String objection) {
    /// Bytes at the beginning that tell formats apart; those of a tar archive come latest.
    private static final int HEAD = 262;

    /// A version in a file name, as in `corp-sso_v1.2.0` or `vault-plugin-auth-corp-1.2.0-rc1_linux_amd64`.
    private static final Pattern VERSION =
            Pattern.compile(
                    "[-_.]v?(\\d+\\.\\d+\\.\\d+(?:-(?:alpha|beta|rc)[.\\d]*)?)(?![\\d.]*\\d)");

    /// How archives begin, in ISO 8859-1: ZIP, gzip, bzip2, xz and Zstandard.
    private static final List<String> ARCHIVES =
            List.of("PK\u0003\u0004", "\u001f\u008b", "BZh", "\u00fd7zXZ", "(\u00b5/\u00fd");

    /// Where a tar archive names its format.
    private static final int TAR = 257;

    /// Reads a program of any size, and only the beginning of anything else.
    ///
    /// @throws IOException if it can't be read; the message is a clause about the file
    public static ProgramFile read(Path file) throws IOException {
        try (InputStream in = TextFile.open(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] head = in.readNBytes(HEAD);
            digest.update(head);
            String begin = new String(head, StandardCharsets.ISO_8859_1);
            String objection = objection(begin);
            if (objection.isEmpty()) {
                new DigestInputStream(in, digest).transferTo(OutputStream.nullOutputStream());
            }
            return new ProgramFile(
                    String.valueOf(file.getFileName()),
                    objection.isEmpty() ? HexFormat.of().formatHex(digest.digest()) : "",
                    objection + foreign(begin));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private static String foreign(String head) {
        String system =
                head.startsWith("MZ")
                        ? "Windows"
                        : head.startsWith("\u00cf\u00fa\u00ed\u00fe") ? "macOS" : "";
        return system.isEmpty()
                ? ""
                : "This is a program for %s. Most servers run on Linux and need that file."
                        .formatted(system);
    }

    private static String objection(String head) {
        if (head.isEmpty()) {
            return "This file is empty.";
        }
        if (ARCHIVES.stream().anyMatch(head::startsWith) || head.startsWith("ustar", TAR)) {
            return "This is an archive. Extract the program first, because servers check the sum of the program"
                    + " itself.";
        }
        if (head.stripLeading().startsWith("<") || head.stripLeading().startsWith("{")) {
            return "This is a text, not a program. The download may have failed.";
        }
        return "";
    }

    /// The version that the file's name tells, as servers write it; empty if there is none.
    public String version() {
        Matcher found = VERSION.matcher(name);
        return found.find() ? "v" + found.group(1) : "";
    }
}
