package dev.reseat.ui.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/// Breaks a text into lines between its words. A word that is longer than a line, such as a path, breaks after a separator if
/// there is one in the second half of a line. Pure.
public final class LineBreaks {
    private static final String ENDS = " /-_.,:·+@";

    private LineBreaks() {}

    /// Returns the lines, which together are the text.
    ///
    /// @param fitting returns how many letters at the beginning of a text fit into a line, at least one
    public static List<String> of(String text, ToIntFunction<String> fitting) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        int end = fitting.applyAsInt(rest);
        while (end < rest.length()) {
            int word = rest.lastIndexOf(' ', end) + 1;
            boolean first = rest.substring(0, word).isBlank();
            int cut = !first && fitsAlone(rest.substring(word), fitting) ? word : cut(rest, end);
            // what separates two lines needs no room
            while (cut < rest.length() && " ·".indexOf(rest.charAt(cut)) >= 0) {
                cut++;
            }
            lines.add(rest.substring(0, cut));
            rest = rest.substring(cut);
            end = fitting.applyAsInt(rest);
        }
        if (!rest.isEmpty() || lines.isEmpty()) {
            lines.add(rest);
        }
        return lines;
    }

    /// Returns true if the first word of a text needs no more than one line.
    private static boolean fitsAlone(String text, ToIntFunction<String> fitting) {
        String word = text.split(" ", 2)[0];
        return word.isEmpty() || fitting.applyAsInt(word) >= word.length();
    }

    /// Returns where to break a long word in a line with room for `end` letters.
    private static int cut(String text, int end) {
        int separator = end;
        while (separator > end / 2 && !ends(text, separator)) {
            separator--;
        }
        return separator > end / 2 ? separator : end;
    }

    /// A dot before a digit is part of a version.
    private static boolean ends(String text, int end) {
        char last = text.charAt(end - 1);
        return text.charAt(end) == ' '
                || (ENDS.indexOf(last) >= 0
                        && !(last == '.' && Character.isDigit(text.charAt(end))));
    }
}
