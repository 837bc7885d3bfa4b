package dev.reseat.ui.connect;

import dev.reseat.profile.Keychain;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.ExtraHeaders;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.ServerAddress;
import dev.reseat.vault.signin.Login;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Secrets that the user keeps in the system's keychain. Each belongs to one address, auth method and user, so that it reaches
/// no other server.
final class KeptSecrets {
    private final UiServices host;
    private final Keychain keychain;
    private final Consumer<String> trouble;

    /// @param trouble receives a sentence on the FX thread if a secret can't be kept or deleted
    KeptSecrets(UiServices host, Consumer<String> trouble) {
        this.host = host;
        this.keychain = host.keychain();
        this.trouble = trouble;
    }

    /// Names the secret as people find it in their keychain.
    static String entry(SavedConnection of) {
        String signIn = of.extras().signInNamespace();
        String at = signIn.isEmpty() ? of.namespace() : new Namespace(signIn).path();
        String namespace = at.isEmpty() ? "" : at + "/";
        String mount = of.mount().isEmpty() ? of.method().id() : of.mount();
        return "Reseat: %s/v1/%sauth/%s %s"
                .formatted(of.address(), namespace, mount, of.user())
                .strip();
    }

    /// Names the value of a header. All connections to the same address share it.
    private static String entry(SavedConnection of, String header) {
        return "Reseat: %s %s".formatted(of.address(), header.toLowerCase(Locale.ROOT));
    }

    private static Stream<String> entries(SavedConnection of) {
        Stream<String> headers = of.extras().headerNames().stream().map(name -> entry(of, name));
        return Stream.concat(of.keepsLogin() ? Stream.of(entry(of)) : Stream.empty(), headers);
    }

    /// Adds the kept secret if the user entered none. Blocks.
    ///
    /// @throws IOException if there is none; the message is a sentence for the user
    Login complete(Login typed, SavedConnection used) throws IOException {
        return used.keepsLogin() && typed.secret().isBlank()
                ? typed.with(read(entry(used)))
                : typed;
    }

    /// Adds the kept values of headers that the user left empty. Blocks.
    ServerAddress complete(ServerAddress typed, SavedConnection used) throws IOException {
        ExtraHeaders headers = typed.route().headers();
        for (String name : used.extras().headerNames()) {
            if (!headers.has(name)) {
                headers = headers.with(Map.of(name, read(entry(used, name))));
            }
        }
        return typed.with(headers);
    }

    private String read(String entry) throws IOException {
        String kept;
        try {
            kept = keychain.read(entry);
        } catch (IOException e) {
            throw new IOException(text("connect.keep.unread", e), e);
        }
        if (kept.isEmpty()) {
            throw new IOException(Messages.text("connect.keep.none"));
        }
        return kept;
    }

    /// Finds out whether this computer can keep secrets.
    ///
    /// @param able runs on the FX thread if it can
    void check(Runnable able) {
        ask(
                () -> keychain.read("Reseat"),
                why -> trouble.accept(text("connect.keep.unavailable", why)),
                able);
    }

    /// Stores what the server has accepted, if a saved connection keeps it. Otherwise nothing would read or delete it.
    ///
    /// @param secret as typed; empty if the keychain has it already
    void keep(SavedConnection used, String secret, ServerAddress server) {
        if (!used.keepSecret()) {
            return;
        }
        Map<String, String> secrets = new HashMap<>();
        if (used.keepsLogin() && !secret.isBlank()) {
            secrets.put(entry(used), secret);
        }
        Map<String, String> headers = server.route().headers().values();
        used.extras()
                .headerNames()
                .forEach(name -> secrets.put(entry(used, name), headers.getOrDefault(name, "")));
        if (!secrets.keySet().stream().allMatch(this::isKept)) {
            host.notifications().say(Messages.text("connect.keep.unsaved"));
            return;
        }
        ask(
                () -> {
                    for (Map.Entry<String, String> each : secrets.entrySet()) {
                        keychain.store(each.getKey(), each.getValue());
                    }
                },
                why -> host.notifications().say(text("connect.keep.unstored", why)),
                () -> {});
    }

    /// Deletes the secret of a connection that no longer keeps it, unless another one does.
    void forget(SavedConnection gone) {
        if (gone.keepSecret()) {
            entries(gone)
                    .filter(entry -> !isKept(entry))
                    .forEach(entry ->
                            ask(
                                    () -> keychain.store(entry, ""),
                                    why -> trouble.accept(text("connect.keep.undeleted", why)),
                                    () -> {}));
        }
    }

    private boolean isKept(String entry) {
        return host.connections().all().stream()
                .filter(SavedConnection::keepSecret)
                .flatMap(KeptSecrets::entries)
                .anyMatch(entry::equals);
    }

    private interface Question {
        void ask() throws IOException;
    }

    private void ask(Question question, Consumer<IOException> failed, Runnable done) {
        host.threads()
                .<Runnable>ask(
                        () -> {
                            try {
                                question.ask();
                                return done;
                            } catch (IOException e) {
                                return () -> failed.accept(e);
                            }
                        },
                        Runnable::run);
    }

    private static String text(String key, IOException why) {
        return Messages.text(key, String.valueOf(why.getMessage()));
    }
}
