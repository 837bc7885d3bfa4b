package dev.reseat.release;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the entries of a tar archive in turn: ustar, with the long names of GNU and pax. As a stream, it is the content of
/// the present entry.
final class TarReader extends InputStream {
    private static final int BLOCK = 512;
    private static final int CHECKSUM = 148;
    private static final int LONGEST_EXTENSION = 1 << 20;
    private static final Pattern PAX_PATH = Pattern.compile("(?m)^\\d++ path=(.*)$");

    /// @param regular false for a folder, a link or a device
    record Entry(String name, long size, boolean regular, boolean link) {}

    private final InputStream in;
    private long left;
    private long padding;

    TarReader(InputStream in) {
        this.in = in;
    }

    /// Goes to the next entry. Empty at the mark that ends the archive.
    ///
    /// @throws IOException if the archive is damaged, or ends without that mark
    Optional<Entry> next() throws IOException {
        Optional<String> longName = Optional.empty();
        while (true) {
            in.skipNBytes(left + padding);
            byte[] header = in.readNBytes(BLOCK);
            if (header.length < BLOCK) {
                throw new EOFException();
            } else if (Arrays.equals(header, new byte[BLOCK])) {
                return Optional.empty();
            }
            verify(header);
            left = number(header, 124, 12);
            padding = -left & (BLOCK - 1);
            char type = (char) header[156];
            switch (type) {
                case 'L' -> longName = Optional.of(extension().replace("\0", ""));
                case 'x' ->
                        longName =
                                PAX_PATH.matcher(extension())
                                        .results()
                                        .map(r -> r.group(1))
                                        .findFirst();
                case 'g', 'K' -> {}
                default -> {
                    return Optional.of(
                            new Entry(
                                    longName.orElse(name(header)),
                                    left,
                                    type == '0' || type == '\0' || type == '7',
                                    type == '1' || type == '2'));
                }
            }
        }
    }

    private String extension() throws IOException {
        if (left > LONGEST_EXTENSION) {
            throw new IOException("extended header of " + left + " bytes");
        }
        return new String(readAllBytes(), StandardCharsets.UTF_8);
    }

    /// GNU's variant has no prefix, and a blank after `ustar`.
    private static String name(byte[] header) {
        String prefix = header[262] == 0 ? text(header, 345, 155) : "";
        return (prefix.isEmpty() ? "" : prefix + "/") + text(header, 0, 100);
    }

    private static void verify(byte[] header) throws IOException {
        long sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            sum += i >= CHECKSUM && i < CHECKSUM + 8 ? ' ' : header[i] & 0xFF;
        }
        if (sum != number(header, CHECKSUM, 8)) {
            throw new IOException("wrong checksum of a header");
        }
    }

    /// Only sizes from 8 GB are written as binary numbers. They are all too large, so their value doesn't matter.
    private static long number(byte[] header, int from, int length) throws IOException {
        if (header[from] < 0) {
            return 1L << 33;
        }
        String digits = text(header, from, length).strip();
        if (!digits.matches("[0-7]*")) {
            throw new IOException("no octal number in a header");
        }
        return Long.parseLong("0" + digits, 8);
    }

    private static String text(byte[] header, int from, int length) {
        int end = from;
        while (end < from + length && header[end] != 0) {
            end++;
        }
        return new String(header, from, end - from, StandardCharsets.UTF_8);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (left == 0) {
            return length == 0 ? 0 : -1;
        }
        int count = in.read(into, from, (int) Math.min(length, left));
        if (count < 0) {
            throw new EOFException();
        }
        left -= count;
        return count;
    }
}
