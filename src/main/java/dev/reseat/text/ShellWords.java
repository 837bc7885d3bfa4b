package dev.reseat.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Quotes the words of commands that a user pastes, or that a script holds.
public final class ShellWords {
    /// zsh expands `=` at the start of a word, and in an assignment also after `:` or `=`.
    private static final Pattern POSIX_PLAIN = Pattern.compile("(?!.*[:=]=)[\\w/-][\\w./:+=-]*");

    /// PowerShell splits a word with one leading dash at a period or colon.
    private static final Pattern POWER_SHELL_PLAIN = Pattern.compile("(--)?[\\w/][\\w./:+-]*");

    private ShellWords() {}

    /// Makes one word for a POSIX shell, with quotes unless it is plain.
    public static String posix(String text) {
        return POSIX_PLAIN.matcher(text).matches() ? text : posixQuoted(text);
    }

    /// Quotes a text. If it has hidden characters, the shell makes it from their numbers, so that the command shows them.
    public static String posixQuoted(String text) {
        if (text.codePoints().noneMatch(HiddenCharacters::hidden)) {
            return "'" + text.replace("'", "'\\''") + "'";
        }
        StringBuilder numbers = new StringBuilder("\"$(printf -- '");
        text.codePoints()
                .forEach(c -> {
                    String one = Character.toString(c);
                    // Within double quotes, bash may take an exclamation mark for its history.
                    if (HiddenCharacters.hidden(c) || "\\%'\"!".contains(one)) {
                        for (byte b : one.getBytes(StandardCharsets.UTF_8)) {
                            numbers.append(String.format("\\%03o", b & 0xff));
                        }
                    } else {
                        numbers.append(one);
                    }
                });
        return numbers.append("')\"").toString();
    }

    /// Makes one argument for PowerShell, with quotes unless it is plain.
    public static String powerShell(String text) {
        return POWER_SHELL_PLAIN.matcher(text).matches() ? text : powerShellQuoted(text);
    }

    /// Doubles typographic quotes too, because they also end a text.
    public static String powerShellQuoted(String text) {
        return "'" + text.replaceAll("['‘’‚‛]", "$0$0") + "'";
    }
}
