package dev.reseat.profile;

import dev.reseat.vault.ClientCertificate;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.Route;
import dev.reseat.vault.ServerAddress;
import dev.reseat.vault.TlsSettings;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.ProxyAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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
                        environment.headers(address()).with(headers)));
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
                        ? environment.token(address()).map(t -> t.value().reveal()).orElse("")
                        : entered.secret();
        String elsewhere = connection.extras().signInNamespace();
        return new Login(
                method,
                connection.mount().isBlank() ? method.id() : connection.mount().strip(),
                connection.user().strip(),
                secret,
                environment.factor(address()),
                elsewhere.isEmpty() ? null : new Namespace(elsewhere));
    }

    private NodeAddress address() {
        return new NodeAddress(connection.address());
    }
}
