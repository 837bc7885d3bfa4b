package dev.reseat.fakes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Makes the files of a release: small programs, archives and checksum lists.
public final class Shipped {
    public static final int AMD64 = 62;
    public static final int ARM64 = 183;

    private Shipped() {}

    /// A file with its content, or an entry of an archive.
    public static final class Item {
        private final String name;
        private final byte[] content;
        private final char type;

        private Item(String name, byte[] content, char type) {
            this.name = name;
            this.content = content.clone();
            this.type = type;
        }

        public Path in(Path folder) {
            try {
                return Files.write(folder.resolve(name), content);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /// Returns its line in a checksum list.
        public String line() {
            return sha256(content) + "  " + name + "\n";
        }
    }

    public static Item file(String name, byte[] content) {
        return new Item(name, content, '0');
    }

    public static Item file(String name, String content) {
        return file(name, bytes(content));
    }

    /// An entry of a tar archive with another type, such as `2` for a link.
    public static Item special(String name, char type, String content) {
        return new Item(name, bytes(content), type);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// A program for Linux whose header says how long it is.
    public static byte[] elf(int machine, String body) {
        ByteBuffer elf = ByteBuffer.allocate(64 + body.length()).order(ByteOrder.LITTLE_ENDIAN);
        elf.put(bytes("\u007fELF\2\1\1")).putChar(16, (char) 2).putChar(18, (char) machine);
        return elf.putLong(40, elf.capacity()).put(64, bytes(body)).array();
    }

    /// Go's build information with these lines.
    public static String goInfo(String lines) {
        return hex("3077af0c9274080241e1c107e6d618e6")
                + "path\texample.com/p\n"
                + lines
                + "\n"
                + hex("f932433186182072008242104116d8f2");
    }

    public static String hex(String digits) {
        return new String(HexFormat.of().parseHex(digits), StandardCharsets.ISO_8859_1);
    }

    public static byte[] zip(Item... items) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(all)) {
            for (Item item : items) {
                zip.putNextEntry(new ZipEntry(item.name));
                zip.write(item.content);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.toByteArray();
    }

    public static byte[] tar(Item... items) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Item item : items) {
            all.writeBytes(tarHeader(item.name, item.content.length, item.type));
            all.writeBytes(Arrays.copyOf(item.content, (item.content.length + 511) / 512 * 512));
        }
        all.writeBytes(new byte[1024]);
        return all.toByteArray();
    }

    public static byte[] tarHeader(String name, long size, char type) {
        ByteBuffer header = ByteBuffer.allocate(512).put(bytes(name)).put(100, bytes("0000755"));
        header.put(124, bytes("%011o".formatted(size))).put(148, bytes(" ".repeat(8) + type));
        byte[] block = header.put(257, bytes("ustar\0" + "00")).array();
        int sum = 0;
        for (byte b : block) {
            sum += b & 0xFF;
        }
        return header.put(148, bytes("%06o\0".formatted(sum))).array();
    }

    public static byte[] gzip(byte[] content) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(all)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.toByteArray();
    }

    public static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
