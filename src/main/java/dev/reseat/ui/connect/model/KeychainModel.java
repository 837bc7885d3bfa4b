package dev.reseat.ui.connect.model;

import dev.reseat.profile.Keychain;
import dev.reseat.profile.KeychainSecrets;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.Login;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/// Uses the system's keychain for the Connect screen, and tells the user what fails.
final class KeychainModel {
    private final UiServices services;
    private final Keychain keychain;
    private final KeychainSecrets kept;
    private final Consumer<String> trouble;

    /// @param trouble receives a sentence on the FX thread if a secret can't be kept or deleted
    KeychainModel(UiServices services, Consumer<String> trouble) {
        this.services = services;
        this.keychain = services.keychain();
        this.kept = new KeychainSecrets(keychain);
        this.trouble = trouble;
    }

    /// Adds the kept secret if the user entered none. Blocks.
    ///
    /// @throws IOException if there is none; the message is a sentence for the user
    Login complete(Login typed, SavedConnection used) throws IOException {
        try {
            return kept.complete(typed, used);
        } catch (IOException e) {
            throw withUserMessage(e);
        }
    }

    /// Adds the kept values of headers that the user left empty. Blocks.
    ServerAddress complete(ServerAddress typed, SavedConnection used) throws IOException {
        try {
            return kept.complete(typed, used);
        } catch (IOException e) {
            throw withUserMessage(e);
        }
    }

    private static IOException withUserMessage(IOException e) {
        return new IOException(
                e instanceof KeychainSecrets.Missing
                        ? Messages.text("connect.keep.none")
                        : text("connect.keep.unread", e),
                e);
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
        Map<String, String> secrets = KeychainSecrets.toStore(used, secret, server);
        if (!secrets.keySet().stream().allMatch(this::isKept)) {
            services.notifications().show(Messages.text("connect.keep.unsaved"));
            return;
        }
        ask(
                () -> {
                    for (Map.Entry<String, String> each : secrets.entrySet()) {
                        keychain.store(each.getKey(), each.getValue());
                    }
                },
                why -> addNotification(text("connect.keep.unstored", why)),
                () -> {});
    }

    /// Deletes the secret of a connection that no longer keeps it, unless another one does.
    void forget(SavedConnection gone) {
        forget(gone, trouble);
    }

    /// Does the same after a sign-in, when the Connect screen is no longer in sight.
    void forgetAfterSignIn(SavedConnection gone) {
        forget(gone, this::addNotification);
    }

    /// Keeps the sentence that is shown, because a sign-in can fail both to delete and to store.
    private void addNotification(String sentence) {
        String shown = services.notifications().textProperty().get();
        if (!shown.contains(sentence)) {
            services.notifications().show((shown + " " + sentence).strip());
        }
    }

    private void forget(SavedConnection gone, Consumer<String> failed) {
        if (gone.keepSecret()) {
            KeychainSecrets.entries(gone)
                    .filter(entry -> !isKept(entry))
                    .forEach(entry ->
                            ask(
                                    () -> keychain.store(entry, ""),
                                    why -> failed.accept(text("connect.keep.undeleted", why)),
                                    () -> {}));
        }
    }

    private boolean isKept(String entry) {
        return services.connections().all().stream()
                .filter(SavedConnection::keepSecret)
                .flatMap(KeychainSecrets::entries)
                .anyMatch(entry::equals);
    }

    private interface Question {
        void ask() throws IOException;
    }

    private void ask(Question question, Consumer<IOException> failed, Runnable done) {
        services.threads()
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
