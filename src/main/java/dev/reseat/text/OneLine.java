package dev.reseat.text;

import java.util.regex.Pattern;

/// Makes a server's text fit for a sentence. Its second line could otherwise begin a line of the output, where a CI runner reads
/// commands.
public final class OneLine {
    private static final Pattern SPACE = Pattern.compile("[\\s\\u0085\\u2028\\u2029]+");

    private OneLine() {}

    public static String of(String text) {
        return SPACE.matcher(text).replaceAll(" ").strip();
    }
}
