package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.AuthServer;
import dev.reseat.client.VaultDouble;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuthMountsTest {
    private static List<AuthMount> read(String mounts) throws IOException {
        try (AuthServer server = new AuthServer()) {
            server.on("sys/internal/ui/mounts", "{\"data\":{\"auth\":{" + mounts + "}}}");
            return TestSignIn.plain().authMounts(server.address());
        }
    }

    @Test
    void thousandsAreCutToAMenuThatStillHasThoseForPeople() throws IOException {
        String apps =
                IntStream.range(0, 5000)
                        .mapToObj(i -> "\"app-" + i + "/\":{\"type\":\"approle\"}")
                        .collect(Collectors.joining(","));
        List<AuthMount> found = read(apps + ",\"corp/\":{\"type\":\"oidc\"}");
        assertEquals(200, found.size());
        assertEquals(new AuthMount(AuthMethod.OIDC, "corp", ""), found.getFirst());
    }

    @Test
    void aPathThatNoMountHasIsLeftOut() throws IOException {
        String path = "a".repeat(100_000);
        assertTrue(read("\"" + path + "/\":{\"type\":\"oidc\"}").isEmpty());
    }

    /// JWT and OIDC are one plugin. The answers are those of Vault 1.19 and OpenBao 2.7.2.
    @Test
    void aJwtMountThatSignsPeopleInWithABrowserIsOfferedForThat() throws IOException {
        try (AuthServer server = new AuthServer()) {
            server.on(
                    "sys/internal/ui/mounts",
                    "{\"data\":{\"auth\":{\"jwt/\":{\"type\":\"jwt\"},\"ci/\":{\"type\":\"jwt\"}}}}");
            says(server, "jwt", "missing role");
            says(server, "ci", "OIDC login is not configured for this mount");

            assertEquals(
                    List.of(
                            new AuthMount(AuthMethod.OIDC, "jwt", ""),
                            new AuthMount(AuthMethod.JWT, "", ""),
                            new AuthMount(AuthMethod.JWT, "ci", "")),
                    TestSignIn.plain().authMounts(server.address()));
        }
    }

    @Test
    void aRefusedJwtNamesTheBrowserIfTheRoleWantsThat() throws IOException {
        try (AuthServer server = new AuthServer()) {
            server.on(
                    "auth/jwt/login",
                    _ ->
                            AuthServer.answer(
                                    400,
                                    "{\"errors\":[\"role with oidc role_type is not allowed\"]}"));
            Outcome outcome =
                    server.login(
                            new Login(AuthMethod.JWT, "jwt", "ops", "e.y.J"),
                            _ -> new CompletableFuture<>());

            String advice = VaultDouble.failure(outcome).advice();
            assertTrue(advice.contains("select OIDC as the method"), advice);
        }
    }

    private static void says(AuthServer server, String mount, String error) {
        server.on(
                "auth/" + mount + "/oidc/auth_url",
                _ -> AuthServer.answer(400, "{\"errors\":[\"" + error + "\"]}"));
    }
}
