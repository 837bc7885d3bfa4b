package dev.reseat.practice.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/// An HTTP server on 127.0.0.1, at a port that the system chooses. Each connection carries one request.
public final class Loopback implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Loopback.class.getName());

    private final ServerSocket door;

    /// Virtual, because interrupting them also closes their sockets.
    private final ExecutorService threads;

    /// Binds a port. Requests wait until [#serve(Handler)] is called.
    ///
    /// @param name prefix of its threads' names
    /// @throws UncheckedIOException if no port is available
    public Loopback(String name) {
        try {
            door = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        } catch (IOException e) {
            throw new UncheckedIOException("no port on loopback", e);
        }
        threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name, 0).factory());
    }

    /// The server's address, for example `http://127.0.0.1:41234`.
    public URI address() {
        return URI.create("http://127.0.0.1:" + door.getLocalPort());
    }

    public void serve(Handler handler) {
        threads.execute(() -> accept(handler));
    }

    private void accept(Handler handler) {
        while (!door.isClosed()) {
            try {
                var guest = door.accept();
                try {
                    threads.execute(() -> answer(guest, handler));
                } catch (RejectedExecutionException e) {
                    guest.close();
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, () -> "the door is shut: " + e.getMessage());
            }
        }
    }

    private void answer(Socket guest, Handler handler) {
        try (guest) {
            var in = new BufferedInputStream(guest.getInputStream());
            var socket = new ClientSocket(guest.getOutputStream());
            var request = Request.read(in, socket);
            threads.execute(() -> watch(in, socket));
            guest.getOutputStream().write(handler.answer(request).bytes());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, () -> "no answer: " + e);
        }
    }

    /// Waits for the end of the stream. Nothing else follows a request, so the client has disconnected then.
    private static void watch(InputStream in, ClientSocket socket) {
        try {
            var _ = in.read();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, () -> "answered: " + e.getMessage());
        }
        socket.cut();
    }

    /// Closes every connection and interrupts running answers. Returns when all threads have ended, after two seconds at
    /// most.
    @Override
    public void close() {
        threads.shutdownNow();
        try (door) {
            if (!threads.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.log(Level.WARNING, "threads of a practice node are still running");
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, () -> "already shut: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public boolean ended() {
        return door.isClosed() && threads.isTerminated();
    }
}
