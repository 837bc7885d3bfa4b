package dev.reseat.client.http;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.Token;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replaces tokens in server text before it is shown, stored or logged. These are this connection's own token, which a
/// proxy or plugin may echo, and any text in token format. Parse the text first: a development token can be an ordinary
/// word such as `root`.
public final class TokenRedactor {
    static final String STARS = "***";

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

    /// Matches user and password of a URL. Drivers quote a URL that they can't parse, often because of `/` or `@` in the password.
    private static final Pattern USER_INFO =
            Pattern.compile("(?<=://)[^\\s/:\"]{0,256}+:(?!\\d{1,5}/)[^\\s\"]{1,256}(?=@)");

    /// Matches user and password of MySQL's `user:password@tcp(host)`.
    private static final Pattern BEFORE_TCP =
            Pattern.compile("(?<![^\\s\"'])[^\\s/:\"']{1,256}+:[^\\s\"]{1,256}(?=@(tcp|unix)\\()");

    private static final Pattern PASSWORD =
            Pattern.compile("(?i)(password=|pwd=)(?:'[^']{0,256}'|\"[^\"\\s]{1,256}\"|[^\\s\"`]+)");

    /// Shortest own secret to look for in names, in characters.
    private static final int SHORTEST = 12;

    /// Longest text to show or store, in characters.
    private static final int LONGEST = 16 * 1024;

    private final List<String> secrets;

    public TokenRedactor(@Nullable Token token) {
        this(token == null ? Stream.empty() : Stream.of(token.reveal()));
    }

    private TokenRedactor(Stream<String> secrets) {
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
        return new TokenRedactor(Stream.concat(secrets.stream(), Stream.of(secret.strip())));
    }

    /// Redacts tokens and the passwords in connection strings, and shows hidden characters.
    public String out(String text) {
        String safe = TOKENS.matcher(without(text, 1)).replaceAll(STARS);
        safe = USER_INFO.matcher(safe).replaceAll(STARS);
        safe = BEFORE_TCP.matcher(safe).replaceAll(STARS);
        return HiddenCharacters.inText(PASSWORD.matcher(safe).replaceAll("$1" + STARS));
    }

    /// Skips secrets as short as a word, because they can be a legitimate part of a name.
    String redactName(String name) {
        if (name.length() < SHORTEST) {
            return name;
        }
        String without = without(name, SHORTEST);
        return without.indexOf('.') < 0 ? without : TOKENS.matcher(without).replaceAll(STARS);
    }

    private String without(String text, int shortest) {
        String without = text;
        for (String secret : secrets) {
            without = secret.length() < shortest ? without : without.replace(secret, STARS);
        }
        return without;
    }

    /// Redacts tokens and shortens the text for display and storage.
    public String fit(String words) {
        return cut(out(words), LONGEST);
    }

    /// Shortens a very long text, because journals, reports and labels contain it.
    static String cut(String words, int longest) {
        if (words.length() <= longest) {
            return words;
        }
        int end = Character.isHighSurrogate(words.charAt(longest - 1)) ? longest - 1 : longest;
        return words.substring(0, end) + "… (cut)";
    }
}
