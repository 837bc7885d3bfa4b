package dev.reseat.ui.text;

import java.time.Duration;
import java.time.Instant;

/// Formats durations for the user: `38 s`, `47 min`, `3 h`, `12 days`.
public final class Durations {
    private Durations() {}

    /// Formats an age, such as `38 s ago`. A time in the future counts as just now, because the clock can be set back.
    public static String text(Instant then, Instant now) {
        return ago(Duration.between(then, now));
    }

    static String ago(Duration since) {
        return since.toSeconds() < 1
                ? Messages.text("time.now")
                : Messages.text("time.ago", span(since));
    }

    /// Formats a duration in its largest unit, rounded down. A negative one is `0 s`.
    public static String span(Duration span) {
        long seconds = Math.max(0, span.toSeconds());
        if (seconds < 120) {
            return Messages.text("time.seconds", seconds);
        }
        if (seconds < 7200) {
            return Messages.text("time.minutes", seconds / 60);
        }
        return seconds < 172_800
                ? Messages.text("time.hours", seconds / 3600)
                : Messages.text("time.days", seconds / 86_400);
    }
}
