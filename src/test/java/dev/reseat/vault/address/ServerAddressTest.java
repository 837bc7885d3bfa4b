package dev.reseat.vault.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerAddressTest {
    @ParameterizedTest
    @CsvSource({
        "https://vault.example.com, HTTPS://Vault.Example.com:443/, true",
        "http://[::1]:80/gate, http://[::1]/gate, true",
        "https://vault.example.com, https://vault.example.com:80, false",
        "https://vault.example.com, https://vault.example.com:8443, false",
        "https://vault.example.com/eu, https://vault.example.com/EU, false",
        "https://vault.example.com, v, false",
    })
    void caseAndTheDefaultPortAreOnlySpelling(String one, String other, boolean same) {
        assertEquals(same, new NodeAddress(one).sameAs(new NodeAddress(other)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://vault.example.com:8200",
                "http://127.0.0.1:8200",
                "https://[::1]:8200",
                "  https://vault.example.com/behind/proxy  ",
                "HTTPS://VAULT.EXAMPLE.COM",
                "http://my_vault:8200"
            })
    void theseAreFine(String typed) {
        assertEquals(Optional.empty(), ServerAddress.problemWith(typed));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|Type the server’s address",
                "vault.example.com|https://vault.example.com:8200.",
                "vault.example|https://vault.example:8200.",
                "hvs.CAESIJ1|Begin the address",
                "unix:///run/agent.sock|http://127.0.0.1:8100.",
                "ftp://vault.example.com|https://vault.example.com:8200.",
                "https://|Write",
                "https:///v1|Write a host name after https://.",
                "https://me:secret@vault.example.com|Leave out user name and password",
                "https://me@vault.example.com|Leave out user name and password",
                "https://2001:db8::1:8200|in brackets",
                "https://straße.example|as DNS has it",
                "https://vault.example.com:99999|port",
                "https://vault example.com|without blanks",
                "https://eur01.safelinks.example/?url=https%3A%2F%2Fvault.example.com%3A8200%2Fui&data=1|also has https://vault.example.com:8200.",
                "https://urldefense.example/v3/__https://vault.example.com:8200/__;!!x|also has https://vault.example.com:8200.",
                "https://a.example.com:8200,https://b.example.com:8200|also has https://b.example.com:8200.",
                "password=secret:1234|https://host:port",
            })
    void theseAreNotAndTheSentenceSaysWhatToDo(String typed, String says) {
        String problem = ServerAddress.problemWith(typed).orElse("nothing wrong");

        assertTrue(problem.contains(says), problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://me:secret@vault.example.com",
                "me:secret@vault.example.com:8200",
                "ftp://me:secret@vault.example.com",
                "https://me:secret@my_vault:8200",
                "https://me:sec ret@vault.example.com",
                "https://me:secret@@vault.example.com"
            })
    void aPasswordIsRefusedAndNeverRepeated(String typed) {
        String problem = ServerAddress.problemWith(typed).orElseThrow();

        assertTrue(problem.startsWith("Leave out user name and password"), problem);
        assertFalse(problem.contains("ret"), problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '^',
            quoteCharacter = '~',
            value = {
                // the API and the web pages
                "http://10.0.0.5:8200/v1^http://10.0.0.5:8200",
                "https://vault.example.com:8200/v1/sys/health?standbyok=true^https://vault.example.com:8200",
                "https://vault.example.com:8200/ui/vault/secrets?namespace=x^https://vault.example.com:8200",
                "https://vault.example.com:8200/ui/^https://vault.example.com:8200",
                "https://example.com/vault/ui/vault/auth?with=token^https://example.com/vault",
                "https://example.com/vault/v1/^https://example.com/vault",
                "https://ui/v1^https://ui",
                // what stands around it
                "https://vault.example.com:8200,^https://vault.example.com:8200",
                "https://vault.example.com:8200/.^https://vault.example.com:8200",
                "\"https://vault.example.com:8200\"^https://vault.example.com:8200",
                "„https://vault.example.com:8200“^https://vault.example.com:8200",
                "<https://vault.example.com:8200>^https://vault.example.com:8200",
                "(https://[2001:db8::1]:8200)^https://[2001:db8::1]:8200",
                "https://[::1].^https://[::1]",
                "[Vault](https://vault.example.com:8200)^https://vault.example.com:8200",
                "[https://[::1]:8200](https://[::1]:8200)^https://[::1]:8200",
                "<https://vault.example.com:8200|vault.example.com:8200>^https://vault.example.com:8200",
                "VAULT_ADDR=10.0.0.5:8200^https://10.0.0.5:8200",
                "export BAO_ADDR=\"vault.example.com:8200\"^https://vault.example.com:8200",
                "address: vault:8200^https://vault:8200",
                "server:8200^https://server:8200",
                "https://vault.example.com/ui/vault/auth?redirect_to=https%3A%2F%2Fapp.example.com^https://vault.example.com",
                "export VAULT_ADDR='https://vault.example.com:8200'^https://vault.example.com:8200",
                "$env:VAULT_ADDR = \"https://vault.example.com:8200\"^https://vault.example.com:8200",
                "curl -s https://vault.example.com:8200/v1/sys/health -H x^https://vault.example.com:8200",
                // characters that nobody sees or means
                "\u200Bhttps://vault.\u00ADexample.com:8200\uFEFF^https://vault.example.com:8200",
                "https://vault\u2011eu.example.com:8200\u00A0^https://vault-eu.example.com:8200",
                "https\uFF1A\uFF0F\uFF0Fvault.example.com^https://vault.example.com",
                // slips
                "https://https://vault.example.com^https://vault.example.com",
                "http://https://vault.example.com^https://vault.example.com",
                "https:\\\\vault.example.com\\^https://vault.example.com",
                "https:/vault.example.com^https://vault.example.com",
                "https//vault.example.com^https://vault.example.com",
                // no scheme
                "10.0.0.5:8200^https://10.0.0.5:8200",
                "10.0.0.5^https://10.0.0.5",
                "vault.example.com:8200/ui^https://vault.example.com:8200",
                "localhost:8200,^https://localhost:8200",
                "[::1]:8200^https://[::1]:8200",
                // umlauts, composed or not
                "https://tresor.müller.example:8200^https://tresor.xn--mller-kva.example:8200",
                "https://tresor.mu\u0308ller.example^https://tresor.xn--mller-kva.example",
                "https://保管库.example/vault^https://xn--ruq917as2v.example/vault",
            })
    void onlyTheServersOwnAddressIsTakenFromWhatWasCopied(String copied, String address) {
        assertEquals(Optional.empty(), ServerAddress.problemWith(copied));
        NodeAddress whole = NodeAddress.typed(copied);
        assertEquals(
                address, (whole.shorter().isEmpty() ? whole : whole.shorter().getLast()).value());
    }

    /// Passwords in the keychain and accepted addresses are found by it.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://Vault.Example.COM:443",
                "HTTP://my_vault:8200/Behind/proxy",
                "https://example.com/v1beta/vault",
                "https://example.com/guide/uid",
                "https://xn--mller-kva.example",
                "https://gateway.example.com/api/v1/vault",
                "https://gateway.example.com/ui/vault",
                "https://gateway.example.com/v1",
                "https://gateway.example.com/vault(eu)",
                "https://gateway.example.com/to/https://vault:8200",
                "https://vault.example.com.",
                "http://127.0.0.1:8001/api/v1/namespaces/vault/services/https:vault:8200/proxy",
                "https://vault.example.com.:8200/a(b)c"
            })
    void anAddressThatWorksStaysAsItIs(String address) {
        assertEquals(Optional.empty(), ServerAddress.problemWith(address));
        assertEquals(address, NodeAddress.typed(address).value());
        assertEquals(address, new NodeAddress(address).value());
    }

    @Test
    void aGatewaysPathSurvivesTheTextAroundIt() {
        String gateway = "https://gateway.example.com/api/v1/vault";
        assertEquals(gateway, NodeAddress.typed("export VAULT_ADDR='" + gateway + "'").value());
        assertEquals(gateway, NodeAddress.typed(gateway + "/ui/vault/secrets?namespace=a").value());
        assertEquals(
                List.of(
                        new NodeAddress(gateway),
                        new NodeAddress("https://gateway.example.com/api")),
                NodeAddress.typed(gateway + "/v1/sys/health").shorter());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "addr", "/", ".", "1", "https://"})
    void aLongTextIsRefused(String part) {
        String longest = part.repeat(NodeAddress.LONGEST / part.length());
        assertTrue(ServerAddress.problemWith(longest).isPresent());
        assertEquals(
                Optional.of(
                        "Enter only the server’s address. This text has more than 2,000 characters."),
                ServerAddress.problemWith(longest.repeat(500)));
        assertEquals(List.of(), NodeAddress.typed(longest.repeat(500)).shorter());
    }

    @Test
    void theBrowsersNamespaceIsFound() {
        assertEquals(
                "team/a b",
                ServerAddress.namespaceIn(
                        "https://vault.example.com/ui/vault/secrets?page=2&namespace=team%2Fa+b#x"));
        assertEquals(
                "team/a",
                ServerAddress.namespaceIn(
                        "https://vault.example.com/ui/vault/auth?redirect_to=%2Fvault%2Fsecrets%3Fnamespace%3Dteam%252Fa&with=token"));
        assertEquals("", ServerAddress.namespaceIn("https://vault.example.com/ui?namespace=%zz"));
        assertEquals("", ServerAddress.namespaceIn("https://namespace.example.com"));
    }

    @Test
    void anAddressNeverHoldsAPassword() {
        assertEquals(
                "https://vault.example.com:8200",
                new NodeAddress("https://me:secret@vault.example.com:8200/").value());
        assertEquals(
                "https://vault.example.com/a@b",
                new NodeAddress("https://vault.example.com/a@b").value());
    }
}
