package dev.reseat.app.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/// Tells a full disk from a reader that has stopped, such as `head`. Java hides the error of a write, and its text is translated.
public final class StandardOutput {
    private static final int STD_OUTPUT_HANDLE = -11;
    private static final int FILE_TYPE_PIPE = 3;

    private StandardOutput() {}

    /// Returns true if a write has failed, except to a pipe.
    public static boolean lost(boolean windows) {
        return System.out.checkError() && !(windows ? isWindowsPipe() : isPipe());
    }

    /// A pipe or a socket has no position. The stream stays open, because it is the process's own.
    private static boolean isPipe() {
        try {
            var _ = new FileOutputStream(FileDescriptor.out).getChannel().position();
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    @SuppressWarnings("restricted")
    private static boolean isWindowsPipe() {
        try (Arena arena = Arena.ofConfined()) {
            SymbolLookup kernel = SymbolLookup.libraryLookup("kernel32", arena);
            Linker linker = Linker.nativeLinker();
            MethodHandle getStdHandle =
                    linker.downcallHandle(
                            kernel.findOrThrow("GetStdHandle"),
                            FunctionDescriptor.of(ADDRESS, JAVA_INT));
            MemorySegment handle = (MemorySegment) getStdHandle.invoke(STD_OUTPUT_HANDLE);
            MethodHandle getFileType =
                    linker.downcallHandle(
                            kernel.findOrThrow("GetFileType"),
                            FunctionDescriptor.of(JAVA_INT, ADDRESS));
            int type = (int) getFileType.invoke(handle);
            return type == FILE_TYPE_PIPE;
        } catch (Throwable _) {
            // A method handle declares every throwable. In doubt, the output counts as lost.
            return false;
        }
    }
}
