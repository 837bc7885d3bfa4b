package dev.reseat.app.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tells the processes of one user apart, because a command can run beside the window. Each temporary mount has a byte of one
/// file, which its process locks. The system releases the locks when that process ends. Not thread-safe.
final class RehearsalLocks {
    /// The byte that a process locks while it changes the list of mounts.
    private static final long LIST = 0;

    private final Path file;
    private final Map<String, FileLock> mine = new HashMap<>();

    /// Stays open while this process has a lock, because closing any channel of a file releases all of them.
    private @Nullable FileChannel channel;

    @FunctionalInterface
    interface Change {
        void make() throws IOException;
    }

    RehearsalLocks(Path file) {
        this.file = file;
    }

    private FileChannel open() throws IOException {
        if (channel == null) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        return channel;
    }

    private void closeIfUnused() throws IOException {
        if (mine.isEmpty() && channel != null) {
            channel.close();
            channel = null;
        }
    }

    private static long position(String mount) {
        return 1 + Integer.toUnsignedLong(mount.hashCode());
    }

    /// Changes the list while no other process does. Afterwards this process holds the mount, or has released it.
    void change(String mount, boolean holds, Change change) throws IOException {
        try (FileLock _ = open().lock(LIST, 1, false)) {
            change.make();
            if (holds) {
                hold(mount);
            } else if (mine.containsKey(mount)) {
                mine.remove(mount).release();
            }
        } finally {
            closeIfUnused();
        }
    }

    private void hold(String mount) throws IOException {
        try {
            mine.put(mount, open().lock(position(mount), 1, false));
        } catch (OverlappingFileLockException _) {
            // This process holds it already.
        }
    }

    /// Returns true if another process is rehearsing with a mount, or if that can't be told.
    boolean heldByOther(String mount) {
        if (mine.containsKey(mount) || !Files.exists(file)) {
            return false;
        }
        try {
            try (FileLock probe = open().tryLock(position(mount), 1, false)) {
                return probe == null;
            } catch (OverlappingFileLockException _) {
                return false;
            } finally {
                closeIfUnused();
            }
        } catch (IOException _) {
            return true;
        }
    }
}
