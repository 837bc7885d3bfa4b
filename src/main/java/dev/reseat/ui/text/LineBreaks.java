package dev.reseat.ui.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/// Breaks a long path or version into lines, after a separator if there is one in the second half of a line. Pure.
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
            int separator = end;
            while (separator > end / 2 && !ends(rest, separator)) {
                separator--;
            }
            int cut = separator > end / 2 ? separator : end;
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

    /// A dot before a digit is part of a version.
    private static boolean ends(String text, int end) {
        char last = text.charAt(end - 1);
        return text.charAt(end) == ' '
                || (ENDS.indexOf(last) >= 0
                        && !(last == '.' && Character.isDigit(text.charAt(end))));
    }
}
