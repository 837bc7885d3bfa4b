package dev.reseat.text;

import java.util.Collection;
import java.util.stream.Collectors;

/// Formats numbers with nouns, and lists of names.
public final class Plurals {
    private static final int NAMED = 5;

    private Plurals() {}

    /// Formats `1 mount` or `3 mounts`.
    public static String of(long count, String noun) {
        return String.format(
                java.util.Locale.ROOT, "%,d %s", count, count == 1 ? noun : noun + "s");
    }

    /// Formats `a, b, c`. Lists at most five names and counts the rest.
    public static String some(Collection<String> names) {
        String first = names.stream().limit(NAMED).collect(Collectors.joining(", "));
        return names.size() <= NAMED ? first : first + " and " + (names.size() - NAMED) + " more";
    }
}
