package dev.reseat.vault.plugins;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The settings of a mount that `secrets list -detailed` and `auth list -detailed` show. No plan depends on them, and no file
/// stores them, because options are free text.
///
/// @param defaultTtl zero for the system's default
/// @param maxTtl zero for the system's default
/// @param tokenType empty for a secrets engine
/// @param local true if it isn't replicated
/// @param options sorted by name
public record MountSettings(
        Duration defaultTtl,
        Duration maxTtl,
        boolean forceNoCache,
        String tokenType,
        boolean local,
        boolean sealWrap,
        boolean externalEntropyAccess,
        SortedMap<String, String> options,
        String uuid) {
    public MountSettings {
        options =
                options.isEmpty()
                        ? Collections.emptySortedMap()
                        : Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }
}
