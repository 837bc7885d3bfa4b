package dev.reseat.vault.traits;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A server version, compared by its three numbers. Suffixes such as `+ent` or `-beta1` are shown but not compared, because
/// one server includes them in some answers only.
///
/// @param text as the server wrote it; empty if it hides its version
public record ServerVersion(int major, int minor, int patch, String text)
        implements Comparable<ServerVersion> {
    /// Each OpenBao that was built without its number calls itself so, whatever its release.
    public static final String UNNUMBERED = "2.0.0-HEAD";

    private static final Pattern NUMBERS =
            Pattern.compile("^v?(\\d{1,6})\\.(\\d{1,6})(?:\\.(\\d{1,6}))?");
    private static final Comparator<ServerVersion> ORDER =
            Comparator.comparingInt(ServerVersion::major)
                    .thenComparingInt(ServerVersion::minor)
                    .thenComparingInt(ServerVersion::patch);

    /// Parses `2.7.2`, `1.19.2+ent.hsm` or `1.16.0-beta1`. [#UNNUMBERED] and any other text become a hidden version, which is
    /// older than all others.
    public static ServerVersion of(String text) {
        Matcher m = NUMBERS.matcher(text.strip());
        if (text.contains(UNNUMBERED)) {
            return new ServerVersion(0, 0, 0, text.strip());
        }
        if (!m.find()) {
            return new ServerVersion(0, 0, 0, "");
        }
        int patch = m.group(3) == null ? 0 : Integer.parseInt(m.group(3));
        return new ServerVersion(
                Integer.parseInt(m.group(1)), Integer.parseInt(m.group(2)), patch, text.strip());
    }

    /// Returns true if the server doesn't report its version.
    public boolean hidden() {
        return text.isEmpty() || text.contains(UNNUMBERED);
    }

    public boolean atLeast(int otherMajor, int otherMinor, int otherPatch) {
        return ORDER.compare(this, new ServerVersion(otherMajor, otherMinor, otherPatch, "")) >= 0;
    }

    @Override
    public int compareTo(ServerVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return text.isEmpty() ? "hidden version" : text;
    }
}
