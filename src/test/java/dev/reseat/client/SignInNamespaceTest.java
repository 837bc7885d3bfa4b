package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.http.ReadRequest;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The auth method may be in another namespace than the one to work in.
class SignInNamespaceTest {
    private static final Namespace TEAM = new Namespace("team-a");
    private static final String LOGIN = "auth/userpass/login/alex";
    private static final String FACTS = "auth/token/lookup-self";

    @AutoClose private final AuthServer server = new AuthServer();
    private final Map<String, String> namespaces = new ConcurrentHashMap<>();

    SignInNamespaceTest() throws IOException {
        // As OpenBao 2.7.2 answers where the method is only at the root.
        server.on(
                LOGIN,
                request -> {
                    String at = request.getHeaders().get(ReadRequest.NAMESPACE);
                    return at == null
                            ? AuthServer.answer(200, AuthServer.TOKEN)
                            : AuthServer.answer(403, "{\"errors\":[\"permission denied\"]}");
                });
        server.on(
                FACTS,
                request -> {
                    String at = request.getHeaders().get(ReadRequest.NAMESPACE);
                    namespaces.put(FACTS, at == null ? "" : at);
                    return AuthServer.answer(200, "{\"data\":{\"display_name\":\"alex\"}}");
                });
    }

    private Outcome signIn(@Nullable Namespace at) {
        return TestSignIn.plain()
                .signIn(
                        server.address().in(TEAM),
                        new Login(AuthMethod.USERPASS, "userpass", "alex", "pw", "", at),
                        _ -> new CompletableFuture<>());
    }

    @Test
    void whoSignsInAtTheRootWorksInTheirNamespace() {
        Outcome.SignedIn in = assertInstanceOf(Outcome.SignedIn.class, signIn(Namespace.ROOT));

        assertEquals(TEAM, in.cluster().namespace());
        assertEquals("team-a", namespaces.get(FACTS));
        in.cluster().close();
    }

    @Test
    void aRefusalNamesTheRootAsTheOtherPlace() {
        VaultFailure why = VaultDouble.failure(signIn(null));

        assertTrue(why.advice().contains("sign in there, then work in team-a"), why.advice());
        assertNull(namespaces.get(FACTS));
    }

    @Test
    void aMissingNamespaceIsNamedAsTheCause() {
        server.on(LOGIN, _ -> AuthServer.answer(404, "{\"errors\":[\"namespace not found\"]}"));

        assertEquals(
                "The server doesn’t have this namespace.",
                VaultDouble.failure(signIn(null)).what());
    }
}
