package dev.reseat.text;

import java.util.regex.Pattern;

/// Makes a server's text fit for a sentence. Its second line could otherwise begin a line of the output, where a CI runner reads
/// commands.
public final class OneLine {
    private static final Pattern SPACE = Pattern.compile("[\\s\\u0085\\u2028\\u2029]+");

    private static final Pattern TWICE =
            Pattern.compile("\\b2 errors occurred: \\* (.+?) \\* \\1(?=$| \\* )");

    private OneLine() {}

    public static String of(String text) {
        return SPACE.matcher(text).replaceAll(" ").strip();
    }

    /// Also says an error once that the server lists twice, once for each plugin protocol that it has tried.
    public static String ofError(String text) {
        return TWICE.matcher(of(text)).replaceAll("$1");
    }
}
