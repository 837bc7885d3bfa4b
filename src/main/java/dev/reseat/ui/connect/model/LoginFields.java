package dev.reseat.ui.connect.model;

import dev.reseat.ui.text.Messages;
import dev.reseat.vault.signin.AuthMethod;
import java.util.Optional;

/// Labels of the fields that an auth method asks for, besides its mount path.
///
/// @param name who signs in; empty if the method doesn't ask
/// @param secret its proof; empty if the method doesn't ask
public record LoginFields(Optional<String> name, Optional<String> secret) {
    public static LoginFields of(AuthMethod method) {
        return switch (method) {
            case TOKEN -> new LoginFields(Optional.empty(), label("connect.token"));
            case WRAPPED -> new LoginFields(Optional.empty(), label("connect.wrapped"));
            case AGENT -> new LoginFields(Optional.empty(), Optional.empty());
            case OIDC, CERT -> new LoginFields(label("connect.role"), Optional.empty());
            case USERPASS, LDAP, RADIUS, OKTA ->
                    new LoginFields(label("connect.user"), label("connect.password"));
            case APPROLE -> new LoginFields(label("connect.roleId"), label("connect.secretId"));
            case JWT, KUBERNETES -> new LoginFields(label("connect.role"), label("connect.jwt"));
        };
    }

    private static Optional<String> label(String key) {
        return Optional.of(Messages.text(key));
    }
}
