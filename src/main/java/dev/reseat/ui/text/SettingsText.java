package dev.reseat.ui.text;

import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the settings of a mount for its details and for the table. Pure.
public final class SettingsText {
    private SettingsText() {}

    /// Formats `1 h 30 min` without rounding, or says that the system's default applies.
    public static String ttl(Duration ttl) {
        if (ttl.isZero()) {
            return Messages.text("mounts.ttl.system");
        }
        return Stream.of(
                        part("time.hours", ttl.toHours()),
                        part("time.minutes", ttl.toMinutesPart()),
                        part("time.seconds", ttl.toSecondsPart()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
    }

    private static Optional<String> part(String key, long count) {
        return count == 0 ? Optional.empty() : Optional.of(Messages.text(key, count));
    }

    /// Formats `region=eu version=2`; empty without options.
    public static String options(Mount mount) {
        return mount.options().entrySet().stream()
                .map(option -> option.getKey() + "=" + option.getValue())
                .collect(Collectors.joining(" "));
    }

    public static String replication(MountSettings settings) {
        return Messages.text(
                settings.local() ? "mounts.replication.local" : "mounts.replication.replicated");
    }

    public static String yesOrNo(boolean set) {
        return Messages.text(set ? "mounts.yes" : "mounts.no");
    }
}
