package dev.reseat.ui.table;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/// The number of letters that must be visible, so that no two texts look the same after truncation in the middle. Pure.
///
/// @param all also shows all but very long texts whole
/// @param most also shows the texts of nine in ten rows whole
record DistinctLetters(int all, int most) {
    /// Fewer letters are hard to read.
    private static final int LEAST = 10;

    /// Shorter texts are shown whole. They have room in two lines.
    static final int LONG = 64;

    /// For rows that all lack a text.
    static final DistinctLetters NONE = new DistinctLetters(0, 0);

    /// @param rows the text of each row
    static DistinctLetters of(Collection<String> rows) {
        int[] lengths = rows.stream().mapToInt(String::length).sorted().toArray();
        if (lengths.length > 0 && lengths[lengths.length - 1] == 0) {
            return NONE;
        }
        int most = lengths.length == 0 ? LEAST : lengths[Math.ceilDiv(lengths.length * 9, 10) - 1];
        Set<String> texts = Set.copyOf(rows);
        return new DistinctLetters(of(texts, LONG), of(texts, Math.min(LONG, most)));
    }

    private static int of(Set<String> texts, int least) {
        int high = Math.max(LEAST, texts.stream().mapToInt(String::length).max().orElse(0));
        int low = Math.clamp(least, LEAST, high);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (differ(texts, middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private static boolean differ(Set<String> texts, int letters) {
        Set<String> seen = HashSet.newHashSet(texts.size());
        return texts.stream().allMatch(text -> seen.add(cut(text, letters)));
    }

    /// Cuts a text as table cells do. They need the room of three letters for the ellipsis.
    static String cut(String text, int letters) {
        if (text.length() <= Math.max(letters, LEAST)) {
            return text;
        }
        int half = (Math.max(letters, LEAST) - 3) / 2;
        return text.substring(0, half) + "…" + text.substring(text.length() - half);
    }
}
