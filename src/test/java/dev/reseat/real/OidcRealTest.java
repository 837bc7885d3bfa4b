package dev.reseat.real;

import static dev.reseat.real.fixtures.LoginServer.name;
import static dev.reseat.real.fixtures.LoginServer.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.LoginServer;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerApi;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Signs in through an identity provider. The server is its own provider, and the test does what a browser does.
@RealServer
class OidcRealTest {
    private static final String CALLBACK = "http://localhost:8250/oidc/callback";
    @AutoClose private static final LoginServer SERVER = new LoginServer("oidc-test");

    @BeforeAll
    static void start() {
        ServerApi api = SERVER.api();
        provider(api);
        SERVER.server().setUp().enableBuiltinAuth("corp", "oidc");
        String id = client(api, "client_id");
        String secret = client(api, "client_secret");
        api.post(
                        "auth/corp/config",
                        Map.of(
                                "oidc_discovery_url",
                                SERVER.server().node().address()
                                        + "/v1/identity/oidc/provider/default",
                                "oidc_client_id",
                                id,
                                "oidc_client_secret",
                                secret,
                                "default_role",
                                "staff"))
                .ok();
        role(api, "staff", CALLBACK);
        direct(api, "direct", List.of(servers()));
        direct(api, "moved", List.of(CALLBACK, servers()));
        role(api, "elsewhere", "https://vault.example.com/ui/vault/auth/corp/oidc/callback");
    }

    private static void provider(ServerApi api) {
        api.post(
                        "identity/oidc/client/reseat",
                        Map.of(
                                "redirect_uris",
                                List.of(CALLBACK, servers()),
                                "assignments",
                                List.of("allow_all")))
                .ok();
        api.post("identity/oidc/provider/default", Map.of("allowed_client_ids", List.of("*"))).ok();
    }

    private static String client(ServerApi api, String field) {
        return api.get("identity/oidc/client/reseat").ok().data().path(field).asString();
    }

    private static void role(ServerApi api, String name, String redirect) {
        api.post(
                        "auth/corp/role/" + name,
                        Map.of(
                                "user_claim",
                                "sub",
                                "allowed_redirect_uris",
                                List.of(redirect),
                                "token_policies",
                                List.of("default")))
                .ok();
    }

    /// The address where the server itself receives the browser.
    private static String servers() {
        return SERVER.server().node().address() + "/v1/auth/corp/oidc/callback";
    }

    /// A role whose provider sends the browser to the server, not to this computer.
    private static void direct(ServerApi api, String name, List<String> allowed) {
        api.post(
                        "auth/corp/role/" + name,
                        Map.of(
                                "user_claim",
                                "sub",
                                "allowed_redirect_uris",
                                allowed,
                                "callback_mode",
                                "direct",
                                "poll_interval",
                                1))
                .ok();
    }

    /// Does what the browser does: the provider's page asks for a code and leads to the given address.
    private static String authorized(String link) {
        String query = URI.create(link).getRawQuery();
        var answer =
                SERVER.alex().get("identity/oidc/provider/default/authorize?" + query).ok().body();
        return "?code="
                + answer.path("code").asString()
                + "&state="
                + answer.path("state").asString();
    }

    private static int visit(String address) {
        try {
            return ((HttpURLConnection) URI.create(address).toURL().openConnection())
                    .getResponseCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theBrowserBringsTheCodeAndAStrangeVisitChangesNothing() {
        SignIn.Outcome issued =
                SERVER.login(
                        new Login(AuthMethod.OIDC, "corp", "", ""),
                        question -> {
                            String link = ((SignInQuestion.OpenPage) question).link();
                            assertEquals(400, visit(CALLBACK + "?code=x&state=strange"));
                            assertEquals(200, visit(CALLBACK + authorized(link)));
                            return new CompletableFuture<>();
                        });
        assertTrue(name(issued).startsWith("corp-"), name(issued));
    }

    /// Another program has the port of the command lines.
    @Test
    void anotherPortDoesAsWellAndItsOwnerIsNamed() throws IOException {
        try (ServerSocket _ = new ServerSocket(8250, 1, InetAddress.getLoopbackAddress())) {
            SignIn.Outcome issued =
                    SERVER.login(
                            new Login(AuthMethod.OIDC, "corp", "", ""),
                            question -> {
                                SignInQuestion.OpenPage page = (SignInQuestion.OpenPage) question;
                                assertEquals("another window of Reseat", page.portOwner());
                                return CompletableFuture.completedFuture(authorized(page.link()));
                            });
            assertTrue(name(issued).startsWith("corp-"), name(issued));
        }
    }

    /// Browsers prefer this address, so the answer would go to the other program.
    @Test
    void aPortOfWhichOnlyHalfIsFreeIsNotUsed() throws IOException {
        try (ServerSocket _ = new ServerSocket(8250, 1, InetAddress.ofLiteral("::1"))) {
            SERVER.login(
                    new Login(AuthMethod.OIDC, "corp", "", ""),
                    question -> {
                        assertEquals(
                                "another window of Reseat",
                                ((SignInQuestion.OpenPage) question).portOwner());
                        return CompletableFuture.failedFuture(new CancellationException());
                    });
        }
    }

    @Test
    void theAddressOfThePageThatFailedIsEnough() {
        SignIn.Outcome issued =
                SERVER.login(
                        new Login(AuthMethod.OIDC, "corp", "staff", ""),
                        question ->
                                CompletableFuture.completedFuture(
                                        CALLBACK
                                                + authorized(
                                                        ((SignInQuestion.OpenPage) question)
                                                                .link())));
        assertTrue(name(issued).startsWith("corp-"), name(issued));
    }

    @Test
    void theAddressOfAnEarlierSignInAndAWrongMountPathAreSaid() {
        Login staff = new Login(AuthMethod.OIDC, "corp", "", "");
        AtomicReference<String> earlier = new AtomicReference<>("");
        SERVER.login(
                staff,
                question -> {
                    String link = ((SignInQuestion.OpenPage) question).link();
                    earlier.set(CALLBACK + authorized(link));
                    return CompletableFuture.failedFuture(new CancellationException());
                });
        assertEquals(
                "This address doesn’t belong to this sign-in.",
                refused(SERVER.login(staff, _ -> CompletableFuture.completedFuture(earlier.get())))
                        .what());
        VaultFailure nowhere = refused(SERVER.login(AuthMethod.OIDC, "nowhere", "", ""));
        assertTrue(nowhere.advice().startsWith("Check the mount path"), nowhere::advice);
    }

    @Test
    void aRoleThatDoesNotAllowTheAddressIsExplained() {
        VaultFailure why = refused(SERVER.login(AuthMethod.OIDC, "corp", "elsewhere", ""));
        assertTrue(why.advice().contains(CALLBACK), why::advice);
        assertTrue(why.advice().contains("allowed_redirect_uris"), why::advice);
    }

    /// The second role once sent the browser to this computer, and still allows that.
    @ParameterizedTest
    @ValueSource(strings = {"direct", "moved"})
    void whereTheServerReceivesTheBrowserItIsAskedForTheResult(String role) {
        SignIn.Outcome issued =
                SERVER.login(
                        new Login(AuthMethod.OIDC, "corp", role, ""),
                        question -> {
                            String link = ((SignInQuestion.AwaitPage) question).link();
                            String confirmed = authorized(link) + "&confirmation=yes";
                            assertEquals(200, visit(servers() + confirmed));
                            return new CompletableFuture<>();
                        });
        assertTrue(name(issued).startsWith("corp-"), name(issued));
    }

    @Test
    void whoCancelsGetsNoToken() {
        CompletableFuture<String> cancelled = new CompletableFuture<>();
        cancelled.cancel(false);
        assertInstanceOf(
                SignIn.Outcome.Cancelled.class,
                SERVER.login(new Login(AuthMethod.OIDC, "corp", "", ""), _ -> cancelled));
    }
}
