package dev.reseat.vault.answer;

import java.time.Duration;
import java.time.Instant;

/// A past moment that a server has named. Clocks differ, so only its age may be compared with times from elsewhere.
///
/// @param stamp by that server's clock; only to be shown or exported
/// @param age when it was read, by the same clock
public record ServerTime(Instant stamp, Duration age) {
    /// Measures a stamp against the time of the clock that wrote it.
    public static ServerTime of(Instant stamp, Instant now) {
        return new ServerTime(
                stamp, now.isBefore(stamp) ? Duration.ZERO : Duration.between(stamp, now));
    }

    /// Returns the same moment by this computer's clock.
    ///
    /// @param readAt when it was read, by this computer's clock
    public Instant local(Instant readAt) {
        return readAt.minus(age);
    }
}
