package dev.reseat.ui.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.profile.SavedConnection;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The summaries beside the folded fields.
class FoldedFieldsTest {
    private static SavedConnection typed(String... texts) {
        return SavedConnection.of(
                texts.length == 2
                        ? Map.of(texts[0], texts[1])
                        : Map.of(texts[0], texts[1], texts[2], texts[3]));
    }

    @Test
    void bothNamespacesAreNamedIfTheyDiffer() {
        assertEquals("root", FoldedFields.namespace(typed("address", "https://a")));
        assertEquals("team-a", FoldedFields.namespace(typed("namespace", "team-a/")));
        assertEquals(
                "team-a, sign in at root",
                FoldedFields.namespace(typed("namespace", "team-a", "signInNamespace", "/")));
    }

    @Test
    void productionSaysWhatItMeans() {
        assertEquals("local", FoldedFields.name("", typed("environment", "local")));
        assertEquals(
                "eu · production: asks for the name before each reload",
                FoldedFields.name("eu", typed("environment", "production")));
    }

    @Test
    void onlyTheTrustThatCountsIsNamed() {
        assertEquals("system trust store", FoldedFields.certificates(typed("user", "a")));
        assertEquals(
                "CA certificate corp.pem",
                FoldedFields.certificates(typed("ca", "/etc/ssl/corp.pem")));
        assertEquals(
                "only the one with SHA-256 7D:01:02:03…",
                FoldedFields.certificates(
                        typed("ca", "/etc/ssl/corp.pem", "pinned", "7D:01:02:03:04:05")));
    }

    @Test
    void theRestIsNamedInTheOrderOfItsFields() {
        assertEquals("", FoldedFields.more(typed("user", "a").extras()));
        assertEquals(
                "1 more address · header X-Access",
                FoldedFields.more(
                        typed("otherAddresses", "https://b", "headers", "X-Access").extras()));
    }
}
