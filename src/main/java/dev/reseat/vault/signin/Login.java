package dev.reseat.vault.signin;

import dev.reseat.vault.address.Namespace;
import org.jspecify.annotations.Nullable;

/// The user's input for getting a token.
///
/// @param mount path of the auth method without `auth/`, such as `oidc`; empty if the method has none
/// @param name the user name, role or role ID; empty for none
/// @param secret the password, secret ID, JWT or token; empty for none
/// @param factor name of the second factor to use, and its code after a colon if there is one already; empty for none
/// @param namespace where the auth method is; null if it is in the namespace to work in
public record Login(
        AuthMethod method,
        String mount,
        String name,
        String secret,
        String factor,
        @Nullable Namespace namespace) {
    public Login(AuthMethod method, String mount, String name, String secret) {
        this(method, mount, name, secret, "", null);
    }

    /// Returns the same login with this secret.
    public Login with(String other) {
        return new Login(method, mount, name, other, factor, namespace);
    }

    /// Returns the same login at an auth method of this namespace, unless it names its own.
    public Login orIn(Namespace usual) {
        return new Login(
                method, mount, name, secret, factor, namespace == null ? usual : namespace);
    }

    /// Leaves out the secrets, so that they can't get into a log.
    @Override
    public String toString() {
        return method.id() + " " + mount + " " + name;
    }
}
