package dev.reseat.text;

import java.util.regex.Pattern;

/// Makes a server's text fit for a sentence. Its second line could otherwise begin a line of the output, where a CI runner reads
/// commands.
public final class OneLine {
    private static final Pattern SPACE = Pattern.compile("[\\s\\u0085\\u2028\\u2029]+");

    private static final Pattern TWICE =
            Pattern.compile(
                    "\\b2 errors occurred:\\s+\\* (.{1,2000}?)\\s+\\* \\1(?=\\s*(?:$|[*.,;()]))");

    private OneLine() {}

    public static String of(String text) {
        return SPACE.matcher(text).replaceAll(" ").strip();
    }

    /// Makes an error one line, and says it [#once].
    public static String ofError(String text) {
        return once(of(text));
    }

    /// Says an error once that the server lists twice, once for each plugin protocol that it has tried.
    public static String once(String line) {
        return TWICE.matcher(line).replaceAll("$1");
    }
}
