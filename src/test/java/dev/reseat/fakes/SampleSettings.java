package dev.reseat.fakes;

import dev.reseat.vault.plugins.MountSettings;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// Settings of mounts.
public final class SampleSettings {
    private static final String UUID = "5f0c1d2e-7a41-4c09-b3d8-91e6a2c47f10";

    private SampleSettings() {}

    /// Those of a secrets engine that nobody has tuned.
    public static MountSettings usual(Map<String, String> options) {
        return new MountSettings(
                Duration.ZERO,
                Duration.ZERO,
                false,
                "",
                false,
                false,
                false,
                new TreeMap<>(options),
                UUID);
    }

    /// None has its default.
    public static MountSettings tuned(Map<String, String> options) {
        return new MountSettings(
                Duration.ofMinutes(90),
                Duration.ofDays(32),
                true,
                "",
                true,
                true,
                true,
                new TreeMap<>(options),
                UUID);
    }
}
