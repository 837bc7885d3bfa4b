package dev.reseat.fakes;

import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/// Signs in with a token, and cancels every question.
public final class TokenSignIn {
    private TokenSignIn() {}

    public static SignIn.Outcome with(SignIn signIn, ServerAddress server, Token token) {
        return signIn.signIn(
                server,
                new Login(AuthMethod.TOKEN, "", "", token.reveal()),
                _ -> CompletableFuture.failedFuture(new CancellationException()));
    }
}
