package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.tls.Trust;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.OfferedSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentReaderTest {
    private static final String KEY =
            "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2Vw\n-----END PRIVATE KEY-----\n";

    @TempDir Path home;

    private OfferedSettings offer(Map<String, String> environment) {
        return offer(environment, Map.of());
    }

    private OfferedSettings offer(Map<String, String> environment, Map<String, String> defaults) {
        return source(environment, defaults).read();
    }

    private EnvironmentReader source(
            Map<String, String> environment, Map<String, String> defaults) {
        return new EnvironmentReader(
                environment, home, new Defaults(defaults, List.of()), home.resolve("kept"));
    }

    @Test
    void nothingIsOfferedWhereNothingIsSet() {
        assertEquals(OfferedSettings.NOTHING, offer(Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // variables | setting | value and its source
                "VAULT_ADDR=https://v | address | https://v VAULT_ADDR",
                "VAULT_ADDR=https://v BAO_ADDR=https://b | address | https://b BAO_ADDR",
                "VAULT_ADDR=https://v BAO_ADDR= | address |",
                "VAULT_ADDR=https://v VAULT_AGENT_ADDR=http://a | address | http://a VAULT_AGENT_ADDR",
                "VAULT_NAMESPACE=team | namespace | team VAULT_NAMESPACE",
                "VAULT_ADDR=https://v/ui/?namespace=team | namespace | team VAULT_ADDR",
                "VAULT_ADDR=https://v/ui/?namespace=team VAULT_NAMESPACE=own | namespace | own VAULT_NAMESPACE",
                "BAO_CAPATH=/etc/ours | ca | /etc/ours BAO_CAPATH",
                "BAO_CAPATH=/etc/ours VAULT_CACERT=/ca.pem | ca | /ca.pem VAULT_CACERT",
                "VAULT_TLS_SERVER_NAME=vault | server name | vault VAULT_TLS_SERVER_NAME",
                "VAULT_MFA=phone | factor | phone VAULT_MFA",
            })
    void eachValueSaysWhereItCameFrom(String variables, String setting, @Nullable String said) {
        Map<String, String> set =
                Stream.of(variables.split(" "))
                        .map(v -> v.split("=", 2))
                        .collect(Collectors.toMap(v -> v[0], v -> v[1]));
        OfferedSettings offer = offer(set);
        OfferedSettings.Sourced<String> found =
                switch (setting) {
                    case "address" -> offer.address();
                    case "namespace" -> offer.namespace();
                    case "ca" -> offer.caCertificate();
                    case "server name" -> offer.serverName();
                    default -> offer.factor();
                };
        assertEquals(said, found == null ? null : found.value() + " " + found.from());
    }

    @Test
    void certificatesInAVariableBecomeAFileThatSavedConnectionsCanUse() throws IOException {
        TestCertificate ours = TestCertificate.selfSigned("lab", Days.VALID, "lab");
        String pem = Files.readString(ours.pem(home.resolve("ca.pem")));
        Map<String, String> set =
                Map.of("VAULT_CACERT_BYTES", KEY + pem, "VAULT_CAPATH", "/etc/ours");
        OfferedSettings.Sourced<String> ca = Objects.requireNonNull(offer(set).caCertificate());
        assertEquals("VAULT_CACERT_BYTES", ca.from());
        Path kept = Path.of(ca.value());
        assertEquals(List.of(ours.certificate()), Trust.chosen(kept).certificates());
        assertFalse(Files.readString(kept).contains("PRIVATE KEY"), "it stays off the disk");
        assertEquals(ca, offer(set).caCertificate());
    }

    @Test
    void aVariableWithoutACertificateIsToldAndNotKept() {
        EnvironmentReader offer = source(Map.of("VAULT_CACERT_BYTES", KEY), Map.of());
        assertNull(offer.read().caCertificate());
        assertEquals(
                "VAULT_CACERT_BYTES: this is a private key, not a certificate.", offer.trouble());
        assertFalse(Files.exists(home.resolve("kept")));
    }

    /// Container tools and Windows keep the quotes of a variable.
    @ParameterizedTest
    @ValueSource(strings = {"\"", "'"})
    void quotesAroundAVariableDoNotCount(String quote) {
        Map<String, String> set = new HashMap<>();
        set.put("VAULT_ADDR", "https://vault:8200");
        set.put("VAULT_NAMESPACE", "team-a");
        set.put("VAULT_CACERT", "C:\\certs\\ca.pem");
        set.put("VAULT_HEADERS", "{\"X-Iap\":\"s3cret\"}");
        OfferedSettings plain = offer(set);
        set.replaceAll((_, value) -> quote + value + quote);
        OfferedSettings quoted = offer(set);
        assertEquals(plain.namespace(), quoted.namespace());
        assertEquals(plain.caCertificate(), quoted.caCertificate());
        assertEquals(plain.headers(), quoted.headers());
        set.put("VAULT_HEADERS", "\"{\\\"X-Iap\\\":\\\"s3cret\\\"}\"");
        assertEquals(plain.headers(), offer(set).headers());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"X-Iap\":\"s3cret\",\"X-Team\":\"a\"}",
                "{\"X-Iap\":[\"s3cret\"],\"X-Team\":[\"a\"]}",
                "X-Iap: s3cret\nX-Team: a",
                "X-Iap=s3cret\r\nX-Team=a\r\n"
            })
    void headersForAProxyAreReadButNeverPrinted(String text) {
        OfferedSettings offer = offer(Map.of("VAULT_HEADERS", text));
        assertEquals(
                Map.of("X-Iap", "s3cret", "X-Team", "a"),
                Objects.requireNonNull(offer.headers()).value().values());
        assertFalse(offer.toString().contains("s3cret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"X-Iap\":\"s3cret\"",
                "{\"X-Vault-Token\":\"s3cret\"}",
                "{\"X Iap\":\"s3cret\"}",
                "{\"X-Iap\":{\"s3cret\":1}}",
                "X-Iap=s3cret,X-Team=a",
                "s3cret"
            })
    void headersThatCantBeSentAreToldWithoutTheirValues(String text) {
        EnvironmentReader offer = source(Map.of("VAULT_HEADERS", text), Map.of());
        assertNull(offer.read().headers());
        assertTrue(offer.trouble().startsWith("VAULT_HEADERS isn’t used: "), offer.trouble());
        assertFalse(offer.trouble().contains("s3cret"), offer.trouble());
    }

    @Test
    void whatIsOpenComesFromTheAdministratorsDefaults() {
        Map<String, String> defaults =
                Map.of(
                        "address",
                        "https://vault.corp",
                        "namespace",
                        "it",
                        "cacert",
                        "/etc/corp.pem");
        OfferedSettings all = offer(Map.of(), defaults);
        assertEquals(
                new OfferedSettings.Sourced<>("https://vault.corp", "defaults: address"),
                all.address());
        assertEquals(new OfferedSettings.Sourced<>("it", "defaults: namespace"), all.namespace());
        OfferedSettings own = offer(Map.of("VAULT_ADDR", "https://mine"), defaults);
        assertEquals(new OfferedSettings.Sourced<>("https://mine", "VAULT_ADDR"), own.address());
        assertNull(own.namespace());
        assertEquals(
                new OfferedSettings.Sourced<>("/etc/corp.pem", "defaults: cacert"),
                own.caCertificate());
    }

    @Test
    void aTokenPathThatIsNoPathOffersNoToken() {
        assertNull(offer(Map.of("BAO_TOKEN_PATH", "/home/\0/token")).token());
    }

    @Test
    void theTokenFileServesWhereNoVariableDoes() throws IOException {
        Files.writeString(home.resolve(".vault-token"), "from-file\n");
        OfferedSettings.Sourced<Token> token = offer(Map.of()).offeredToken().orElseThrow();
        assertEquals("~/.vault-token", token.from());
        assertEquals("from-file", token.value().reveal());
    }

    @Test
    void aVariableGoesBeforeTheTokenFile() throws IOException {
        Files.writeString(home.resolve(".vault-token"), "from-file");
        assertEquals(
                "VAULT_TOKEN",
                offer(Map.of("VAULT_TOKEN", "from-variable")).offeredToken().orElseThrow().from());
    }

    /// The CLIs don't read it then, so it may be left over from another cluster.
    @Test
    void withATokenHelperTheTokenFileCountsNoMore() throws IOException {
        Files.writeString(home.resolve(".vault-token"), "from-file");
        Files.writeString(home.resolve(".vault"), "token_helper = \"/opt/helper\"");
        assertNull(offer(Map.of()).token());
    }

    @Test
    void anEmptyTokenFileOffersNothing() throws IOException {
        Files.writeString(home.resolve(".vault-token"), "  \n");
        assertNull(offer(Map.of()).token());
    }

    @Test
    void theTokenIsNeverPartOfWhatIsPrinted() {
        assertEquals(
                -1, offer(Map.of("BAO_TOKEN", "very-secret")).toString().indexOf("very-secret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"hvs.EXAMPLE", "\uFEFFhvs.EXAMPLE\r\n", "\"hvs.EXAMPLE\"", "root\u200B"})
    void aTokenFileIsReadHoweverItIsSaved(String content) throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
            Files.write(home.resolve(".vault-token"), content.getBytes(charset));
            assertEquals(
                    content.contains("root") ? "root" : "hvs.EXAMPLE",
                    offer(Map.of()).offeredToken().orElseThrow().value().reveal());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "VAULT_TOKEN=%s",
                "{\"token\": \"%s\"}",
                "(%s),",
                "Key      Value\ntoken    %s\ntoken_accessor abc",
                "The token is %s."
            })
    void aTokenIsFoundInWhatWasCopiedWithIt(String copied) throws IOException {
        String issued = "hvs.CAESIJ-EXAMPLE_EXAMPLE-EXAMPLE";
        for (String token : List.of(issued, "hvs.CAESIJ-EXAMPLE\u200B_EXAMPLE-EXAMPLE")) {
            Files.writeString(home.resolve(".vault-token"), copied.formatted(token));
            assertEquals(issued, offer(Map.of()).offeredToken().orElseThrow().value().reveal());
        }
    }

    private String trouble() {
        EnvironmentReader offer = source(Map.of(), Map.of());
        assertNull(offer.read().token());
        return offer.trouble();
    }

    @Test
    void aTokenThatIsNotUsedIsExplained() throws IOException {
        assertEquals("", trouble());
        Path file = home.resolve(".vault-token");
        Files.writeString(file, "Key    Value\ntoken  hvs.x");
        assertEquals(
                "The token in ~/.vault-token isn’t used: it has something else than a token.",
                trouble());
        Files.writeString(file, "hvs.other");
        Files.writeString(home.resolve(".vault"), "token_helper: [x]");
        assertTrue(trouble().startsWith("Reseat uses no token helper and no token file"));
    }
}
