package dev.reseat.cli;

import dev.reseat.text.Plurals;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds the name that a user may have meant.
public final class SimilarNames {
    /// Limits the characters that are compared, so that the work grows linearly.
    private static final int LONGEST = 100;

    private static final int LISTED = 15;

    private SimilarNames() {}

    /// Returns a sentence with some names. Empty if there are none.
    static String choices(Collection<String> names) {
        if (names.isEmpty()) {
            return "";
        }
        String all = names.size() <= LISTED ? String.join(", ", names) : Plurals.some(names);
        return "Choose from: " + all + ".";
    }

    /// Says that a name doesn't exist, and asks for the nearest one. Empty if none is similar.
    public static Optional<String> correction(String kind, String typed, Collection<String> names) {
        return to(typed, names)
                .map(name -> new NamePair(typed, name).toldApart())
                .map(pair ->
                        "There is no %s %s. Did you mean %s?"
                                .formatted(kind, pair.typed(), pair.meant()));
    }

    /// Returns empty if no name is similar.
    private static Optional<String> to(String typed, Collection<String> names) {
        String wanted = plain(typed);
        return names.stream()
                .map(name ->
                        Map.entry(
                                name,
                                plain(name).endsWith("/" + wanted)
                                        ? 0
                                        : distance(wanted, plain(name))))
                .filter(e ->
                        e.getValue() <= Math.max(2, wanted.length() / 3)
                                || (wanted.length() > 2 && plain(e.getKey()).contains(wanted)))
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private static String plain(String name) {
        return name.substring(0, Math.min(LONGEST, name.length())).toLowerCase(Locale.ROOT);
    }

    /// Computes the Levenshtein distance.
    private static int distance(String a, String b) {
        int[] row = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
