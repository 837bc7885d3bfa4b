package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.AuthServer;
import dev.reseat.client.VaultDouble;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import dev.reseat.vault.signin.SignInQuestion;
import dev.reseat.vault.signin.SignInQuestion.Factor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecondFactorTest {
    private static final String LOGIN = "auth/userpass/login/alex";
    private static final String VALIDATE = "sys/mfa/validate";
    private static final String PUSH =
            "{\"type\":\"duo\",\"id\":\"94f0\",\"uses_passcode\":false,\"name\":\"push\"}";
    private static final String TOTP =
            "{\"type\":\"totp\",\"id\":\"d1aa\",\"uses_passcode\":true,\"name\":\"phone\"}";

    private final List<SignInQuestion> asked = new ArrayList<>();
    @AutoClose private final AuthServer server = new AuthServer();

    private void require(String... methods) {
        server.on(
                LOGIN,
                "{\"auth\":{\"client_token\":\"\",\"mfa_requirement\":{\"mfa_request_id\":\"b6c2\",\"mfa_constraints\":"
                        + "{\"ops\":{\"any\":["
                        + String.join(",", methods)
                        + "]}}}}}");
    }

    @Test
    void aSignInThatIsConfirmedOnThePhoneGoesOnByItself() throws InterruptedException {
        require(PUSH);
        CompletableFuture<String> card = new CompletableFuture<>();
        server.on(
                VALIDATE,
                _ -> {
                    assertTrue(!card.isDone(), "the window says what to do meanwhile");
                    return AuthServer.answer(200, AuthServer.TOKEN);
                });
        Outcome outcome =
                server.login(question -> {
                    asked.add(question);
                    return card;
                });
        assertInstanceOf(Outcome.SignedIn.class, outcome);
        assertEquals(List.of(new SignInQuestion.Confirm("push", "")), asked);
        assertTrue(card.isDone(), "the card disappears");
        server.bodies().take();
        String sent = server.bodies().take();
        assertTrue(sent.contains("\"mfa_payload\":{\"94f0\":[]}"), sent);
    }

    /// Proxies close connections that are idle while the user looks for the code.
    @Test
    void aConnectionThatWasClosedMeanwhileDoesNotMatter() {
        require(TOTP);
        server.on(VALIDATE, AuthServer.TOKEN);
        Function<RecordedRequest, MockResponse> open = server.at(LOGIN);
        server.on(
                LOGIN,
                request ->
                        open.apply(request)
                                .newBuilder()
                                .onResponseEnd(new SocketEffect.CloseSocket())
                                .build());
        assertInstanceOf(
                Outcome.SignedIn.class,
                server.login(_ -> CompletableFuture.completedFuture("123456")));
    }

    /// OkHttp repeats such a request by itself.
    @ParameterizedTest
    @ValueSource(strings = {LOGIN, VALIDATE})
    void aPasswordOrCodeIsSentOnceAlsoIfAGatewayAsksForMore(String path) {
        require(TOTP);
        AtomicInteger sent = new AtomicInteger();
        server.on(
                path,
                _ -> {
                    sent.incrementAndGet();
                    return new MockResponse.Builder()
                            .code(503)
                            .addHeader("Retry-After", "0")
                            .build();
                });

        Outcome outcome = server.login(_ -> CompletableFuture.completedFuture("123456"));

        assertEquals(1, sent.get());
        assertInstanceOf(VaultFailure.NotVault.class, VaultDouble.failure(outcome));
    }

    @Test
    void aGatewaysRefusalIsNoWrongCode() {
        require(TOTP);
        server.on(VALIDATE, _ -> AuthServer.answer(403, "<html>Forbidden</html>"));

        Outcome outcome = server.login(_ -> CompletableFuture.completedFuture("123456"));

        assertInstanceOf(VaultFailure.ProxyRefused.class, VaultDouble.failure(outcome));
    }

    @Test
    void whoCancelsDoesNotWaitForTheServer() {
        require(PUSH);
        CompletableFuture<String> card = new CompletableFuture<>();
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        server.on(
                VALIDATE,
                _ -> {
                    card.cancel(false);
                    stopped.join();
                    return AuthServer.answer(200, AuthServer.TOKEN);
                });
        Outcome outcome = server.login(_ -> card);
        stopped.complete(null);
        assertInstanceOf(Outcome.Cancelled.class, outcome);
    }

    @Test
    void aRefusalOnThePhoneIsNoWrongCode() {
        require(PUSH);
        server.on(
                VALIDATE,
                _ ->
                        AuthServer.answer(
                                403, "{\"errors\":[\"failed to satisfy enforcement ops\"]}"));
        Outcome.Failed failed =
                assertInstanceOf(
                        Outcome.Failed.class, server.login(_ -> new CompletableFuture<>()));
        assertEquals("The sign-in wasn’t confirmed with push.", failed.why().what());
        assertEquals(
                "failed to satisfy enforcement ops",
                assertInstanceOf(VaultFailure.NoToken.class, failed.why()).words());
    }

    private Outcome loginNaming(String factor) {
        return server.login(
                new Login(AuthMethod.USERPASS, "userpass", "alex", "pw", factor, null),
                question -> {
                    asked.add(question);
                    return CompletableFuture.completedFuture("654321");
                });
    }

    @Test
    void whoHasNamedAFactorIsNotAskedWhichOne() {
        require(TOTP, PUSH);
        server.on(VALIDATE, AuthServer.TOKEN);
        assertInstanceOf(Outcome.SignedIn.class, loginNaming("push"));
        assertEquals(List.of(new SignInQuestion.Confirm("push", "")), asked);
    }

    @Test
    void aCodeThatIsKnownBeforeGoesWithThePasswordAndAnOldOneIsAskedForAnew() {
        require(TOTP);
        server.on(VALIDATE, AuthServer.TOKEN);
        Function<RecordedRequest, MockResponse> twoPhases = server.at(LOGIN);
        server.on(
                LOGIN,
                request ->
                        switch (request.getHeaders().get("X-Vault-MFA")) {
                            case null -> twoPhases.apply(request);
                            case "phone:123456" -> AuthServer.answer(200, AuthServer.TOKEN);
                            default ->
                                    AuthServer.answer(403, "{\"errors\":[\"permission denied\"]}");
                        });
        assertInstanceOf(Outcome.SignedIn.class, loginNaming("phone:123456"));
        assertEquals(List.of(), asked);
        assertInstanceOf(Outcome.SignedIn.class, loginNaming("phone:000000"));
        assertEquals(List.of(new SignInQuestion.Passcode("phone")), asked);
    }

    /// Some gateways replace the body of each error with a page of their own.
    @Test
    void anOldCodeIsAskedForAgainAlsoIfAGatewayWordsTheRefusal() {
        require(TOTP);
        server.on(VALIDATE, AuthServer.TOKEN);
        Function<RecordedRequest, MockResponse> twoPhases = server.at(LOGIN);
        server.on(
                LOGIN,
                request ->
                        request.getHeaders().get("X-Vault-MFA") == null
                                ? twoPhases.apply(request)
                                : AuthServer.answer(403, "<html>Forbidden</html>"));

        assertInstanceOf(Outcome.SignedIn.class, loginNaming("phone:000000"));
        assertEquals(List.of(new SignInQuestion.Passcode("phone")), asked);
    }

    @ParameterizedTest
    @CsvSource({"400, 1", "403, 2", "503, 1"})
    void aGatewaysErrorIsNoWrongPasswordAlsoWithACode(int status, int requests) {
        server.on(LOGIN, _ -> AuthServer.answer(status, "<html>Error</html>"));

        VaultFailure why = VaultDouble.failure(loginNaming("phone:123456"));

        assertFalse(why instanceof VaultFailure.NoToken, why::toString);
        assertEquals(requests, server.bodies().size());
    }

    @Test
    void whereSeveralAreAllowedTheUserSelectsOne() throws InterruptedException {
        require(TOTP, PUSH);
        server.on(VALIDATE, AuthServer.TOKEN);
        Outcome outcome =
                server.login(question -> {
                    asked.add(question);
                    return CompletableFuture.completedFuture(
                            question instanceof SignInQuestion.SelectFactor ? "d1aa" : " 123456 ");
                });
        assertInstanceOf(Outcome.SignedIn.class, outcome);
        assertEquals(
                List.of(
                        new SignInQuestion.SelectFactor(
                                List.of(
                                        new Factor("d1aa", "phone", true),
                                        new Factor("94f0", "push", false))),
                        new SignInQuestion.Passcode("phone")),
                asked);
        server.bodies().take();
        String sent = server.bodies().take();
        assertTrue(sent.contains("\"mfa_payload\":{\"d1aa\":[\"123456\"]}"), sent);
    }

    @Test
    void notMoreFactorsAreOfferedThanTheWindowCanShow() {
        require(Collections.nCopies(5000, TOTP).toArray(String[]::new));
        Outcome outcome =
                server.login(question -> {
                    asked.add(question);
                    return CompletableFuture.failedFuture(new CancellationException());
                });
        assertInstanceOf(Outcome.Cancelled.class, outcome);
        assertEquals(
                50,
                assertInstanceOf(SignInQuestion.SelectFactor.class, asked.getFirst())
                        .allowed()
                        .size());
    }
}
