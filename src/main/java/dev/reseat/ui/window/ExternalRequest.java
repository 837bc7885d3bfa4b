package dev.reseat.ui.window;

import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.Tone;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Handles requests from outside the window: links, and a second start of Reseat. Shows a message until the user closes it or the
/// connection changes. Never changes an existing connection.
public final class ExternalRequest {
    private final WindowModel window;
    private final ReadOnlyObjectWrapper<Optional<Notice>> asked =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    public ExternalRequest(WindowModel window) {
        this.window = window;
        window.connectionProperty().addListener((_, _, _) -> dismiss());
    }

    public void link(String link) {
        Link.connection(link)
                .ifPresentOrElse(
                        this::show,
                        () -> say(Messages.text("shell.asked.garbage"), "", Tone.ATTENTION));
    }

    /// Shows a saved connection. The user signs in, because a link's author is unknown.
    private void show(String name) {
        Optional<SavedConnection> saved = window.services().connections().named(name);
        if (saved.flatMap(window.services().windows()::using).isPresent()) {
            // The window with this connection has come up.
            dismiss();
            return;
        }
        String advice =
                saved.isEmpty()
                        ? Messages.text("shell.asked.unknown")
                        : stays().orElseGet(() -> select(saved.get()));
        say(Messages.text("shell.asked.link", name), advice, Tone.NEUTRAL);
    }

    private String select(SavedConnection saved) {
        window.connect().select(saved);
        return Messages.text("shell.asked.selected");
    }

    /// Starts the practice cluster, unless there is a connection already. FX thread only.
    ///
    /// @param server the server to simulate
    /// @param badDay the failure to simulate
    public void practice(String server, String badDay) {
        Optional<String> stays = stays();
        if (stays.isEmpty()) {
            window.connect().startPractice(server, badDay);
        } else {
            say(Messages.text("shell.asked.practice"), stays.get(), Tone.NEUTRAL);
        }
    }

    /// Enters the server that another start of Reseat has in its environment. FX thread only.
    public void address(String address, String namespace) {
        window.connect().enter(address, namespace);
        say(
                Messages.text("shell.asked.address", address),
                Messages.text("shell.asked.entered"),
                Tone.NEUTRAL);
    }

    private Optional<String> stays() {
        return window.connectionProperty()
                .get()
                .map(Connection::name)
                .map(name -> Messages.text("shell.asked.stays", name));
    }

    private void say(String sentence, String advice, Tone tone) {
        say(new Notice(sentence, advice, tone));
    }

    public void say(Notice notice) {
        asked.set(Optional.of(notice));
    }

    void dismiss() {
        asked.set(Optional.empty());
    }

    public ReadOnlyObjectProperty<Optional<Notice>> askedProperty() {
        return asked.getReadOnlyProperty();
    }
}
