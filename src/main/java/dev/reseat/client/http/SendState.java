package dev.reseat.client.http;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import okhttp3.Headers;
import okio.ByteString;
import org.jspecify.annotations.Nullable;

/// State of a request that must be sent only once: if it may have left, the last sign of life, and the answer. It is
/// attached to the request as a tag. The sending thread writes it and the waiting thread reads it.
public final class SendState {
    private final AtomicBoolean begun = new AtomicBoolean();
    private volatile long lastSign = System.nanoTime();
    private final TokenRedactor redactor;
    private volatile @Nullable Whole answer;
    private volatile boolean overflowing;

    /// A complete answer.
    ///
    /// @param cut true if only the beginning of the body was stored
    public record Whole(int status, Headers headers, ByteString body, boolean cut) {}

    public SendState(TokenRedactor redactor) {
        this.redactor = redactor;
    }

    /// Claims the single send, unless it was claimed before. From here on, bytes may have left.
    public boolean begin() {
        sign();
        return begun.compareAndSet(false, true);
    }

    /// Returns true if a connection was established, so that bytes may have left.
    public boolean mayHaveLeft() {
        return begun.get();
    }

    void sign() {
        lastSign = System.nanoTime();
    }

    /// Nanoseconds since the last sign of life.
    public long silentNanos() {
        return System.nanoTime() - lastSign;
    }

    /// Records that the answer exceeds the maximum size. More data no longer counts as a sign of life.
    void overflows() {
        overflowing = true;
    }

    public boolean overflowing() {
        return overflowing;
    }

    public void answered(int status, Headers headers, ByteString body) {
        answer = new Whole(status, headers, body, overflowing);
    }

    public TokenRedactor redactor() {
        return redactor;
    }

    /// The answer, if it arrived completely.
    public Optional<Whole> answer() {
        return Optional.ofNullable(answer);
    }
}
