package dev.reseat.servers;

import dev.reseat.real.fixtures.WallClock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Forwards all traffic between clients and a node, and can delay it like a VPN, hold it back, or damage the answer to a
/// reload.
public final class TcpRelay {
    /// Damage to an answer.
    public enum Harm {
        LOST,
        SPOILT
    }

    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private static final String RELOAD = "POST /v1/sys/plugins/reload/";
    private static final int CHUNK = 1 << 14;
    private static final int BACKLOG = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// A client's connection and the matching one to the node.
    private record Line(Socket client, Socket server, Duration roundTrip) {
        OutputStream toward(Socket receiver) throws IOException {
            return DelayedOutput.of(receiver.getOutputStream(), roundTrip, new WallClock());
        }

        void end() {
            TcpRelay.end(client);
            TcpRelay.end(server);
        }
    }

    private final int port;
    private final int target;
    private final Set<Line> lines = ConcurrentHashMap.newKeySet();
    private final Set<Line> reloads = ConcurrentHashMap.newKeySet();
    private volatile Duration roundTrip = Duration.ZERO;
    private volatile @Nullable Harm harm;
    private volatile @Nullable ServerSocket door;
    private volatile CompletableFuture<Boolean> flowing = CompletableFuture.completedFuture(true);

    TcpRelay(int port, int target) {
        this.port = port;
        this.target = target;
    }

    /// Opens a port that no node publishes, as a user's own forward does.
    public static TcpRelay to(ServerNode node) {
        TcpRelay forward = new TcpRelay(LoopbackPorts.free(1).getFirst(), node.address().getPort());
        forward.open();
        return forward;
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /// Gives new connections this round trip: half of it in each direction, and one more to connect.
    public void delay(Duration next) {
        roundTrip = next;
    }

    /// Damages the answer to the next reload; null for none.
    public void harmNext(@Nullable Harm next) {
        harm = next;
    }

    /// Holds back all data until [#release()]. Connections stay open.
    public void hold() {
        if (flowing.isDone()) {
            flowing = new CompletableFuture<>();
        }
    }

    public void release() {
        flowing.complete(true);
    }

    /// Closes the connections of running reloads on both sides.
    public void cutReloads() {
        reloads.forEach(Line::end);
    }

    /// Accepts connections, unless it does already. Somebody's own connection can hold the port for a moment.
    public void open() {
        if (door != null) {
            return;
        }
        ServerSocket opened = Await.value("port " + port + " is free", PATIENCE, this::bound);
        door = opened;
        start(() -> accept(opened));
    }

    /// Virtual threads would wait behind a test's busy ones, and raft elects another leader after half a second.
    private static void start(Runnable task) {
        Thread.ofPlatform().daemon().start(task);
    }

    private @Nullable ServerSocket bound() {
        try {
            ServerSocket opened = new ServerSocket();
            opened.setReuseAddress(true);
            opened.bind(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port), BACKLOG);
            return opened;
        } catch (BindException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Refuses new connections and ends all others, like a node that has ended.
    public void close() {
        ServerSocket open = door;
        if (open != null) {
            end(open);
            door = null;
        }
        lines.forEach(Line::end);
        release();
    }

    private void accept(ServerSocket at) {
        while (!at.isClosed()) {
            try {
                Socket client = at.accept();
                start(() -> join(client));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void join(Socket client) {
        try {
            Socket server = new Socket(InetAddress.getByAddress(LOOPBACK), target);
            // Otherwise a second piece can wait 40 ms for the first one's acknowledgment.
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Line line = new Line(client, server, roundTrip);
            lines.add(line);
            start(() -> copy(line, true));
            copy(line, false);
        } catch (IOException e) {
            end(client);
        }
    }

    private void copy(Line line, boolean answers) {
        try (InputStream from = (answers ? line.server() : line.client()).getInputStream();
                OutputStream to = line.toward(answers ? line.client() : line.server())) {
            byte[] chunk = new byte[CHUNK];
            for (int n = from.read(chunk); n >= 0; n = from.read(chunk)) {
                if (!answers && startsReload(chunk, n)) {
                    reloads.add(line);
                } else if (answers && harm != null && reloads.contains(line)) {
                    if (harm == Harm.LOST) {
                        return;
                    }
                    spoil(chunk, n);
                }
                flowing.join();
                to.write(chunk, 0, n);
                to.flush();
            }
        } catch (IOException e) {
            // Either side may disconnect at any time.
        } finally {
            lines.remove(line);
            reloads.remove(line);
            line.end();
        }
    }

    private static boolean startsReload(byte[] chunk, int length) {
        return length >= RELOAD.length()
                && RELOAD.equals(
                        new String(chunk, 0, RELOAD.length(), StandardCharsets.ISO_8859_1));
    }

    /// Makes the body unreadable, or the whole answer if it has none.
    private static void spoil(byte[] chunk, int length) {
        int body =
                new String(chunk, 0, length, StandardCharsets.ISO_8859_1).indexOf("\r\n\r\n") + 4;
        Arrays.fill(chunk, body < 4 || body == length ? 0 : body, length, (byte) '#');
    }

    private static void end(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
