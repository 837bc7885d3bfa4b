package dev.reseat.client.http;

import dev.reseat.vault.answer.Part;
import java.time.InstantSource;

/// Reads one part of a snapshot.
public interface PartReader<T> {
    T read() throws RequestFailedException;

    default Part<T> part(InstantSource clock) {
        try {
            T value = read();
            return new Part.Known<>(value, clock.instant());
        } catch (RequestFailedException u) {
            return unreadable(u);
        }
    }

    static <T> Part<T> unreadable(RequestFailedException u) {
        return new Part.Unreadable<>(u.why());
    }
}
