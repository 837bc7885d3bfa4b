package dev.reseat.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.ResponseBody;

/// Reads text files that users bring. They are in UTF-8, unless a byte-order mark names another encoding.
public final class TextFile {
    /// In bytes. A larger file is another one, selected by mistake.
    public static final int LARGEST = 10_000_000;

    /// Stands for bytes that aren't in the encoding.
    private static final char REPLACEMENT = '\uFFFD';

    private static final Pattern AROUND =
            Pattern.compile("^[\\p{Z}\\p{C}]++|(?<![\\p{Z}\\p{C}])[\\p{Z}\\p{C}]+$");
    private static final Pattern QUOTED = Pattern.compile("(?s)[\"'`“”„‘’‚](.*)[\"'`“”„‘’‚]");

    private TextFile() {}

    /// Removes what is copied along with a path or name: blanks, invisible characters, and a pair of quotes. Windows copies
    /// paths in quotes, and container tools keep those of variables.
    public static String bare(String copied) {
        String text = AROUND.matcher(copied).replaceAll("");
        Matcher quoted = QUOTED.matcher(text);
        return quoted.matches() ? quoted.group(1) : text;
    }

    /// Reads a file of up to [#LARGEST] bytes, in which every character counts.
    ///
    /// @throws IOException if it can't be read; the message is a clause about the file, such as *it doesn’t exist*
    public static String read(Path file) throws IOException {
        return requireWhole(decode(bytes(file)));
    }

    /// Decodes a file whose comments may be in any encoding. The caller checks that each value [is whole][#whole].
    ///
    /// @throws IOException if even its ASCII is unreadable; the message is a clause about the file
    public static String decodeSettings(byte[] content) throws IOException {
        String text = decode(content);
        if (text.indexOf(0) >= 0) {
            throw notUtf8(text, text.indexOf(0));
        }
        return text;
    }

    /// Returns false if decoding has lost bytes. UTF-16 without a byte-order mark leaves zeros.
    public static boolean whole(String decoded) {
        return decoded.indexOf(REPLACEMENT) < 0 && decoded.indexOf(0) < 0;
    }

    /// Returns the text of a file if it [is whole][#whole].
    ///
    /// @throws IOException if it isn't; the message is a clause about the file
    public static String requireWhole(String decoded) throws IOException {
        if (!whole(decoded)) {
            throw notUtf8(decoded, Math.max(decoded.indexOf(REPLACEMENT), decoded.indexOf(0)));
        }
        return decoded;
    }

    private static IOException notUtf8(String text, int offset) {
        return notUtf8(text.substring(0, offset + 1).lines().count());
    }

    /// Returns the refusal of a file that has lost bytes. It repeats no text, which could be a secret.
    public static IOException notUtf8(long line) {
        return new IOException(
                "it has an unreadable character in line " + line + ", so save it in UTF-8");
    }

    /// Reads the content as it is, with the same limit and messages.
    public static byte[] bytes(Path file) throws IOException {
        return bytes(file, LARGEST);
    }

    /// Reads a file with another limit, in bytes.
    public static byte[] bytes(Path file, int largest) throws IOException {
        try (InputStream in = open(file)) {
            // A pipe or device has no size.
            checkSize(Files.size(file), largest);
            byte[] content = in.readNBytes(largest + 1);
            checkSize(content.length, largest);
            return content;
        }
    }

    /// Refuses a file before it is read or written.
    ///
    /// @throws IOException if it has too many bytes; the message is a clause about it
    public static void checkSize(long size, int largest) throws IOException {
        if (size > largest) {
            throw new IOException("it is larger than " + largest / 1_000_000 + " MB");
        }
    }

    /// Opens any file, with the same messages.
    public static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("it is a folder");
        }
        try {
            return Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            throw new IOException("it doesn’t exist", e);
        } catch (AccessDeniedException e) {
            throw new IOException("you aren’t allowed to read it", e);
        }
    }

    /// Returns true only if the system says that there is no such file. One in a folder that can't be entered may exist.
    public static boolean absent(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        // Nothing lies below a device or a regular file, although the system reports another error.
        while (folder != null && !Files.exists(folder)) {
            folder = folder.getParent();
        }
        return Files.notExists(file) || (folder != null && !Files.isDirectory(folder));
    }

    /// Decodes UTF-8, or the encoding that a byte-order mark names. Other bytes become U+FFFD.
    public static String decode(byte[] content) {
        try {
            return ResponseBody.create(content, null).string();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
