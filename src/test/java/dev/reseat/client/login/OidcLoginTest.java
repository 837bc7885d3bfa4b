package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.AuthServer;
import dev.reseat.client.VaultDouble;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OidcLoginTest {
    private static final MockResponse ISSUED = AuthServer.answer(200, AuthServer.TOKEN);

    private final List<String> callbacks = new CopyOnWriteArrayList<>();
    @AutoClose private final AuthServer server = new AuthServer();

    /// As the browser sends it, as people copy it, and as some providers write it.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "state=s1&code=c",
                "http://localhost:8250/oidc/callback?code=c&state=s1",
                "localhost:8250/oidc/callback?state=s1",
                "state=s1&error_description=Shall+we+try+again?"
            })
    void theStateIsFoundInEveryForm(String answer) {
        assertEquals("s1", BrowserCallback.parameter(answer, "state"));
    }

    /// The server stores a posted ID token, and answers 400 with a page. After a gateway's error, the code may be enough.
    @ParameterizedTest
    @ValueSource(ints = {400, 403, 502})
    void aFormPostSignsInWhateverPageAnswersTheIdToken(int status) {
        assertInstanceOf(Outcome.SignedIn.class, formPost(status, ISSUED));
        assertEquals(List.of("POST", "GET"), callbacks);
    }

    @Test
    void anIdTokenThatTheServerRefusesIsExplainedInItsWords() {
        VaultFailure why = VaultDouble.failure(formPost(400, refusal("invalid signature")));

        assertEquals("The server refused the sign-in.", why.what());
        assertEquals("invalid signature", why.words());
    }

    @Test
    void anIdTokenThatAGatewayHasLostIsNoMistakeOfTheUser() {
        VaultFailure why = VaultDouble.failure(formPost(502, refusal("No code or id_token found")));

        assertEquals(502, assertInstanceOf(VaultFailure.NotVault.class, why).status());
    }

    private static MockResponse refusal(String words) {
        return AuthServer.answer(400, "{\"errors\":[\"" + words + "\"]}");
    }

    /// Signs in at a mount with `oidc_response_mode=form_post`.
    ///
    /// @param status of the web page that answers the posted ID token
    /// @param result the answer to the request for a token
    private Outcome formPost(int status, MockResponse result) {
        server.on(
                "auth/corp/oidc/auth_url",
                "{\"data\":{\"auth_url\":\"https://id.example.com/in?state=s1\"}}");
        server.on(
                "auth/corp/oidc/callback",
                request -> {
                    callbacks.add(request.getMethod());
                    return request.getMethod().equals("GET")
                            ? result
                            : AuthServer.answer(status, "<!DOCTYPE html><html></html>");
                });
        return server.login(
                new Login(AuthMethod.OIDC, "corp", "", ""),
                _ -> CompletableFuture.completedFuture("state=s1&code=c1&id_token=e30.e30.c2ln"));
    }
}
