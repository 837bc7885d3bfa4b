package dev.reseat.ui.connect.model;

import dev.reseat.profile.GuardedSignIn;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.SignIn;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Describes the server at the typed address without signing in.
public final class ServerPreview {
    public static final ServerDescription LOOKING =
            ServerDescription.hint(Messages.text("connect.looking"));

    private final SignIn signIn;
    private final Executor background;
    private final Clock clock;
    private final FxValue<ServerDescription> shown;
    private final FxValue<String> waiting;
    private final FxValue<List<AuthMount>> authMounts;
    private final AtomicInteger requests = new AtomicInteger();

    ServerPreview(SignIn signIn, UiServices services) {
        this.signIn = signIn;
        this.background = services.threads().background();
        this.clock = services.clock();
        this.shown = new FxValue<>(ServerDescription.hint(""), services.threads().fx());
        this.waiting = new FxValue<>(LOOKING.brief().sentence(), services.threads().fx());
        this.authMounts = new FxValue<>(List.of(), services.threads().fx());
    }

    /// Shows a text instead of asking, and ignores an answer that is still to come.
    void show(ServerDescription text) {
        requests.incrementAndGet();
        waiting.publish(LOOKING.brief().sentence());
        shown.publish(text);
    }

    /// Asks the server in the background.
    void request(ServerAddress typed, AddressShortener shortener, GuardedSignIn guarded) {
        show(LOOKING);
        int mine = requests.get();
        background.execute(() -> {
            ServerAddress server = shortener.shorten(typed);
            ServerDescription seen = greet(guarded, server, mine);
            // Ignore the answer if the address has changed meanwhile.
            if (requests.get() == mine) {
                shown.publish(seen);
                // Asked afterwards, so that nobody waits for it.
                List<AuthMount> named = seen.open() ? signIn.authMounts(server) : List.of();
                if (requests.get() == mine) {
                    authMounts.publish(named);
                }
            }
        });
    }

    private ServerDescription greet(GuardedSignIn guarded, ServerAddress server, int request) {
        SignIn.Greeting greeting =
                guarded.greet(
                        server,
                        stage -> {
                            if (requests.get() == request) {
                                waiting.publish(ServerDescription.waiting(stage));
                            }
                        });
        Optional<GuardedSignIn.OtherCluster> other =
                greeting instanceof SignIn.Greeting.Met met
                        ? guarded.unexpectedCluster(met)
                        : Optional.empty();
        return other.map(Problem::of)
                .map(ServerDescription::of)
                .orElseGet(() -> ServerDescription.of(greeting, server, clock));
    }

    /// The auth mounts that the server lists without a token.
    public ReadOnlyObjectProperty<List<AuthMount>> authMountsProperty() {
        return authMounts.property();
    }

    public ReadOnlyObjectProperty<ServerDescription> property() {
        return shown.property();
    }

    /// Names the step that the server has to answer now, if it is known.
    public ReadOnlyObjectProperty<String> waitingProperty() {
        return waiting.property();
    }
}
