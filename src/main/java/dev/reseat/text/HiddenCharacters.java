package dev.reseat.text;

import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes characters visible that have no picture of their own, such as direction signs, line breaks and zero-width spaces.
/// With them, one name could look like another. U+202E becomes `⟨U+202E⟩`.
///
/// Names are kept in this form from the moment they are read. Only a request gets the original back.
public final class HiddenCharacters {
    private static final char OPEN = '⟨';
    private static final Pattern SHOWN = Pattern.compile(OPEN + "U\\+([0-9A-F]{4,6})⟩");

    private HiddenCharacters() {}

    /// Shows a name on one line. Different names stay different, because the beginning of such a sign is replaced too.
    public static String inName(String name) {
        String clear =
                name.indexOf(OPEN + "U+") < 0 ? name : name.replace(OPEN + "U+", sign(OPEN) + "U+");
        return replaced(clear, HiddenCharacters::hidden);
    }

    /// Shows a text that may have several lines.
    public static String inText(String text) {
        return replaced(text, c -> hidden(c) && c != '\n' && c != '\t');
    }

    /// Shows each space too, and all that isn't ASCII. Only for messages, because [#original] doesn't undo it.
    public static String spelled(String name) {
        return replaced(name, c -> c < ' ' || c > '~').replace(" ", sign(' '));
    }

    /// Returns the name as the server knows it.
    public static String original(String name) {
        return name.indexOf(OPEN) < 0
                ? name
                : SHOWN.matcher(name)
                        .replaceAll(sign -> {
                            int c = Integer.parseInt(sign.group(1), 16);
                            return Matcher.quoteReplacement(
                                    c == OPEN || hidden(c) ? Character.toString(c) : sign.group());
                        });
    }

    /// Writes a text as JSON, with escapes for hidden characters.
    public static String json(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints()
                .forEach(c -> {
                    if (hidden(c)) {
                        for (char half : Character.toChars(c)) {
                            out.append(String.format("\\u%04x", (int) half));
                        }
                    } else {
                        out.append(c == '"' || c == '\\' ? "\\" : "").appendCodePoint(c);
                    }
                });
        return out.append('"').toString();
    }

    private static String replaced(String text, IntPredicate hidden) {
        if (plain(text)) {
            return text;
        }
        StringBuilder shown = new StringBuilder(text.length() + 16);
        text.codePoints()
                .forEach(c -> {
                    if (hidden.test(c)) {
                        shown.append(sign(c));
                    } else {
                        shown.appendCodePoint(c);
                    }
                });
        return shown.toString();
    }

    /// Decides most texts quickly, because a large cluster has a million of them.
    private static boolean plain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static String sign(int c) {
        return OPEN + "U+%04X⟩".formatted(c);
    }

    /// Returns true for a character without a picture.
    public static boolean hidden(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE ->
                    true;
            default -> false;
        };
    }
}
