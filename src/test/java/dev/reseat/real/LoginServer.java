package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.HttpSignIn;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerBinary;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import dev.reseat.vault.snapshot.TokenFacts;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A server with a user `alex`, to sign in to.
final class LoginServer implements AutoCloseable {
    static final String PASSWORD = " pass word ";

    /// For servers that have no question.
    static final SignInQuestion.Asker NOBODY =
            question -> {
                throw new AssertionError("asked " + question);
            };

    private static final HttpSignIn SIGN_IN =
            new HttpSignIn(InstantSource.system(), Optional::empty);

    private final DevServer server;

    LoginServer(String name) {
        this(name, BaoBinary.standard());
    }

    LoginServer(String name, ServerBinary binary) {
        server = DevServer.start(name, binary);
        server.setUp().enableBuiltinAuth("userpass", "userpass");
        String jwt = "path \"identity/oidc/token/*\" { capabilities = [\"read\"] }";
        api().post("sys/policies/acl/jwt", Map.of("policy", jwt)).ok();
        api().post(
                        "auth/userpass/users/alex",
                        Map.of("password", PASSWORD, "token_policies", List.of("jwt")))
                .ok();
    }

    DevServer server() {
        return server;
    }

    ServerApi api() {
        return server.api();
    }

    /// A client with the token of alex.
    ServerApi alex() {
        ServerApi open = server.node().api();
        var auth = open.post("auth/userpass/login/alex", Map.of("password", PASSWORD)).ok().body();
        return open.as(auth.path("auth").path("client_token").asString());
    }

    SignIn.Outcome login(Login login, SignInQuestion.Asker asker) {
        return login(server.node().address(), login, asker);
    }

    static SignIn.Outcome login(URI server, Login login, SignInQuestion.Asker asker) {
        return SIGN_IN.signIn(Operator.server(server), login, asker);
    }

    /// Signs in where the server has no question.
    SignIn.Outcome login(AuthMethod method, String mount, String name, String secret) {
        return login(new Login(method, mount, name, secret), NOBODY);
    }

    /// Where people can sign in, as the server tells everyone.
    List<AuthMount> authMounts() {
        return SIGN_IN.authMounts(Operator.server(server.node().address()));
    }

    static VaultFailure.NoToken refused(SignIn.Outcome outcome) {
        SignIn.Outcome.Failed failed = assertInstanceOf(SignIn.Outcome.Failed.class, outcome);
        return assertInstanceOf(VaultFailure.NoToken.class, failed.why());
    }

    /// The server's name for who signed in.
    static String name(SignIn.Outcome outcome) {
        SignIn.Outcome.SignedIn in =
                assertInstanceOf(SignIn.Outcome.SignedIn.class, outcome, outcome::toString);
        return in.cluster().readToken().known().map(TokenFacts::displayName).orElse("");
    }

    @Override
    public void close() {
        server.close();
    }
}
