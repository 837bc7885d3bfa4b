package dev.reseat.fakes;

import dev.reseat.client.HttpSignIn;
import dev.reseat.client.http.EnvironmentProxies;
import dev.reseat.client.tls.SystemAuthorities;
import dev.reseat.vault.address.Token;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Signs in over HTTP without this computer's variables and proxy settings.
public final class TestSignIn {
    private TestSignIn() {}

    public static HttpSignIn plain() {
        return offering(Optional::empty);
    }

    /// Offers the token that the user's environment has now.
    public static HttpSignIn offering(Supplier<Optional<Token>> environment) {
        return new HttpSignIn(
                InstantSource.system(),
                environment,
                () -> SystemAuthorities.here(Map.of()).read(),
                new EnvironmentProxies(Map.of(), () -> null));
    }
}
