package dev.reseat.release;

import java.util.Locale;
import java.util.Map;

/// The system and processor that a program is built for.
///
/// @param system such as `Linux`; empty for a script, and if it is unknown
/// @param processor as Go names it, such as `arm64`; empty if it is unknown
public record Platform(String system, String processor) {
    static final String LINUX = "Linux";
    static final Platform UNKNOWN = new Platform("", "");

    private static final Map<String, String> SYSTEMS =
            Map.of(
                    "linux", LINUX,
                    "freebsd", "FreeBSD",
                    "netbsd", "NetBSD",
                    "openbsd", "OpenBSD",
                    "dragonfly", "DragonFly",
                    "solaris", "Solaris",
                    "android", "Android");

    /// @param system as Go names it
    static Platform ofGo(String system, String processor) {
        return new Platform(
                SYSTEMS.getOrDefault(system.toLowerCase(Locale.ROOT), system), processor);
    }

    /// Returns both for the user: `Linux, arm64`.
    public String label() {
        return system.isEmpty() || processor.isEmpty()
                ? system + processor
                : system + ", " + processor;
    }
}
