package dev.reseat.text;

import java.util.regex.Pattern;

/// Makes a server's text fit for a sentence. Its second line could otherwise begin a line of the output, where a CI runner reads
/// commands.
public final class OneLine {
    private static final Pattern SPACE = Pattern.compile("[\\s\\u0085\\u2028\\u2029]+");

    private static final Pattern TWICE =
            Pattern.compile(
                    "\\b2 errors occurred:\\s+\\* (.{1,2000}?)\\s+\\* \\1(?=\\s*(?:$|[*.,;()]))");

    /// Limits a quoted error. A program that doesn't start can cause pages of words.
    private static final int QUOTED = 400;

    private OneLine() {}

    public static String of(String text) {
        return SPACE.matcher(text).replaceAll(" ").strip();
    }

    /// Makes an error one line, and says it [#once].
    public static String ofError(String text) {
        return once(of(text));
    }

    /// Makes an error one line of limited length, which ends like a sentence.
    public static String asSentence(String error) {
        String line = ofError(error);
        if (line.length() > QUOTED) {
            return line.substring(0, QUOTED) + "…";
        }
        return line.endsWith(".") ? line : line + ".";
    }

    /// Says an error once that the server lists twice, once for each plugin protocol that it has tried.
    public static String once(String line) {
        return TWICE.matcher(line).replaceAll("$1");
    }
}
