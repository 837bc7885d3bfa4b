package dev.reseat.client.send;

import dev.reseat.client.http.ServerJson;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.vault.answer.Answer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits the error text of a failed reload by mount. Servers start each failure with a tab and a bullet. The cause can
/// itself contain such lists and text of many lines (recorded as "small/dev-205-reload-sha-mismatch-some"). An item
/// therefore only begins if one of two known phrases follows the bullet.
final class ErrorItems {
    private static final String PHRASE = "cannot (?:reload plugin|fetch mount entry) on \"";
    private static final Pattern BULLET = Pattern.compile("\n\t\\* (?=" + PHRASE + ")");

    /// Possessive, because a long path would overflow the stack otherwise.
    private static final Pattern HEAD =
            Pattern.compile(PHRASE + "((?:[^\"\\\\]|\\\\.)*+)\"", Pattern.DOTALL);

    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:(x[0-9a-f]{2}|u[0-9a-f]{4})|(.))");

    /// Before a registration without a type starts its program as a backend, it tries it as a database plugin.
    private static final Pattern AS_DATABASE =
            Pattern.compile("\\d+ errors occurred:\n\t\\* failed to load plugin as database v5: ");

    private static final String LAST_AS_DATABASE = "\n\t* failed to load plugin as database v4: ";

    private ErrorItems() {}

    /// Finds why the program of a registration without a type didn't start. Only the last error tells, which can be a list itself.
    static Optional<String> ofUntyped(String text) {
        if (!AS_DATABASE.matcher(text).lookingAt()) {
            return Optional.empty();
        }
        int last =
                text.indexOf(
                        "\n\t* ", Math.max(text.indexOf(LAST_AS_DATABASE), text.indexOf('*')) + 1);
        return last < 0 ? Optional.empty() : Optional.of(text.substring(last + 4).strip());
    }

    /// Finds the failed mounts in the order of the text. Empty for a reload by name on servers that don't name them. The
    /// paths are shown as in the mount table, so that the plan's mounts can be matched.
    static List<Answer.Item> of(String text, TokenRedactor redactor) {
        List<Answer.Item> items = new ArrayList<>();
        for (String item : BULLET.split(text, -1)) {
            Matcher head = HEAD.matcher(item);
            if (head.lookingAt()) {
                String path = ESCAPE.matcher(head.group(1)).replaceAll(ErrorItems::unescaped);
                String rest = item.substring(head.end());
                String cause =
                        rest.startsWith(":")
                                ? rest.substring(1).strip()
                                : "cannot fetch mount entry";
                items.add(
                        new Answer.Item(new ServerJson(redactor).line(path), redactor.fit(cause)));
            }
        }
        return items;
    }

    /// Returns the character that an escape in Go's quotes stands for.
    private static String unescaped(MatchResult escape) {
        String hex = escape.group(1);
        String sign = escape.group(2);
        return Matcher.quoteReplacement(
                hex != null
                        ? Character.toString(HexFormat.fromHexDigits(hex.substring(1)))
                        : switch (sign) {
                            case "n" -> "\n";
                            case "r" -> "\r";
                            case "t" -> "\t";
                            default -> sign;
                        });
    }
}
