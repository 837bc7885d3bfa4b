package dev.reseat.practice.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The client's connection during one request. Once it is cut, it stays cut.
public final class ClientSocket {
    private final CountDownLatch cut = new CountDownLatch(1);
    private final OutputStream out;

    /// Creates a socket without a client.
    public ClientSocket() {
        this(OutputStream.nullOutputStream());
    }

    ClientSocket(OutputStream out) {
        this.out = out;
    }

    /// Sends the beginning of an answer that has no end.
    public void begin(Answer head) {
        send(head.bytes());
    }

    public void send(String more) {
        send(more.getBytes(StandardCharsets.UTF_8));
    }

    private void send(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException _) {
            cut();
        }
    }

    /// Waits for this time, or until the client disconnects.
    ///
    /// @return true if the client has disconnected
    /// @throws InterruptedException if the server is closed in the meantime
    public boolean disconnectsWithin(Duration time) throws InterruptedException {
        return cut.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    public void cut() {
        cut.countDown();
    }
}
