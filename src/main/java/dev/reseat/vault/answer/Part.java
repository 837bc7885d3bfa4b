package dev.reseat.vault.answer;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/// One part of a snapshot: pending, read, partly read, or unreadable. A missing right is a fact to display like any other.
public sealed interface Part<T> {
    /// Requested, but not received yet.
    record Awaited<T>() implements Part<T> {}

    /// Read completely.
    ///
    /// @param readAt when the complete answer had arrived
    record Known<T>(T value, Instant readAt) implements Part<T> {}

    /// Read in part: the full list was denied, and a request that needs fewer rights replaced it. More may exist.
    ///
    /// @param value the items found; may be empty
    /// @param why how the full list was refused
    record Partial<T>(T value, Instant readAt, VaultFailure why) implements Part<T> {}

    /// Could not be read.
    ///
    /// @param why the error of the server or the connection
    record Unreadable<T>(VaultFailure why) implements Part<T> {}

    /// The value, if at least part of it was read.
    default Optional<T> known() {
        return switch (this) {
            case Known<T> k -> Optional.of(k.value());
            case Partial<T> p -> Optional.of(p.value());
            case Awaited<T> _, Unreadable<T> _ -> Optional.empty();
        };
    }

    /// Returns the part with another value made from this one.
    default <R> Part<R> map(Function<T, R> change) {
        return switch (this) {
            case Awaited<T> _ -> new Awaited<>();
            case Known<T> k -> new Known<>(change.apply(k.value()), k.readAt());
            case Partial<T> p -> new Partial<>(change.apply(p.value()), p.readAt(), p.why());
            case Unreadable<T> u -> new Unreadable<>(u.why());
        };
    }

    default Optional<Instant> whenRead() {
        return switch (this) {
            case Known<T> k -> Optional.of(k.readAt());
            case Partial<T> p -> Optional.of(p.readAt());
            case Awaited<T> _, Unreadable<T> _ -> Optional.empty();
        };
    }
}
