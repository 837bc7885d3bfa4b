package dev.reseat.client.http;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/// Time limits for reads. A slow server or network may need more than usual. Reloads have no limit.
public record ReadLimits(Duration atLeast) {
    static final ReadLimits USUAL = new ReadLimits(Duration.ZERO);

    /// Reads the limit of the CLIs from `BAO_CLIENT_TIMEOUT` or `VAULT_CLIENT_TIMEOUT`, such as `90` or `1m30s`. Ignores what is
    /// no time.
    public static ReadLimits of(Map<String, String> environment) {
        String set =
                environment
                        .getOrDefault(
                                "BAO_CLIENT_TIMEOUT",
                                environment.getOrDefault("VAULT_CLIENT_TIMEOUT", ""))
                        .strip();
        String seconds = set.matches("\\d+") ? set + "s" : set;
        try {
            Duration limit = Duration.parse("PT" + seconds.toUpperCase(Locale.ROOT));
            return limit.isNegative() ? USUAL : new ReadLimits(limit);
        } catch (DateTimeException _) {
            return USUAL;
        }
    }

    ReadLimits upTo(Duration most) {
        return atLeast.compareTo(most) > 0 ? new ReadLimits(most) : this;
    }

    Duration of(Duration usual) {
        return usual.compareTo(atLeast) < 0 ? atLeast : usual;
    }
}
