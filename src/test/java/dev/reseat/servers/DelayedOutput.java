package dev.reseat.servers;

import dev.reseat.reload.execute.RunClock;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/// One direction of a connection through a VPN. Data and the end arrive half a round trip late, in order. The writer doesn't wait
/// for that, so pieces that are sent together arrive together.
final class DelayedOutput extends OutputStream {
    private final OutputStream to;
    private final Duration oneWay;
    private final Duration connected;
    private final RunClock clock;
    private final Queue<Piece> underWay = new ConcurrentLinkedQueue<>();
    private final Semaphore sent = new Semaphore(0);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /// No bytes mean the end.
    private static final class Piece {
        private final Duration due;
        private final byte[] bytes;

        Piece(Duration due, byte[] bytes) {
            this.due = due;
            this.bytes = bytes;
        }
    }

    private DelayedOutput(OutputStream to, Duration roundTrip, RunClock clock) {
        this.to = to;
        this.clock = clock;
        this.oneWay = roundTrip.dividedBy(2);
        this.connected = clock.elapsed().plus(roundTrip);
    }

    /// Delays a connection that has just been accepted. Nothing leaves during its first round trip, which TCP's handshake takes.
    static OutputStream of(OutputStream to, Duration roundTrip, RunClock clock) {
        if (roundTrip.isZero()) {
            return to;
        }
        DelayedOutput delayed = new DelayedOutput(to, roundTrip, clock);
        Thread.ofPlatform().daemon().start(delayed::deliver);
        return delayed;
    }

    @Override
    public void write(int one) {
        send(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (length > 0) {
            send(Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    /// Waits until everything has arrived, or the receiver is gone.
    @Override
    public void close() {
        send(new byte[0]);
        ended.join();
    }

    private void send(byte[] bytes) {
        Duration now = clock.elapsed();
        Duration leaves = now.compareTo(connected) < 0 ? connected : now;
        underWay.add(new Piece(leaves.plus(oneWay), bytes));
        sent.release();
    }

    private void deliver() {
        try (to) {
            for (byte[] bytes = next(); bytes.length > 0; bytes = next()) {
                to.write(bytes);
                to.flush();
            }
        } catch (IOException _) {
            // The receiver may disconnect at any time.
        } finally {
            ended.complete(true);
        }
    }

    private byte[] next() {
        sent.acquireUninterruptibly();
        Piece piece = underWay.remove();
        Duration left = piece.due.minus(clock.elapsed());
        if (left.isPositive()) {
            clock.pause(left);
        }
        return piece.bytes;
    }
}
