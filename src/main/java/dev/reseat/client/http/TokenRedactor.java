package dev.reseat.client.http;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.text.SecretPatterns;
import dev.reseat.vault.address.Token;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okio.ByteString;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Replaces secrets in server text before it is shown, stored or logged. These are this connection's own token, which a
/// proxy or plugin may echo, any text in token format, the [LaunchValues] and the [SecretPatterns]. Parse the text first:
/// a development token can be an ordinary word such as `root`.
public final class TokenRedactor {
    static final String STARS = SecretPatterns.STARS;

    private static final String CUT = "… (cut)";

    /// Matches these formats:
    ///
    /// - Vault from 1.10: `hvs.`, `hvb.`, `hvr.`
    /// - OpenBao and older Vaults: 24 characters, possibly followed by a namespace id
    /// - their batch tokens, which are much longer
    private static final Pattern TOKENS =
            Pattern.compile(
                    "\\bhv[sbr]\\.[A-Za-z0-9_-]{20,}"
                            + "|\\b[sr]\\.[A-Za-z0-9]{24}(?:\\.[A-Za-z0-9]{4,8})?(?![A-Za-z0-9])"
                            + "|\\bb\\.[A-Za-z0-9_-]{60,}");

    /// Shortest own secret to look for in names, in characters.
    private static final int SHORTEST = 12;

    /// Longest text to show or store, in characters.
    static final int LONGEST = 16 * 1024;

    private final List<String> secrets;
    private final LaunchValues launchValues;

    public TokenRedactor(@Nullable Token token) {
        this(token, new LaunchValues());
    }

    TokenRedactor(@Nullable Token token, LaunchValues launchValues) {
        this(token == null ? Stream.empty() : Stream.of(token.reveal()), launchValues);
    }

    private TokenRedactor(Stream<String> secrets, LaunchValues launchValues) {
        this.launchValues = launchValues;
        this.secrets =
                secrets.flatMap(s -> Stream.of(s, URLEncoder.encode(s, StandardCharsets.UTF_8)))
                        .filter(s -> !s.isEmpty())
                        .distinct()
                        .toList();
    }

    public static boolean isToken(String text) {
        return TOKENS.matcher(text.strip()).matches();
    }

    public TokenRedactor and(String secret) {
        return new TokenRedactor(
                Stream.concat(secrets.stream(), Stream.of(secret.strip())), launchValues);
    }

    /// Remembers the values in a request's body, and returns a redactor for its answer. That also removes variables that look
    /// ordinary, because the answer to a registration quotes them for a reason.
    public TokenRedactor sending(String body) {
        JsonNode entry = ReadResponse.exact(ByteString.encodeUtf8(body));
        launchValues.addEntry(entry);
        return new TokenRedactor(
                Stream.concat(secrets.stream(), LaunchValues.variables(entry)), launchValues);
    }

    /// Returns a redactor for texts in which no plugin speaks, such as addresses. A launch value stands there by chance.
    public TokenRedactor withoutLaunchValues() {
        return new TokenRedactor(secrets.stream(), new LaunchValues());
    }

    /// Returns the values that all redactors of this connection share.
    public LaunchValues launchValues() {
        return launchValues;
    }

    /// Redacts secrets, and shows hidden characters.
    public String out(String text) {
        // Each search gets the original, because stars in one part of a secret could hide the rest
        // from it.
        BitSet secret = launchValues.find(text);
        secret.or(SecretPatterns.find(text));
        for (String own : secrets) {
            for (int at = text.indexOf(own); at >= 0; at = text.indexOf(own, at + own.length())) {
                secret.set(at, at + own.length());
            }
        }
        TOKENS.matcher(text).results().forEach(token -> secret.set(token.start(), token.end()));
        return HiddenCharacters.inText(SecretPatterns.redact(text, secret));
    }

    /// Skips secrets as short as a word, because they can be a legitimate part of a name.
    String redactName(String name) {
        if (name.length() < SHORTEST) {
            return name;
        }
        String without = withoutLongSecrets(name);
        return without.indexOf('.') < 0 ? without : TOKENS.matcher(without).replaceAll(STARS);
    }

    private String withoutLongSecrets(String text) {
        String without = text;
        for (String secret : secrets) {
            without = secret.length() < SHORTEST ? without : without.replace(secret, STARS);
        }
        return without;
    }

    /// Redacts secrets and shortens the text for display and storage.
    public String fit(String words) {
        return cut(out(words), LONGEST);
    }

    /// Shortens a very long text, because journals, reports and labels contain it.
    static String cut(String words, int longest) {
        if (words.length() <= longest) {
            return words;
        }
        int end = Character.isHighSurrogate(words.charAt(longest - 1)) ? longest - 1 : longest;
        return words.substring(0, end) + CUT;
    }

    static String withoutCutMark(String words) {
        return words.endsWith(CUT) ? words.substring(0, words.length() - CUT.length()) : words;
    }
}
