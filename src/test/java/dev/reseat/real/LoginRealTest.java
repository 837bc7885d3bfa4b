package dev.reseat.real;

import static dev.reseat.real.fixtures.LoginServer.name;
import static dev.reseat.real.fixtures.LoginServer.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Authenticator;
import dev.reseat.real.fixtures.LoginServer;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerApi;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Gets tokens from auth methods that need no browser.
@RealServer
class LoginRealTest {
    @AutoClose private static final LoginServer SERVER = new LoginServer("login-test");

    @Test
    void aNameAndAPasswordWithBlanksGetAToken() {
        assertEquals(
                "userpass-alex",
                name(
                        SERVER.login(
                                AuthMethod.USERPASS,
                                "auth/userpass/",
                                "alex",
                                LoginServer.PASSWORD)));
    }

    @Test
    void aWrongPasswordAndAWrongMountPathAreToldApart() {
        VaultFailure wrong =
                refused(SERVER.login(AuthMethod.USERPASS, "userpass", "alex", "wrong"));
        assertEquals("invalid username or password", wrong.words());
        VaultFailure nowhere = refused(SERVER.login(AuthMethod.LDAP, "ldap", "alex", "any"));
        assertTrue(nowhere.advice().contains("need a plugin for LDAP"), nowhere::advice);
    }

    @Test
    void onlyWhatAnAdministratorMadeVisibleIsOffered() {
        assertEquals(List.of(), SERVER.authMounts());
        SERVER.server().setUp().enableBuiltinAuth("staff", "userpass");
        Map<String, String> visible =
                Map.of("listing_visibility", "unauth", "description", "Own accounts");
        SERVER.api().post("sys/auth/staff/tune", visible).ok();
        assertEquals(
                List.of(new AuthMount(AuthMethod.USERPASS, "staff", "Own accounts")),
                SERVER.authMounts());
    }

    @Test
    void aWrappedTokenIsOpenedOnceAndOtherContentNotAtAll() {
        String wrapped = wrapped("token", "create", "-display-name=guest");
        assertEquals("token-guest", name(SERVER.login(AuthMethod.WRAPPED, "", "", wrapped)));
        assertEquals(
                "This wrapping token is not valid.",
                refused(SERVER.login(AuthMethod.WRAPPED, "", "", wrapped)).what());
        String other = wrapped("read", "sys/mounts");
        VaultFailure why = refused(SERVER.login(AuthMethod.WRAPPED, "", "", other));
        assertTrue(why.advice().contains("has not opened it"), why::advice);
        SERVER.api().post("sys/wrapping/unwrap", Map.of("token", other)).ok();
    }

    @Test
    void aLoginThatWasWrappedIsOpened() {
        String login = wrapped("write", "auth/userpass/login/alex", "password= pass word ");
        assertEquals("userpass-alex", name(SERVER.login(AuthMethod.WRAPPED, "", "", login)));
    }

    /// There is no other copy of it.
    @Test
    void aWrappedSecretIdStaysWrapped() {
        ServerApi api = SERVER.api();
        SERVER.server().setUp().enableBuiltinAuth("apps", "approle");
        api.post("auth/apps/role/login", Map.of("token_policies", List.of("default"))).ok();
        String wrapped = wrapped("write", "-f", "auth/apps/role/login/secret-id");
        VaultFailure why = refused(SERVER.login(AuthMethod.WRAPPED, "", "", wrapped));
        assertEquals("This wrapping token contains an AppRole secret ID, not a token.", why.what());
        VaultFailure entered = refused(SERVER.login(AuthMethod.APPROLE, "apps", "any", wrapped));
        assertEquals("This is a token, not a secret ID.", entered.what());
        JsonNode content = api.post("sys/wrapping/unwrap", Map.of("token", wrapped)).ok().data();
        assertTrue(content.has("secret_id"), "it can still be opened");
    }

    @Test
    void aSecondFactorIsAskedFor() {
        ServerApi api = SERVER.api();
        String method =
                api.post(
                                "identity/mfa/method/totp",
                                Map.of("issuer", "reseat", "method_name", "phone"))
                        .ok()
                        .data()
                        .path("method_id")
                        .asString();
        SERVER.server().setUp().enableBuiltinAuth("strict", "userpass");
        api.post("auth/strict/users/kim", Map.of("password", "pw")).ok();
        String accessor =
                api.get("sys/auth").ok().data().path("strict/").path("accessor").asString();
        api.post(
                        "identity/mfa/login-enforcement/strict",
                        Map.of(
                                "mfa_method_ids",
                                List.of(method),
                                "auth_method_accessors",
                                List.of(accessor)))
                .ok();
        Login kim = new Login(AuthMethod.USERPASS, "strict", "kim", "pw");
        VaultFailure why =
                refused(
                        SERVER.login(
                                kim,
                                question -> {
                                    assertEquals(new SignInQuestion.Passcode("phone"), question);
                                    return CompletableFuture.completedFuture("123456");
                                }));
        assertEquals("The server refused the code.", why.what());
        String phone = authenticator(method, accessor, "kim");
        SignIn.Outcome issued =
                SERVER.login(
                        kim, _ -> CompletableFuture.completedFuture(Authenticator.code(phone)));
        assertEquals("strict-kim", name(issued));

        api.post("auth/strict/users/lee", Map.of("password", "pw")).ok();
        SERVER.login(
                new Login(AuthMethod.USERPASS, "strict", "lee", "pw"),
                _ -> CompletableFuture.failedFuture(new CancellationException()));
        String code = "phone:" + Authenticator.code(authenticator(method, accessor, "lee"));
        assertEquals(
                "strict-lee",
                name(
                        SERVER.login(
                                new Login(AuthMethod.USERPASS, "strict", "lee", "pw", code, null),
                                LoginServer.NOBODY)));
    }

    /// Gives a user who has signed in before an authenticator. Returns the link that is scanned with it.
    private static String authenticator(String method, String accessor, String user) {
        ServerApi api = SERVER.api();
        Map<String, String> alias = Map.of("alias_name", user, "alias_mount_accessor", accessor);
        String entity = api.post("identity/lookup/entity", alias).ok().data().path("id").asString();
        return api.post(
                        "identity/mfa/method/totp/admin-generate",
                        Map.of("method_id", method, "entity_id", entity))
                .ok()
                .data()
                .path("url")
                .asString();
    }

    @Test
    void aTokenThatWasObtainedIsRenewedAndOneThatWasEnteredIsNot() {
        ServerApi api = SERVER.api();
        api.post("auth/userpass/users/kay", Map.of("password", "pw", "token_ttl", "30m")).ok();
        SignIn.Outcome obtained = SERVER.login(AuthMethod.USERPASS, "userpass", "kay", "pw");
        assertTrue(minutesAfterAlmostExpiring(obtained, "userpass-kay") > 20);
        String entered =
                api.post("auth/token/create", Map.of("ttl", "30m", "display_name", "pasted"))
                        .ok()
                        .body()
                        .path("auth")
                        .path("client_token")
                        .asString();
        SignIn.Outcome pasted = SERVER.login(AuthMethod.TOKEN, "", "", entered);
        assertTrue(minutesAfterAlmostExpiring(pasted, "token-pasted") < 2);
    }

    @Test
    void aTokenThatWasObtainedCanBeRevokedWhenLeaving() {
        Cluster cluster =
                assertInstanceOf(
                                SignIn.Outcome.SignedIn.class,
                                SERVER.login(
                                        AuthMethod.USERPASS,
                                        "userpass",
                                        "alex",
                                        LoginServer.PASSWORD))
                        .cluster();
        assertTrue(cluster.ownsToken());
        cluster.close();
        assertEquals(Optional.empty(), cluster.revokeToken());
        assertInstanceOf(VaultFailure.TokenRefused.class, cluster.revokeToken().orElseThrow());
    }

    /// Leaves the token one minute, and returns the minutes that it has after the next reading.
    private static long minutesAfterAlmostExpiring(SignIn.Outcome outcome, String name) {
        ServerApi api = SERVER.api();
        for (JsonNode accessor : api.list("auth/token/accessors").ok().data().path("keys")) {
            Map<String, String> one = Map.of("accessor", accessor.asString());
            JsonNode token = api.post("auth/token/lookup-accessor", one).ok().data();
            if (token.path("display_name").asString().equals(name)) {
                Map<String, String> brief =
                        Map.of("accessor", accessor.asString(), "increment", "60");
                api.post("auth/token/renew-accessor", brief).ok();
            }
        }
        SignIn.Outcome.SignedIn in = assertInstanceOf(SignIn.Outcome.SignedIn.class, outcome);
        Instant end = in.cluster().readToken().known().orElseThrow().expiry().orElseThrow();
        in.cluster().close();
        return Duration.between(Instant.now(), end).toMinutes();
    }

    private static String wrapped(String... command) {
        List<String> all = new ArrayList<>(List.of(command));
        int options = command[0].equals("token") ? 2 : 1;
        all.addAll(options, List.of("-wrap-ttl=5m", "-format=json"));
        return SERVER.server()
                .cli()
                .json(all.toArray(String[]::new))
                .path("wrap_info")
                .path("token")
                .asString();
    }
}
