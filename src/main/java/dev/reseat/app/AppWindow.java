package dev.reseat.app;

import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.session.Runs;
import dev.reseat.ui.refresh.LiveState;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.state.OpenConnection;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.window.ExternalRequest;
import dev.reseat.ui.window.ReloadFeature;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignIn;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One of the program's windows, with its own connection and its own practice cluster.
final class AppWindow implements AutoCloseable {
    private final UiServices services;
    private final PracticeHost practice = new PracticeHost();
    private final WindowModel model;
    private final ExternalRequest asked;
    private final ReloadFeature reloadFeature;
    private @Nullable Window shown;

    AppWindow(UiServices services, SignIn signIn, OfferedSettings offer, Runs runs) {
        this.services = services;

        model = new WindowModel(services, signIn, offer, practice);

        asked = new ExternalRequest(model);
        reloadFeature = new ReloadFeature(model, runs);
        model.snapshots().mounts().shownProperty().subscribe(_ -> tellOthers());
        model.live().stateProperty().subscribe(_ -> tellOthers());
        model.connectionProperty().subscribe(_ -> tellOthers());
    }

    /// Shows the other windows how this one's cluster is doing.
    private void tellOthers() {
        LiveState live = model.live().stateProperty().get();
        Optional<OpenConnection> open =
                model.connectionProperty().get().map(c -> describe(c, live));
        services.windows().tell(this, open);
    }

    private OpenConnection describe(Connection connection, LiveState live) {
        Optional<VaultFailure> trouble =
                live instanceof LiveState.Failing f ? Optional.of(f.why()) : Optional.empty();
        return new OpenConnection(
                connection,
                model.snapshots().mounts().shownProperty().get(),
                live instanceof LiveState.Paused,
                trouble,
                this::bringToFront);
    }

    /// Creates the stage. It can be shown before it has content.
    Window stage(int width, int height) {
        Window made = new Window(model, width, height);
        shown = made;
        return made;
    }

    /// Creates the stage in the saved size, as far as the screen has room.
    Window stage(Settings saved) {
        ScreenBounds room = ScreenBounds.primary();
        Window made = stage(room.contentWidth(saved.width()), room.contentHeight(saved.height()));
        made.keepOn(room);
        return made;
    }

    /// Places a new window so that this one can still be seen.
    void positionNewWindow(Window made) {
        if (visible()) {
            made.cascade(Objects.requireNonNull(shown));
        }
    }

    void addContent(Window made) {
        made.addContent(reloadFeature, asked);
    }

    void bringToFront() {
        if (shown != null) {
            shown.bringToFront();
        }
    }

    void take(StartRequest said) {
        if (said.practice() != null) {
            asked.practice(said.practice(), said.badDay());
        }
        if (said.link() != null) {
            asked.link(said.link());
        }
    }

    void offer(OfferedSettings now) {
        model.connect().offer(now);
        if (now.offeredToken().isPresent() && model.live().stateProperty().get().tokenRefused()) {
            // An agent may have written the next token by now.
            model.refresh();
        }
    }

    /// Enters the server that another start has named.
    void offer(NodeAddress address, String namespace) {
        asked.address(address.value(), namespace);
    }

    boolean isAt(NodeAddress address) {
        return model.connectionProperty()
                .get()
                .filter(c -> c.address().equals(address))
                .isPresent();
    }

    boolean visible() {
        return shown != null && shown.stage().isShowing();
    }

    void say(Notice notice) {
        asked.say(notice);
    }

    boolean connected() {
        return model.connectionProperty().get().isPresent();
    }

    boolean uses(SavedConnection saved) {
        return model.connectionProperty().get().filter(c -> c.is(saved)).isPresent();
    }

    WindowModel model() {
        return model;
    }

    ReloadFeature reloadFeature() {
        return reloadFeature;
    }

    ReloadModel reload() {
        return reloadFeature.reload();
    }

    /// Ends the connection once its run has ended, and then the practice cluster. Call it on the window's thread.
    void leave() {
        services.windows().tell(this, Optional.empty());
        Optional<Connection> ended = model.connectionProperty().get();
        model.close();
        services.prompts().close();
        shown = null;
        services.threads()
                .background()
                .execute(() -> {
                    ended.ifPresent(c -> c.cluster().awaitClosed());
                    practice.close();
                });
    }

    @Override
    public void close() {
        shown = null;
        practice.close();
    }
}
