package dev.reseat.profile;

import dev.reseat.vault.address.ClientCertificate;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import dev.reseat.vault.signin.ProxyAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes the address and the login from a connection and its secrets. Doesn't block: [KeychainSecrets] adds what the keychain
/// has.
public record ConnectionAccess(
        SavedConnection connection, EnteredSecrets entered, EnvironmentSecrets environment) {
    public Optional<ConnectionMistake> mistake() {
        return ConnectionMistake.in(connection.texts(), entered);
    }

    /// Returns the server with the entered headers, and those of the environment for all other names.
    ///
    /// @throws IllegalStateException if there is a [#mistake()]
    public ServerAddress server() {
        Optional<ConnectionMistake> mistake = mistake();
        if (mistake.isPresent()) {
            throw new IllegalStateException(
                    "the connection has a mistake: " + mistake.get().kind());
        }
        SavedTls tls = connection.tls();
        Map<String, String> headers = new HashMap<>(entered.headers());
        headers.values().removeIf(String::isBlank);
        return new ServerAddress(
                address(),
                new Namespace(connection.namespace()),
                new TlsSettings(
                        tls.ca().isEmpty() ? null : Path.of(tls.ca()),
                        clientCertificate(tls),
                        tls.serverName(),
                        tls.pinned()),
                connection.readOnly(),
                new Route(
                        connection.extras().others(),
                        ProxyAddress.of(connection.extras().proxy()),
                        offered().headers(address()).with(headers),
                        connection.route().tunnel().orElse(null),
                        connection.cluster().id(),
                        Set.of()));
    }

    /// Returns null if there is none, or if its passphrase is missing.
    private @Nullable ClientCertificate clientCertificate(SavedTls tls) {
        if (tls.certificate().isEmpty()) {
            return null;
        }
        Path file = Path.of(tls.certificate());
        if (!SavedTls.needsPassphrase(tls.certificate())) {
            return new ClientCertificate(file, tls.key().isEmpty() ? file : Path.of(tls.key()));
        }
        String passphrase = entered.passphrase();
        return passphrase.isEmpty() ? null : new ClientCertificate(file, file, passphrase);
    }

    /// Returns the login. An empty token stands for the one from the environment, unless the keychain is asked for one.
    public Login login() {
        AuthMethod method = connection.method();
        String secret =
                method == AuthMethod.TOKEN && entered.secret().isBlank() && !connection.keepSecret()
                        ? offeredToken().map(t -> t.value().reveal()).orElse("")
                        : entered.secret();
        String elsewhere = connection.extras().signInNamespace();
        return new Login(
                method,
                connection.mount().isBlank() ? method.id() : connection.mount().strip(),
                connection.user().strip(),
                secret,
                offered().factor(address()),
                elsewhere.isEmpty() ? null : new Namespace(elsewhere));
    }

    /// Returns the environment's token with its source, if it may be used for this connection.
    public Optional<Sourced<Token>> offeredToken() {
        return offered().token(address());
    }

    /// Keeps the environment's secrets from a tunnel, behind which the same address may be another server.
    private EnvironmentSecrets offered() {
        return connection.route().direct()
                ? environment
                : new EnvironmentSecrets(OfferedSettings.NOTHING);
    }

    /// Finds the first field without which no server accepts the sign-in. The keychain may have a secret, which only reading shows.
    /// Call it only without a [#mistake()].
    public Optional<MissingField> missing() {
        SavedTls tls = connection.tls();
        if (connection.method() == AuthMethod.CERT && tls.certificate().isEmpty()) {
            return Optional.of(new MissingField(MissingField.Kind.CLIENT_CERTIFICATE));
        }
        if (lacksName()) {
            return Optional.of(new MissingField(MissingField.Kind.NAME));
        }
        if (lacksSecret()) {
            return Optional.of(new MissingField(MissingField.Kind.SECRET));
        }
        ExtraHeaders values = server().route().headers();
        boolean locked =
                SavedTls.needsPassphrase(tls.certificate()) && entered.passphrase().isEmpty();
        return connection.extras().headerNames().stream()
                .filter(name -> !connection.keepSecret() && !values.has(name))
                .findFirst()
                .map(name -> new MissingField(MissingField.Kind.HEADER, name))
                .or(() ->
                        locked
                                ? Optional.of(new MissingField(MissingField.Kind.PASSPHRASE))
                                : Optional.empty());
    }

    public boolean lacksName() {
        return switch (connection.method()) {
            case USERPASS, LDAP, RADIUS, OKTA, APPROLE -> connection.user().isBlank();
            case TOKEN, WRAPPED, AGENT, OIDC, CERT, JWT, KUBERNETES -> false;
        };
    }

    public boolean lacksSecret() {
        return switch (connection.method()) {
            case TOKEN, WRAPPED, USERPASS, LDAP, RADIUS, OKTA, JWT, KUBERNETES ->
                    !connection.keepsLogin() && login().secret().isBlank();
            case AGENT, OIDC, CERT, APPROLE -> false;
        };
    }

    private NodeAddress address() {
        return new NodeAddress(connection.address());
    }
}
