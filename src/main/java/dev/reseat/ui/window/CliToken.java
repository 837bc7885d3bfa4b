package dev.reseat.ui.window;

import dev.reseat.session.Connection;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.TokenHelper;
import java.io.IOException;
import java.util.Optional;

/// Hands a token that was issued to Reseat to the CLIs, if these have a token helper. So one sign-in is enough for both.
record CliToken(WindowModel model) {
    /// Returns the menu text, which names the token helper; empty if there is nothing to hand over.
    Optional<String> offer() {
        return cluster()
                .flatMap(_ -> helper())
                .map(helper -> Messages.text("shell.cliToken", helper.command()));
    }

    private Optional<Cluster> cluster() {
        return model.connectionProperty().get().map(Connection::cluster).filter(Cluster::ownsToken);
    }

    private Optional<TokenHelper> helper() {
        return Optional.ofNullable(model.connect().form().offer().helper());
    }

    void run() {
        Optional<Cluster> cluster = cluster();
        Optional<TokenHelper> helper = helper();
        if (cluster.isPresent() && helper.isPresent()) {
            model.services()
                    .notifications()
                    .showResultOf(
                            () -> share(cluster.get(), helper.get()),
                            Messages.text("shell.cliToken.failed", helper.get().command()));
        }
    }

    private static String share(Cluster cluster, TokenHelper helper) {
        try {
            cluster.shareToken(helper);
            return Messages.text("shell.cliToken.done");
        } catch (IOException e) {
            return Messages.text("shell.cliToken.failed", String.valueOf(e.getMessage()));
        }
    }
}
