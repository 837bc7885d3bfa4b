package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.AuthServer;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OktaLoginTest {
    private static final Login ALEX = new Login(AuthMethod.OKTA, "okta", "alex", "pw");

    private final List<SignInQuestion> asked = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> seen = new CompletableFuture<>();
    @AutoClose private final AuthServer server = new AuthServer();

    /// Okta waits for a confirmation, and the server names the number to select.
    private void confirmation() {
        server.on(
                "auth/okta/login/alex",
                request -> {
                    String nonce =
                            Objects.requireNonNull(request.getBody())
                                    .utf8()
                                    .replaceFirst(".*\"nonce\":\"([^\"]+).*", "$1");
                    server.on("auth/okta/verify/" + nonce, "{\"data\":{\"correct_answer\":73}}");
                    seen.join();
                    return AuthServer.answer(200, AuthServer.TOKEN);
                });
    }

    @Test
    void withoutAConfirmationItIsLikeAnyPassword() {
        server.on("auth/okta/login/alex", AuthServer.TOKEN);
        assertInstanceOf(
                Outcome.SignedIn.class,
                server.login(
                        ALEX,
                        question -> {
                            throw new AssertionError("asked " + question);
                        }));
    }

    @Test
    void theNumberToSelectIsShown() {
        confirmation();
        Outcome outcome =
                server.login(
                        ALEX,
                        question -> {
                            asked.add(question);
                            seen.complete(null);
                            return new CompletableFuture<>();
                        });
        assertInstanceOf(Outcome.SignedIn.class, outcome);
        assertEquals(List.of(new SignInQuestion.Confirm("Okta", "73")), asked);
    }

    @Test
    void whoCancelsDoesNotWaitForTheServer() {
        confirmation();
        CompletableFuture<String> cancelled = new CompletableFuture<>();
        cancelled.cancel(false);
        assertInstanceOf(Outcome.Cancelled.class, server.login(ALEX, _ -> cancelled));
        seen.complete(null);
    }
}
