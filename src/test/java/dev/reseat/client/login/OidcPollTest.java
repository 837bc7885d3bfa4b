package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.AuthServer;
import dev.reseat.client.PlainClients;
import dev.reseat.client.VaultDouble;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import dev.reseat.vault.signin.SignInQuestion;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OidcPollTest {
    private static final String POLL = "auth/corp/oidc/poll";
    private static final Duration SHORT = Duration.ofMillis(1);

    private final Queue<MockResponse> answers = new ArrayDeque<>();
    @AutoClose private final AuthServer server = new AuthServer();

    @BeforeEach
    void start() {
        server.on(POLL, _ -> answers.size() > 1 ? answers.remove() : answers.element());
    }

    private void answer(String... errors) {
        for (String error : errors) {
            answers.add(AuthServer.answer(400, "{\"errors\":[\"" + error + "\"]}"));
        }
    }

    private String token(Duration limit) throws RequestFailedException {
        LoginClient client =
                new LoginClient(
                        PlainClients.make(),
                        server.address(),
                        _ -> new CompletableFuture<>(),
                        new TokenRedactor(null));
        Map<String, String> request = Map.of("state", "st_1", "client_nonce", "n");
        return new OidcPoll(client, POLL, request, limit)
                .auth(new CompletableFuture<>(), SHORT)
                .path("client_token")
                .asString();
    }

    @Test
    void asksAgainUntilTheUserHasFinished() throws RequestFailedException {
        answer("authorization_pending", "slow_down", "authorization_pending");
        answers.add(AuthServer.answer(200, AuthServer.TOKEN));
        assertEquals("s.issued", token(Duration.ofMinutes(1)));
        assertEquals(4, server.bodies().size());
        assertTrue(server.bodies().element().contains("\"state\":\"st_1\""));
    }

    @Test
    void whatTheProviderRefusedIsNotAskedAgain() {
        answer("authorization_pending", "authorization failed: access_denied");
        RequestFailedException refused =
                assertThrows(RequestFailedException.class, () -> token(Duration.ofMinutes(1)));
        assertEquals("authorization failed: access_denied", refused.why().words());
        assertEquals(2, server.bodies().size());
    }

    @Test
    void endsWhenTheServerHasForgottenTheSignInToo() {
        answer("authorization_pending");
        RequestFailedException late =
                assertThrows(RequestFailedException.class, () -> token(Duration.ofMillis(20)));
        assertTrue(late.why().what().startsWith("The sign-in wasn’t finished"), late.why()::what);
        assertEquals("", late.why().tried().toString(), "nothing was refused");
    }

    /// The provider's device page needs no address of this computer.
    @Test
    void theDevicePageIsShownWithItsCodeAndCanBeCancelled() {
        server.on(
                "auth/corp/oidc/auth_url",
                "{\"data\":{\"auth_url\":\"https://id.example.com/device\",\"state\":\"st_1\",\"user_code\":\"WDJB\","
                        + "\"poll_interval\":\"600\"}}");
        List<SignInQuestion> asked = new ArrayList<>();
        Outcome outcome =
                server.login(
                        new Login(AuthMethod.OIDC, "corp", "", ""),
                        question -> {
                            asked.add(question);
                            CompletableFuture<String> cancelled = new CompletableFuture<>();
                            cancelled.cancel(false);
                            return cancelled;
                        });
        assertInstanceOf(Outcome.Cancelled.class, outcome);
        assertEquals(
                List.of(new SignInQuestion.AwaitPage("https://id.example.com/device", "WDJB")),
                asked);
    }

    /// The window shows the link with the code, and would stand still while it lays out megabytes.
    @Test
    void aLinkThatNoWebServerAcceptsIsRefused() {
        String link = "https://id.example.com/" + "a".repeat(1_000_000);
        server.on(
                "auth/corp/oidc/auth_url",
                "{\"data\":{\"auth_url\":\""
                        + link
                        + "\",\"user_code\":\"WDJB\",\"poll_interval\":\"600\"}}");
        Outcome outcome =
                server.login(
                        new Login(AuthMethod.OIDC, "corp", "", ""),
                        question -> {
                            throw new AssertionError("asked " + question.getClass());
                        });
        assertEquals(
                "The server gave no web page for the sign-in.",
                VaultDouble.failure(outcome).what());
    }
}
