package dev.reseat.ui.refresh;

import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The state of automatic refresh.
public sealed interface LiveState {
    /// Returns true if the server refuses the token, so that nothing can be read until the user signs in again.
    default boolean tokenRefused() {
        return false;
    }

    /// Refresh works.
    ///
    /// @param all interval between full reads
    /// @param nodes interval between reads of nodes and token
    /// @param took duration of the last full read; zero before the first has ended
    record Live(Duration all, Duration nodes, Duration took) implements LiveState {}

    record Paused() implements LiveState {}

    /// A reload is running. The run itself reads the nodes, and whole lists would wait for it.
    record Held() implements LiveState {}

    /// The token has a limited number of uses, and every read would take some.
    record FewTokenUses(int usesLeft) implements LiveState {}

    /// The last read failed. The shown data is older.
    ///
    /// @param whole true if nothing could be read; false if only lists failed
    /// @param nextTry when the next read follows; empty if the token is refused or has too few uses left
    record Failing(VaultFailure why, boolean tokenOver, boolean whole, Optional<Instant> nextTry)
            implements LiveState {
        @Override
        public boolean tokenRefused() {
            return whole && why instanceof VaultFailure.TokenRefused;
        }
    }
}
