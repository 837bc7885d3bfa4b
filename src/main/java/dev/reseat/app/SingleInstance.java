package dev.reseat.app;

import dev.reseat.history.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Allows one window per user and data folder. The first start takes a lock, which the system releases however the process
/// ends, and listens on an [InstanceSocket]. A later start hands its request over there and exits.
///
/// The lock file has two parts. The open window holds the first byte. The second byte is held while a window opens. A start
/// that finds the first byte locked therefore also finds a socket.
final class SingleInstance implements AutoCloseable {
    private final FileChannel file;
    private final FileLock lock;
    private final @Nullable InstanceSocket socket;

    private SingleInstance(FileChannel file, FileLock lock, @Nullable InstanceSocket socket) {
        this.file = file;
        this.lock = lock;
        this.socket = socket;
    }

    sealed interface Claim {
        /// This start is the first and opens the window.
        record First(SingleInstance instance) implements Claim {}

        /// Another process has the window and has accepted the request.
        record HandedOver() implements Claim {}

        /// Another process has the window but doesn't answer.
        record NoAnswer() implements Claim {}

        /// This folder doesn't support locks, so every start opens its own window.
        record Unknown(String why) implements Claim {}
    }

    /// Claims the window. Blocks briefly while another start opens its window, and up to the time limit if another process
    /// doesn't answer.
    ///
    /// @param state the private folder; must exist
    /// @param limit time limit for the answer of the other process
    static Claim claim(Path state, StartRequest mine, Duration limit) {
        try {
            FileChannel file = open(state.resolve("instance.lock"));
            try (FileLock _ = file.lock(1, 1, false)) {
                FileLock lock = tryFirst(file);
                if (lock != null) {
                    return new Claim.First(new SingleInstance(file, lock, socket(state)));
                }
            } catch (OverlappingFileLockException e) {
                throw new FileSystemException(state.toString(), null, "locked by this process");
            }
            file.close();
        } catch (IOException e) {
            return new Claim.Unknown(e.toString());
        }
        return InstanceSocket.send(state, mine, limit)
                ? new Claim.HandedOver()
                : new Claim.NoAnswer();
    }

    private static FileChannel open(Path path) throws IOException {
        if (!Files.exists(path)) {
            OwnerOnly.create(path);
        }
        return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static @Nullable FileLock tryFirst(FileChannel file) throws IOException {
        try {
            return file.tryLock(0, 1, false);
        } catch (OverlappingFileLockException _) {
            return null;
        }
    }

    /// Without the socket, later starts can't hand over, but this window still opens.
    private static @Nullable InstanceSocket socket(Path state) {
        try {
            return InstanceSocket.open(state);
        } catch (IOException | UnsupportedOperationException e) {
            warn("a second start will not be heard", e);
            return null;
        }
    }

    /// Starts to accept requests.
    ///
    /// @param received receives the request of each later start, on its own thread
    void listen(Consumer<StartRequest> received) {
        if (socket != null) {
            socket.listen(received);
        }
    }

    // The logger is no constant, so that a start that only hands over never initializes logging.
    private static void warn(String trouble, Exception e) {
        System.getLogger(SingleInstance.class.getName())
                .log(System.Logger.Level.WARNING, trouble, e);
    }

    @Override
    public void close() {
        try {
            if (socket != null) {
                socket.close();
            }
            lock.release();
            file.close();
        } catch (IOException e) {
            warn("the lock of the window was not given back well", e);
        }
    }
}
