package dev.reseat.app;

import dev.reseat.history.OwnerOnly;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;

/// Socket in the private folder through which a later start hands over its request. Only the user can access folder and
/// socket. If the system identifies the caller, other users are rejected.
final class InstanceSocket implements AutoCloseable {
    private static final String HEARD = "heard\n";
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    /// Maximum length of a socket's path that every system supports, in bytes.
    private static final int LONGEST_NAME = 100;

    private final ServerSocketChannel server;
    private final Path socket;
    private final boolean elsewhere;

    /// @param elsewhere true if the socket has its own folder, which is deleted with it
    private InstanceSocket(ServerSocketChannel server, Path socket, boolean elsewhere) {
        this.server = server;
        this.socket = socket;
        this.elsewhere = elsewhere;
    }

    /// Opens the socket and replaces one that a crashed process left behind. Call it only while holding the instance lock.
    static InstanceSocket open(Path state) throws IOException {
        Path socket = state.resolve("instance.sock");
        Files.deleteIfExists(socket);
        Files.deleteIfExists(state.resolve("instance.at"));
        boolean elsewhere = tooLong(socket);
        if (elsewhere) {
            socket = Files.createTempDirectory("reseat").resolve("instance.sock");
            OwnerOnly.create(state.resolve("instance.at"));
            Files.writeString(state.resolve("instance.at"), socket.toString());
        }
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            server.bind(UnixDomainSocketAddress.of(socket));
            OwnerOnly.create(socket);
            return new InstanceSocket(server, socket, elsewhere);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /// Returns true if a socket exists, possibly of a crashed process. Takes no time.
    static boolean exists(Path state) {
        try {
            return Files.exists(socketOf(state));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean tooLong(Path socket) {
        return socket.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME;
    }

    void listen(Consumer<StartRequest> received) {
        // The first virtual thread that waits for a socket costs a start 8 ms.
        Thread.ofPlatform()
                .daemon()
                .name("instance-socket")
                .start(() -> {
                    while (server.isOpen()) {
                        try {
                            SocketChannel caller = server.accept();
                            Thread.ofVirtual().start(() -> hear(caller, received));
                        } catch (IOException _) {
                            return;
                        }
                    }
                });
    }

    private void hear(SocketChannel caller, Consumer<StartRequest> received) {
        try (caller) {
            if (isOwner(caller)) {
                StartRequest said = StartRequest.read(readWithin(ANSWER_LIMIT, caller));
                if (said != null) {
                    received.accept(said);
                    caller.write(ByteBuffer.wrap(HEARD.getBytes(StandardCharsets.UTF_8)));
                }
            }
        } catch (IOException e) {
            System.getLogger(InstanceSocket.class.getName())
                    .log(System.Logger.Level.DEBUG, "a second start was not understood", e);
        }
    }

    private boolean isOwner(SocketChannel caller) throws IOException {
        try {
            return caller.getOption(ExtendedSocketOptions.SO_PEERCRED)
                    .user()
                    .equals(Files.getOwner(socket));
        } catch (UnsupportedOperationException _) {
            // Rely on the folder's rights.
            return true;
        }
    }

    /// Sends a request and waits for an answer within the time limit.
    ///
    /// @return true if it was answered
    static boolean send(Path state, StartRequest mine, Duration limit) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socketOf(state)));
            channel.write(ByteBuffer.wrap(mine.text().getBytes(StandardCharsets.UTF_8)));
            return readWithin(limit, channel).equals(HEARD);
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    private static Path socketOf(Path state) throws IOException {
        Path elsewhere = state.resolve("instance.at");
        try {
            return Files.exists(elsewhere)
                    ? Path.of(Files.readString(elsewhere).strip())
                    : state.resolve("instance.sock");
        } catch (InvalidPathException e) {
            throw new IOException(elsewhere + " names no file", e);
        }
    }

    /// Reads until an empty line, our one-line answer, or the end.
    private static String readAll(SocketChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(4 * StartRequest.LONGEST);
        String text = "";
        while (!text.endsWith("\n\n") && !text.equals(HEARD) && bytes.hasRemaining()) {
            if (channel.read(bytes) < 0) {
                break;
            }
            text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
        }
        return text;
    }

    /// Reads with a time limit. Closes the connection to end a blocked read.
    private static String readWithin(Duration limit, SocketChannel channel) throws IOException {
        FutureTask<String> read = new FutureTask<>(() -> readAll(channel));
        Thread.ofVirtual().start(read);
        try {
            return read.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            channel.close();
            throw new IOException("nothing to read", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(socket);
        if (elsewhere) {
            Files.deleteIfExists(socket.getParent());
        }
    }
}
