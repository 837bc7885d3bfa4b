package dev.reseat.tunnel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.Optional;

/// A job object whose processes Windows ends when the JVM ends, however it does.
@SuppressWarnings("restricted")
final class WindowsJob {
    private static final System.Logger LOG = System.getLogger(WindowsJob.class.getName());

    // JOBOBJECT_EXTENDED_LIMIT_INFORMATION on 64 bits
    private static final int EXTENDED_LIMITS = 9;
    private static final int LIMITS_SIZE = 144;
    private static final int FLAGS_OFFSET = 16;

    private static final int KILL_ON_JOB_CLOSE = 0x2000;

    /// Keeps later children out of the job, such as a browser that a login opens.
    private static final int SILENT_BREAKAWAY_OK = 0x1000;

    private static final int SET_QUOTA_AND_TERMINATE = 0x0101;

    private static final Optional<Object> JOB = create();

    private WindowsJob() {}

    static void add(long pid) {
        if (JOB.isEmpty()) {
            return;
        }
        try {
            Object process = call("OpenProcess", ADDRESS, SET_QUOTA_AND_TERMINATE, 0, (int) pid);
            if (!process.equals(MemorySegment.NULL)) {
                var _ = call("AssignProcessToJobObject", JAVA_INT, JOB.get(), process);
                var _ = call("CloseHandle", JAVA_INT, process);
            }
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.WARNING, "a tunnel may outlive Reseat", e);
        }
    }

    private static Optional<Object> create() {
        try (Arena arena = Arena.ofConfined()) {
            Object job = call("CreateJobObjectW", ADDRESS, MemorySegment.NULL, MemorySegment.NULL);
            MemorySegment limits = arena.allocate(LIMITS_SIZE, 8);
            limits.set(JAVA_INT, FLAGS_OFFSET, KILL_ON_JOB_CLOSE | SILENT_BREAKAWAY_OK);
            if (call("SetInformationJobObject", JAVA_INT, job, EXTENDED_LIMITS, limits, LIMITS_SIZE)
                    .equals(0)) {
                throw new IllegalStateException("Windows refused the job's limits");
            }
            return Optional.of(job);
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.WARNING, "tunnels may outlive Reseat", e);
            return Optional.empty();
        }
    }

    /// @param arguments each an `Integer` or a `MemorySegment`
    private static Object call(String function, MemoryLayout result, Object... arguments) {
        MemoryLayout[] layouts = new MemoryLayout[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            layouts[i] = arguments[i] instanceof Integer ? JAVA_INT : ADDRESS;
        }
        try {
            return Linker.nativeLinker()
                    .downcallHandle(
                            SymbolLookup.libraryLookup("kernel32", Arena.global())
                                    .findOrThrow(function),
                            FunctionDescriptor.of(result, layouts))
                    .invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException(function + " failed", e);
        }
    }
}
