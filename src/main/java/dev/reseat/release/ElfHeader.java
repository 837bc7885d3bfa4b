package dev.reseat.release;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.LongStream;

/// The header of a program for Linux or another Unix, as in elf(5).
///
/// @param system as Go names it
/// @param runs false for an object file or a core dump
/// @param leastSize bytes that the whole file must have
/// @param dynamic true if it names a loader, which links it with the libraries of the system
record ElfHeader(String system, String processor, boolean runs, long leastSize, boolean dynamic) {
    private static final int LOADER_SEGMENT = 3;
    private static final int SIZE = 64;
    private static final int EXECUTABLE = 2;
    private static final int POSITION_INDEPENDENT = 3;

    /// @param head the file's first bytes
    static ElfHeader of(byte[] head) {
        if (head.length < SIZE) {
            return new ElfHeader("", "", true, SIZE, false);
        }
        boolean wide = head[4] == 2;
        boolean little = head[5] != 2;
        ByteBuffer bytes =
                ByteBuffer.wrap(head)
                        .order(little ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        int type = bytes.getChar(16);
        return new ElfHeader(
                system(head[7]),
                processor(bytes.getChar(18), wide, little),
                type == EXECUTABLE || type == POSITION_INDEPENDENT || type == 0,
                leastSize(bytes, wide),
                namesLoader(bytes, wide));
    }

    private static boolean namesLoader(ByteBuffer bytes, boolean wide) {
        int counts = wide ? 54 : 42;
        long segments = word(bytes, wide ? 32 : 28, wide);
        return LongStream.range(0, bytes.getChar(counts + 2))
                .map(i -> segments + i * bytes.getChar(counts))
                .filter(at -> at >= 0 && at <= bytes.limit() - Integer.BYTES)
                .anyMatch(at -> bytes.getInt((int) at) == LOADER_SEGMENT);
    }

    /// Most systems leave this byte 0. Go's build information tells those apart.
    private static String system(int abi) {
        return switch (abi) {
            case 2 -> "netbsd";
            case 6 -> "solaris";
            case 9 -> "freebsd";
            case 12 -> "openbsd";
            default -> "linux";
        };
    }

    private static String processor(int machine, boolean wide, boolean little) {
        return switch (machine) {
            case 3 -> "386";
            case 8 -> (wide ? "mips64" : "mips") + (little ? "le" : "");
            case 21 -> little ? "ppc64le" : "ppc64";
            case 22 -> "s390x";
            case 40 -> "arm";
            case 62 -> "amd64";
            case 183 -> "arm64";
            case 243 -> "riscv64";
            case 258 -> "loong64";
            default -> "processor " + machine;
        };
    }

    /// Finds the end of the table of sections, and of each segment that the first bytes describe.
    private static long leastSize(ByteBuffer bytes, boolean wide) {
        int counts = wide ? 54 : 42;
        long segments = word(bytes, wide ? 32 : 28, wide);
        int step = bytes.getChar(counts);
        long end =
                word(bytes, wide ? 40 : 32, wide)
                        + (long) bytes.getChar(counts + 4) * bytes.getChar(counts + 6);
        for (int i = 0; i < bytes.getChar(counts + 2); i++) {
            long at = segments + (long) i * step;
            end = Math.max(end, at + step);
            if (at >= 0 && at <= bytes.limit() - 40) {
                long offset = word(bytes, (int) at + (wide ? 8 : 4), wide);
                long size = word(bytes, (int) at + (wide ? 32 : 16), wide);
                end = Math.max(end, size == 0 ? 0 : offset + size);
            }
        }
        return end;
    }

    private static long word(ByteBuffer bytes, int at, boolean wide) {
        return wide ? bytes.getLong(at) : Integer.toUnsignedLong(bytes.getInt(at));
    }
}
