package dev.reseat.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Base64;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Redacts `Authorization` headers of many forms. Each has its secrets between « and ».
class RandomHeadersTest {
    private static final int TEXTS = 500;

    private static final String CAUSE = "permission denied";

    private final Random random = new Random(1);

    @Test
    void aPasswordOrKeyInASentenceGoes() {
        assertRedacted(this::inSentence);
    }

    @Test
    void parametersGo() {
        assertRedacted(this::withParameters);
    }

    @Test
    void evenAShortValueInBracketsOrQuotesGoes() {
        assertRedacted(this::enclosed);
    }

    @Test
    void aKeyThatStandsApartFromTheNameGoes() {
        assertRedacted(this::apart);
    }

    @Test
    void severalHeadersInOneTextGo() {
        assertRedacted(() -> String.join(oneOf(" and ", ", then "), any(), any(), any()));
    }

    private void assertRedacted(Supplier<String> headers) {
        for (int i = 0; i < TEXTS; i++) {
            String example =
                    oneOf("cannot use %s: %s", "bad map[%s] %s", "sent “%s”. Got %s", "(%s), %s")
                            .formatted(headers.get(), CAUSE);
            String text = example.replaceAll("[«»]", "");
            String redacted = SecretPatterns.redact(text);

            assertEquals("", readableSecrets(example, text), () -> example + " became " + redacted);
            assertTrue(redacted.endsWith(CAUSE), () -> example + " became " + redacted);
        }
    }

    /// Returns the marked characters that the search misses.
    private static String readableSecrets(String example, String text) {
        BitSet found = SecretPatterns.find(text);
        StringBuilder readable = new StringBuilder();
        boolean marked = false;
        int at = 0;
        for (int i = 0; i < example.length(); i++) {
            char character = example.charAt(i);
            if (character == '«' || character == '»') {
                marked = character == '«';
                continue;
            }
            if (marked && !found.get(at)) {
                readable.append(character);
            }
            at++;
        }
        return readable.toString();
    }

    private String any() {
        return oneOf(inSentence(), withParameters(), enclosed(), apart());
    }

    private String inSentence() {
        String user = oneOf("", "admin:", "svc-vault:", "ann@example.com:");
        return name() + oneOf(": ", ":", "=") + scheme() + user + marked(oneOf(password(), key()));
    }

    private String withParameters() {
        String value =
                oneOf(
                        "Digest username=\"app\", nonce=\"%s\", response=\"%s\"",
                        "OAuth oauth_nonce=\"%s\",oauth_signature=\"%s\"",
                        "AWS4-HMAC-SHA256 Credential=%s/eu/s3, SignedHeaders=host;date, Signature=%s");
        return name() + oneOf(": ", ":", "=") + value.formatted(anySecret(), anySecret());
    }

    private String enclosed() {
        String form =
                oneOf(
                        "%s:[%s]",
                        "%s=\"%s\"",
                        "{\"%s\": \"%s\"}",
                        "{\\\"%s\\\":\\\"%s\\\"}",
                        "{'%s': '%s'}",
                        "{\"%s\":[]string{\"%s\"}}");
        return form.formatted(name(), oneOf(scheme(), "Basic ", "Bearer ") + anySecret());
    }

    private String apart() {
        String form =
                oneOf(
                        "{Name:%s Value:%s}",
                        "{\"name\":\"%s\",\"value\":\"%s\"}", "invalid %s header %s");
        return form.formatted(name(), oneOf(scheme(), "Basic ", "key=") + marked(key()));
    }

    private String name() {
        return oneOf("Authorization", "authorization", "AUTHORIZATION", "Proxy-Authorization");
    }

    private String scheme() {
        return oneOf("", "Token ", "token ", "ApiKey ", "SSWS ", "SharedKey ", "Zoho-oauthtoken ");
    }

    private String anySecret() {
        return marked(oneOf("one", password(), key()));
    }

    private String password() {
        return oneOf("Mark", "summer", "Horse")
                + oneOf("#", "!", "$", "%", "&", "*", "?", "+", "~", "^")
                + random.nextInt(1000, 10_000)
                + oneOf("", "!", "?", "#x");
    }

    private String key() {
        byte[] bytes = new byte[random.nextInt(16, 33)];
        random.nextBytes(bytes);
        return oneOf("", "ghp_", "sk-")
                + oneOf(HexFormat.of().formatHex(bytes), Base64.getEncoder().encodeToString(bytes));
    }

    private static String marked(String secret) {
        return "«" + secret + "»";
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
