package dev.reseat.vault.address;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A token in memory. It prints as stars, is never compared by value and is never written to disk.
public final class Token {
    /// Blanks, invisible characters and quotes, which are copied along with a token.
    private static final String AROUND = "[\\p{Z}\\p{C}\"'`“”„‘’‚]+";

    /// A token as servers issue them, also within other text: `VAULT_TOKEN=hvs.…`, JSON, a sentence.
    private static final Pattern ISSUED =
            Pattern.compile("(?<![\\w.-])(?:hv[sbr]|[sbr])\\.[\\w.-]{20,}+(?![=+/~])");

    /// The variable before a token that a person chose, such as `root` on a dev server.
    private static final String VARIABLE = "(?s)^.*(BAO|VAULT)_TOKEN\\W+";

    private final String value;

    /// @param value as entered by the user or found in a file or variable; what surrounds the token is removed
    public Token(String value) {
        String text = value.replaceAll("\\p{Cf}", "");
        List<String> issued =
                ISSUED.matcher(text).results().map(MatchResult::group).distinct().toList();
        String found =
                switch (issued.size()) {
                    case 0 -> text.replaceFirst(VARIABLE, "");
                    case 1 -> issued.getFirst().replaceAll("\\.+$", "");
                    default -> text;
                };
        this.value = found.replaceAll("^" + AROUND + "|" + AROUND + "$", "");
    }

    /// Returns the secret. Use it only for the token header.
    public String reveal() {
        return value;
    }

    public boolean isEmpty() {
        return value.isEmpty();
    }

    @Override
    public String toString() {
        return "***";
    }
}
