package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.PlayedCluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.TokenFacts;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenRedactorTest {
    private final TokenRedactor redactor = new TokenRedactor(new Token("short"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "short",
                "hvs.CAESIJ3hTn0vZ2pQw8sR7kXyVbNmLcDfGhJk",
                "s.RZ8eCPhN6icZepcUBeuyc4Zu",
                "s.RZ8eCPhN6icZepcUBeuyc4Zu.A8WGMP",
                "hvb.AAAAAQJ3hTn0vZ2pQw8sR7kXyVbNmLcDfGhJk-_x"
            })
    void whatIsATokenIsBlanked(String token) {
        assertEquals("denied to ***!", redactor.out("denied to " + token + "!"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open /opt/plugins/s.so: no such file",
                "dial tcp s.production-cluster-eu-west.example.com:8200",
                "sha256 c3d41f0a0123456789abcdef0123456789abcdef",
                "GET https://vault.example.com:8200/v1/auth/ldap/users/ann@example.com",
                "password authentication failed for user \"ann\"",
                "no handler for route \"lab/a/\""
            })
    void ordinaryWordsStay(String words) {
        assertEquals(words, redactor.out(words));
    }

    @Test
    void aProxyThatEchoesTheTokenDoesNotGetItOntoTheScreen() throws IOException {
        try (PlayedCluster played = new PlayedCluster()) {
            played.answer("auth/token/lookup-self", "<h1>X-Vault-Token: s.test</h1>");

            Part<TokenFacts> facts = played.cluster(Namespace.ROOT).readToken();

            assertEquals("<h1>X-Vault-Token: ***</h1>", ((Part.Unreadable<?>) facts).why().words());
        }
    }

    @Test
    void passwordsInTheErrorsOfDatabaseDriversAreBlanked() {
        assertEquals(
                "parse \"postgres://***@db:5432/app\": invalid",
                redactor.out("parse \"postgres://ann:p@s/s@db:5432/app\": invalid"));
        assertEquals(
                "`host=db password=*** user=ann Password=*** PWD=***`",
                redactor.out("`host=db password='two words' user=ann Password=a;b PWD=c`"));
    }

    @Test
    void redactsThePasswordOfAMySqlAddress() {
        assertEquals(
                "can’t open ***@tcp(db:3306)/app",
                new TokenRedactor((Token) null).out("can’t open vault:s3cr@t@tcp(db:3306)/app"));
    }
}
