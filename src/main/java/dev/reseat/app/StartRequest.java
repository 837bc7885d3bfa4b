package dev.reseat.app;

import dev.reseat.profile.EnvironmentReader;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Request that a second start hands over to the running Reseat. It never contains secrets: each process reads tokens from
/// its own environment.
///
/// @param link as on the command line; null if there was none
/// @param practice the practice server; null if none was requested
/// @param badDay the problem to simulate in practice
/// @param address of the server, from that start's environment; null if unset
/// @param namespace the one to work in there; null if unset
record StartRequest(
        @Nullable String link,
        @Nullable String practice,
        String badDay,
        @Nullable String address,
        @Nullable String namespace) {
    static final int LONGEST = 2_000;

    private static final String HEAD = "reseat 1";

    static StartRequest of(Options options, Map<String, String> environment) {
        Sourced<String> address = EnvironmentReader.address(environment);
        Sourced<String> namespace = EnvironmentReader.namespace(environment);
        return new StartRequest(
                options.link,
                options.practice,
                options.badDay,
                address == null ? null : NodeAddress.typed(address.value()).value(),
                namespace == null ? null : namespace.value());
    }

    /// Formats lines of `key value`, followed by an empty line. Omits a value that is too long; the window still comes to
    /// the front.
    String text() {
        StringBuilder text = new StringBuilder(HEAD).append('\n');
        append(text, "link", link);
        append(text, "practice", practice);
        append(text, "bad-day", badDay);
        append(text, "address", address);
        append(text, "namespace", namespace);
        return text.append('\n').toString();
    }

    private static void append(StringBuilder text, String key, @Nullable String value) {
        if (value != null && value.length() <= LONGEST / 4) {
            String line = value.chars().anyMatch(Character::isISOControl) ? "?" : value;
            text.append(key).append(' ').append(line).append('\n');
        }
    }

    /// Parses the text of [#text()]. Returns null for any other text.
    static @Nullable StartRequest read(String text) {
        if (!text.startsWith(HEAD + "\n") || !text.endsWith("\n\n")) {
            return null;
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String line : text.lines().toList()) {
            int space = line.indexOf(' ');
            if (space > 0) {
                values.put(line.substring(0, space), line.substring(space + 1));
            }
        }
        return new StartRequest(
                values.get("link"),
                values.get("practice"),
                values.getOrDefault("bad-day", "all-well"),
                values.get("address"),
                values.get("namespace"));
    }
}
