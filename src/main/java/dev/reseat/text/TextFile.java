package dev.reseat.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads text files that users bring. Editors, shells and spreadsheets save them in different encodings.
public final class TextFile {
    /// In bytes. A larger file is another one, selected by mistake.
    public static final int LARGEST = 10_000_000;

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final Charset WINDOWS = Charset.forName("windows-1252");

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

    /// Reads a file of up to [#LARGEST] bytes.
    ///
    /// @throws IOException if it can't be read; the message is a clause about the file, such as *it doesn’t exist*
    public static String read(Path file) throws IOException {
        return decode(bytes(file));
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

    /// Decodes UTF-8 and UTF-16, with or without a byte-order mark. Anything else is text of an older Windows.
    public static String decode(byte[] content) {
        String text = new String(content, charset(content));
        return text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text;
    }

    private static Charset charset(byte[] content) {
        int first = content.length > 0 ? content[0] & 0xFF : -1;
        int second = content.length > 1 ? content[1] & 0xFF : -1;
        // ASCII in UTF-16 has a zero in every other byte.
        if ((first == 0xFF && second == 0xFE) || (first > 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if ((first == 0xFE && second == 0xFF) || (first == 0 && second > 0)) {
            return StandardCharsets.UTF_16BE;
        }
        try {
            var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content));
            return StandardCharsets.UTF_8;
        } catch (CharacterCodingException _) {
            return WINDOWS;
        }
    }
}
