package dev.reseat.ui.window;

import dev.reseat.session.Connection;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.VaultFailure;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Disconnects and revokes the token. Only for a token that was issued to Reseat: others may still use one that was entered.
public final class SignOut {
    private static final System.Logger LOG = System.getLogger(SignOut.class.getName());

    private final WindowModel model;
    private CompletableFuture<Void> revocation = CompletableFuture.completedFuture(null);

    SignOut(WindowModel model) {
        this.model = model;
    }

    /// Returns the menu text, with its risk; empty if there is nothing to revoke.
    Optional<String> offer() {
        return model.connectionProperty()
                .get()
                .map(Connection::cluster)
                .filter(c -> c.ownsToken() && !c.readOnly())
                .map(c ->
                        c.traits().hazards().failureRestartsNode()
                                ? Messages.text("shell.revoke.risk")
                                : Messages.text("shell.revoke"));
    }

    void run() {
        model.leave(this::revoke);
    }

    private void revoke() {
        Optional<Connection> ended = model.connectionProperty().get();
        model.disconnectNow();
        ended.ifPresent(c ->
                revocation =
                        CompletableFuture.allOf(
                                revocation,
                                CompletableFuture.runAsync(
                                        () -> revokeTokenOf(c),
                                        model.services().threads().background())));
    }

    /// Revokes the token once the connection is closed, because a run that was left still needs it. The CLI may have got it by then.
    private void revokeTokenOf(Connection ended) {
        ended.cluster().awaitClosed();
        if (ended.cluster().ownsToken()) {
            ended.cluster().revokeToken().ifPresent(why -> refused(ended, why));
        }
    }

    private void refused(Connection of, VaultFailure why) {
        LOG.log(Level.WARNING, "a token was not revoked: {0}", why.brief());
        Notice notice =
                new Notice(
                        Messages.text("shell.revoke.failed", of.name(), why.brief()),
                        "",
                        Tone.ATTENTION);
        model.services().threads().fx().execute(() -> model.services().windows().say(notice));
    }

    /// Completes once no token is being revoked.
    public CompletableFuture<Void> revocation() {
        return revocation;
    }
}
