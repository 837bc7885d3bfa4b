package dev.reseat.release;

import dev.reseat.release.ReleaseException.Code;
import dev.reseat.text.TextFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// A file of a release on this computer. Passes on the files inside it as streams, so nothing is unpacked to disk and no
/// name in an archive becomes a path.
record ShippedFile(Path path, FileFormat format) {
    /// In bytes, both packed and unpacked. Vault itself has half of this.
    static final long LARGEST = 1_000_000_000;

    static final int MOST_ENTRIES = 10_000;

    /// In bytes: the end records of a zip archive with the longest comment.
    private static final int ZIP_END = 66_000;

    /// In bytes: a zip archive's list of files, with 1 kB for each.
    private static final int LARGEST_DIRECTORY = 1_000 * MOST_ENTRIES;

    /// Signatures of the ordinary end record, the zip64 one, and the locator that points to the latter.
    private static final int END = 0x06054b50;

    private static final int END64 = 0x06064b50;
    private static final int LOCATOR = 0x07064b50;

    /// [ZipFile] tells this cause only in its message.
    private static final Pattern UNKNOWN_METHOD = Pattern.compile("bad compression method: (\\d+)");

    /// Receives each file of an archive, or the file itself if it is no archive.
    interface Visitor {
        /// Takes a regular file.
        ///
        /// @param number counts from 0, because names can repeat
        /// @param content needn't be read to its end
        void file(int number, String name, InputStream content)
                throws IOException, ReleaseException;

        default void link(String name) {}
    }

    /// Reads only the first bytes.
    static ShippedFile at(Path path) throws ReleaseException {
        // Opening a pipe would wait for a writer.
        if (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
            throw unreadable(path, "it isn’t a regular file");
        }
        try (InputStream in = TextFile.open(path)) {
            ShippedFile file = new ShippedFile(path, FileFormat.of(in.readNBytes(FileFormat.HEAD)));
            if ((file.format.opens() || file.format.executable()) && Files.size(path) > LARGEST) {
                throw file.tooLarge("is larger than 1 GB");
            }
            return file;
        } catch (IOException e) {
            throw unreadable(path, String.valueOf(e.getMessage()));
        }
    }

    private static ReleaseException unreadable(Path path, String clause) {
        return new ReleaseException(
                Code.UNREADABLE, "%s can’t be read: %s.".formatted(FileNames.of(path), clause));
    }

    private ReleaseException tooLarge(String clause) {
        return new ReleaseException(
                Code.TOO_LARGE, "%s %s, which is too much for a plugin.".formatted(name(), clause));
    }

    String name() {
        return FileNames.of(path);
    }

    /// Returns the SHA-256 of the whole file, and its SHA-512 if that is wanted.
    List<String> sums(boolean withSha512) throws ReleaseException {
        try (InputStream in = TextFile.open(path);
                InputStream again = TextFile.open(path)) {
            String sha256 = StreamDigest.from(in, OutputStream.nullOutputStream()).sha256();
            return withSha512 ? List.of(sha256, StreamDigest.sha512(again)) : List.of(sha256);
        } catch (IOException e) {
            throw unreadable(path, String.valueOf(e.getMessage()));
        }
    }

    void visit(Visitor visitor) throws ReleaseException {
        try {
            if (format == FileFormat.ZIP) {
                zip(visitor);
            } else {
                stream(visitor);
            }
        } catch (Limit.Exceeded _) {
            throw tooLarge("unpacks to more than 1 GB");
        } catch (IOException | IllegalArgumentException e) {
            if (!format.opens() || !Files.isReadable(path)) {
                throw unreadable(path, String.valueOf(e.getMessage()));
            }
            Matcher method = UNKNOWN_METHOD.matcher(String.valueOf(e.getMessage()));
            if (method.find()) {
                throw new ReleaseException(
                        Code.UNREADABLE,
                        "%s is compressed with %s, which Reseat can’t unpack. Extract the program first."
                                .formatted(name(), methodName(method.group(1))));
            }
            String orElse = format == FileFormat.ZIP ? ", damaged or encrypted" : " or damaged";
            throw new ReleaseException(
                    Code.DAMAGED,
                    "%s is %s, but it’s incomplete%s. Download it again."
                            .formatted(name(), format.noun(), orElse));
        }
    }

    /// The numbers are those of PKWARE's zip specification.
    private static String methodName(String number) {
        return switch (number) {
            case "9" -> "Deflate64";
            case "12" -> "bzip2";
            case "14" -> "LZMA";
            case "93" -> "Zstandard";
            case "95" -> "xz";
            case "98" -> "PPMd";
            default -> "zip’s method " + number;
        };
    }

    private void zip(Visitor visitor) throws IOException, ReleaseException {
        checkEndRecords();
        // Names that aren't marked as UTF-8 can be any bytes.
        try (ZipFile zip = new ZipFile(path.toFile(), StandardCharsets.ISO_8859_1)) {
            count(zip.size());
            Limit limit = new Limit();
            limit.expect(
                    zip.stream().mapToLong(e -> Math.clamp(e.getSize(), 0, LARGEST + 1)).sum());
            Enumeration<? extends ZipEntry> entries = zip.entries();
            for (int number = 0; entries.hasMoreElements(); number++) {
                ZipEntry entry = entries.nextElement();
                try (CheckedInputStream in =
                        new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    InputStream content = limit.on(in);
                    if (!entry.isDirectory()) {
                        visitor.file(number, FileNames.shown(entry.getName()), content);
                    }
                    // ZipFile doesn't compare the CRC itself.
                    content.transferTo(OutputStream.nullOutputStream());
                    if (in.getChecksum().getValue() != entry.getCrc()) {
                        throw new IOException("wrong CRC");
                    }
                }
            }
        }
    }

    /// Bounds what the end records of a zip archive state, because [ZipFile] allocates that much at once. Checks every record that it
    /// could choose.
    private void checkEndRecords() throws IOException, ReleaseException {
        long size = Files.size(path);
        ByteBuffer tail = bytes(Math.max(0, size - ZIP_END), ZIP_END);
        for (int at = 0; at + 16 <= tail.limit(); at++) {
            if (tail.getInt(at) == END) {
                directory(Integer.toUnsignedLong(tail.getInt(at + 12)), size);
            } else if (tail.getInt(at) == LOCATOR) {
                ByteBuffer end = bytes(Math.clamp(tail.getLong(at + 8), 0, size), 48);
                if (end.limit() == 48 && end.getInt(0) == END64) {
                    count(end.getLong(32) < 0 ? Long.MAX_VALUE : end.getLong(32));
                    directory(end.getLong(40), size);
                }
            }
        }
    }

    /// [ZipFile] itself refuses a directory that is larger than its file.
    private void directory(long stated, long size) throws ReleaseException {
        if (stated > LARGEST_DIRECTORY && stated <= size) {
            throw tooLarge("states a list of files larger than 10 MB");
        }
    }

    private ByteBuffer bytes(long from, int most) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] read = new byte[Math.clamp(file.length() - from, 0, most)];
            file.seek(from);
            file.readFully(read);
            return ByteBuffer.wrap(read).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    private void stream(Visitor visitor) throws IOException, ReleaseException {
        try (InputStream packed = TextFile.open(path);
                InputStream unpacked =
                        format == FileFormat.GZIP ? new GZIPInputStream(packed, 1 << 16) : packed) {
            Limit limit = new Limit();
            InputStream in = new BufferedInputStream(limit.on(unpacked), 1 << 16);
            in.mark(FileFormat.HEAD);
            FileFormat inside = FileFormat.of(in.readNBytes(FileFormat.HEAD));
            in.reset();
            if (inside == FileFormat.TAR) {
                tar(new TarReader(in), limit, visitor);
            } else {
                visitor.file(
                        0,
                        format.opens()
                                ? name().replaceFirst("(?i)\\.(?:tar\\.|t)?gz$", "")
                                : name(),
                        in);
            }
            // gzip compares its CRC at the end.
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private void tar(TarReader tar, Limit limit, Visitor visitor)
            throws IOException, ReleaseException {
        int number = 0;
        for (Optional<TarReader.Entry> next = tar.next(); next.isPresent(); next = tar.next()) {
            TarReader.Entry entry = next.get();
            count(number + 1L);
            limit.expect(entry.size());
            if (entry.regular()) {
                visitor.file(number, FileNames.shown(entry.name()), tar);
            } else if (entry.link()) {
                visitor.link(FileNames.shown(entry.name()));
            }
            number++;
        }
    }

    private void count(long entries) throws ReleaseException {
        if (entries > MOST_ENTRIES) {
            throw tooLarge("holds more than 10,000 files");
        }
    }

    /// Counts the unpacked bytes of one archive, whatever sizes it states.
    private static final class Limit {
        private long read;

        static final class Exceeded extends IOException {
            private static final long serialVersionUID = 1;
        }

        /// Fails at once if so many more bytes would be too many.
        void expect(long more) throws Exceeded {
            if (read + more > LARGEST) {
                throw new Exceeded();
            }
        }

        InputStream on(InputStream in) {
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
                }

                @Override
                public int read(byte[] into, int from, int length) throws IOException {
                    int count = in.read(into, from, length);
                    read += Math.max(0, count);
                    expect(0);
                    return count;
                }
            };
        }
    }
}
