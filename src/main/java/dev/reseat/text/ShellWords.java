package dev.reseat.text;

/// Quotes the words of commands that a user pastes, or that a script holds.
public final class ShellWords {
    private ShellWords() {}

    public static String posixQuoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /// PowerShell also ends a text at a typographic quote.
    public static String powerShellQuoted(String text) {
        return "'" + text.replaceAll("['‘’‚‛]", "$0$0") + "'";
    }
}
