package dev.reseat.ui.search;

import dev.reseat.ui.kit.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// A line of the results.
public sealed interface PaletteRow {
    /// The heading of a section.
    ///
    /// @param count number of all matches, including those that aren't listed
    /// @param more true if some matches aren't listed
    record Heading(Section section, int count, boolean more) implements PaletteRow {}

    /// A result.
    ///
    /// @param id under which it is stored among the recent entries
    /// @param detail more searchable text
    /// @param beside the text beside the title; formatted only for what is shown
    /// @param key the shortcut of a command; otherwise empty
    record Entry(
            String id,
            Icon icon,
            String title,
            String detail,
            Supplier<String> beside,
            String key,
            Runnable action)
            implements PaletteRow {}

    record Title(List<Part> parts) {
        private static final int WIDEST = 56;

        /// Highlights the matched letters and shortens long texts.
        static Title of(String text, List<String> words) {
            boolean[] marked = new boolean[text.length()];
            for (String word : words) {
                boolean[] places = Fuzzy.places(text, word);
                for (int i = 0; i < marked.length; i++) {
                    marked[i] |= places[i];
                }
            }
            return text.length() <= WIDEST ? title(text, marked) : shortened(text, marked);
        }

        private static Title shortened(String text, boolean[] marked) {
            int head = WIDEST / 3;
            int tail = WIDEST - head - 1;
            boolean[] kept = new boolean[WIDEST];
            System.arraycopy(marked, 0, kept, 0, head);
            System.arraycopy(marked, text.length() - tail, kept, head + 1, tail);
            return title(
                    text.substring(0, head) + "…" + text.substring(text.length() - tail), kept);
        }

        private static Title title(String text, boolean[] marked) {
            List<Part> parts = new ArrayList<>();
            int from = 0;
            while (from < text.length()) {
                int to = from + 1;
                while (to < text.length() && marked[to] == marked[from]) {
                    to++;
                }
                parts.add(new Part(text.substring(from, to), marked[from]));
                from = to;
            }
            return new Title(List.copyOf(parts));
        }
    }

    /// A part of a title.
    ///
    /// @param found true to highlight it
    record Part(String text, boolean found) {}
}
