package dev.reseat.profile;

import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.Login;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Secrets that the user keeps in the system's keychain. Each belongs to one address, auth method and user, so that it reaches
/// no other server.
public final class KeychainSecrets {
    private final Keychain keychain;

    /// The keychain works, but lacks a secret that the connection needs.
    public static final class Missing extends IOException {
        private static final long serialVersionUID = 1L;

        private Missing() {
            super("it has no secret for this connection");
        }
    }

    public KeychainSecrets(Keychain keychain) {
        this.keychain = keychain;
    }

    /// Names the secret as people find it in their keychain.
    public static String entry(SavedConnection of) {
        String signIn = of.extras().signInNamespace();
        String at = signIn.isEmpty() ? of.namespace() : new Namespace(signIn).path();
        String namespace = at.isEmpty() ? "" : at + "/";
        String mount = of.mount().isEmpty() ? of.method().id() : of.mount();
        return "Reseat: %s/v1/%sauth/%s %s"
                .formatted(server(of), namespace, mount, of.user())
                .strip();
    }

    /// Names the value of a header. All connections to the same address share it.
    private static String entry(SavedConnection of, String header) {
        return "Reseat: %s %s".formatted(server(of), header.toLowerCase(Locale.ROOT));
    }

    private static String server(SavedConnection of) {
        return (of.route().origin() + " " + of.address()).strip();
    }

    /// Names all secrets that a connection can keep.
    public static Stream<String> entries(SavedConnection of) {
        Stream<String> headers = of.extras().headerNames().stream().map(name -> entry(of, name));
        return Stream.concat(of.keepsLogin() ? Stream.of(entry(of)) : Stream.empty(), headers);
    }

    /// Returns the secrets to store after a sign-in, by entry.
    ///
    /// @param secret as entered; empty if the keychain has it already
    public static Map<String, String> toStore(
            SavedConnection used, String secret, ServerAddress server) {
        Map<String, String> secrets = new HashMap<>();
        if (used.keepsLogin() && !secret.isBlank()) {
            secrets.put(entry(used), secret);
        }
        Map<String, String> headers = server.route().headers().values();
        used.extras()
                .headerNames()
                .forEach(name -> secrets.put(entry(used, name), headers.getOrDefault(name, "")));
        return secrets;
    }

    /// Adds the stored secret if the user entered none. Blocks.
    ///
    /// @throws IOException [Missing], or the failure of the [Keychain]
    public Login complete(Login entered, SavedConnection used) throws IOException {
        return used.keepsLogin() && entered.secret().isBlank()
                ? entered.with(read(entry(used)))
                : entered;
    }

    /// Adds the stored values of headers that the user left empty. Blocks.
    ///
    /// @throws IOException [Missing], or the failure of the [Keychain]
    public ServerAddress complete(ServerAddress entered, SavedConnection used) throws IOException {
        ExtraHeaders headers = entered.route().headers();
        for (String name : used.extras().headerNames()) {
            if (!headers.has(name)) {
                headers = headers.with(Map.of(name, read(entry(used, name))));
            }
        }
        return entered.with(headers);
    }

    private String read(String entry) throws IOException {
        String stored = keychain.read(entry);
        if (stored.isEmpty()) {
            throw new Missing();
        }
        return stored;
    }
}
