package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeKeychain;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.SignIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionAccessTest {
    private static final String OWN = "https://eu.invalid:8200";

    @TempDir Path home;

    private final FakeKeychain keychain = new FakeKeychain();
    private final KeychainSecrets kept = new KeychainSecrets(keychain);

    private EnvironmentSecrets environment() {
        return environment(
                Map.of(
                        "VAULT_ADDR",
                        OWN,
                        "VAULT_TOKEN",
                        "s.own",
                        "VAULT_MFA",
                        "totp:123456",
                        "VAULT_HEADERS",
                        "X-Gate: open"));
    }

    private EnvironmentSecrets environment(Map<String, String> variables) {
        Defaults none = new Defaults(Map.of(), List.of());
        return new EnvironmentSecrets(new EnvironmentReader(variables, home, none, home).read());
    }

    private ConnectionAccess access(Map<String, String> texts) {
        return new ConnectionAccess(
                SavedConnection.of(texts), new EnteredSecrets("", "", Map.of()), environment());
    }

    @Test
    void aSavedConnectionSignsInWithoutAWindow() throws IOException {
        Path file = new Directories(home, home, home).connectionsFile();
        try (PracticeCluster practice =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL)) {
            String address = practice.activeAddress().toString();
            SavedConnection made =
                    SavedConnection.of(Map.of("address", address, "readOnly", "true"))
                            .keepingSecret(true);
            assertEquals("", ConnectionsFile.read(file, Assertions::fail).write(List.of(made)));
            keychain.store(KeychainSecrets.entry(made), practice.token());

            SavedConnection saved =
                    ConnectionsFile.read(file, Assertions::fail).connections().getFirst();
            ConnectionAccess access =
                    new ConnectionAccess(
                            saved, new EnteredSecrets("", "", Map.of()), environment());
            SignIn.Outcome outcome =
                    TestSignIn.plain()
                            .signIn(
                                    kept.complete(access.server(), saved),
                                    kept.complete(access.login(), saved),
                                    _ ->
                                            CompletableFuture.failedFuture(
                                                    new AssertionError("asked")));

            try (Cluster cluster =
                    assertInstanceOf(SignIn.Outcome.SignedIn.class, outcome).cluster()) {
                assertTrue(cluster.readToken().known().isPresent());
                assertTrue(cluster.readOnly());
            }
        }
    }

    @Test
    void onlyATokenVariableWithoutAnAddressBelongsToNoServer() throws IOException {
        Files.writeString(home.resolve(".vault-token"), "s.file");
        assertEquals(Optional.empty(), environment(Map.of()).tokenWithoutAddress());
        assertEquals(Optional.empty(), environment().tokenWithoutAddress());
        assertEquals(
                "s.free",
                environment(Map.of("BAO_TOKEN", "s.free"))
                        .tokenWithoutAddress()
                        .orElseThrow()
                        .reveal());
    }

    @Test
    void theSecretsOfTheEnvironmentGoOnlyToItsAddress() {
        ConnectionAccess own = access(Map.of("address", OWN));
        assertEquals("s.own", own.login().secret());
        assertEquals("totp:123456", own.login().factor());
        assertTrue(own.server().route().headers().has("X-Gate"));

        ConnectionAccess other = access(Map.of("address", "https://eu.invalid:8201"));
        assertEquals("", other.login().secret());
        assertEquals("", other.login().factor());
        assertEquals(ExtraHeaders.NONE, other.server().route().headers());
    }

    @ParameterizedTest
    @CsvSource({
        "https://eu.invalid:8200, https://eu.invalid:8443, true",
        "https://eu.invalid:8200, http://eu.invalid:8200, false",
        "https://eu.invalid:8200, https://us.invalid:8200, false",
        "https://eu.invalid:8201, https://eu.invalid:8443, false"
    })
    void theTokenFollowsOnlyFromItsAddressToTheSameHostWithEncryption(
            String from, String to, boolean follows) {
        NodeAddress accepted = new NodeAddress(to);
        EnvironmentSecrets moved = environment().moved(new NodeAddress(from), accepted);
        assertEquals(follows, moved.token(accepted).isPresent());
    }

    @Test
    void aSecretThatTheKeychainLacksIsNotTakenFromTheEnvironment() {
        ConnectionAccess access = access(Map.of("address", OWN, "keepSecret", "true"));
        assertThrows(
                KeychainSecrets.Missing.class,
                () -> kept.complete(access.login(), access.connection()));
    }

    @ParameterizedTest
    @CsvSource({
        "https://eu.invalid, otherAddresses, http://eu-2.invalid, OTHER_ADDRESS_UNENCRYPTED",
        "http://eu.invalid, headers, X-Gate, HEADERS_UNENCRYPTED",
        "https://eu.invalid, namespace, team a, NAMESPACE",
        "https://eu.invalid, serverName, https://eu, SERVER_NAME",
        "ftp://eu.invalid, note, imported, ADDRESS"
    })
    void aConnectionWithAMistakeGivesNoAddress(
            String address, String field, String value, ConnectionMistake.Kind kind) {
        ConnectionAccess access = access(Map.of("address", address, field, value));
        assertEquals(kind, access.mistake().orElseThrow().kind());
        assertThrows(IllegalStateException.class, access::server);
    }
}
