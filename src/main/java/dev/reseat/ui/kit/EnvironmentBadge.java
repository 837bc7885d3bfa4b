package dev.reseat.ui.kit;

import dev.reseat.ui.text.Messages;
import dev.reseat.vault.signin.Environment;
import java.util.Locale;
import javafx.scene.control.Label;

/// The environment of a connection. Solid, square and in capitals, unlike the state in a [Badge].
public final class EnvironmentBadge extends Label {
    public EnvironmentBadge() {
        setMinWidth(USE_PREF_SIZE);
    }

    public void show(Environment environment) {
        // beside a scope, "local" would read as one
        String word =
                environment == Environment.LOCAL
                        ? Messages.text("shell.localhost")
                        : environment.label();
        setText(word.toUpperCase(Locale.ROOT));
        getStyleClass().setAll("environment", styleClass(environment));
    }

    /// The style class that sets the environment's color as the background.
    public static String styleClass(Environment environment) {
        return "env-" + environment.label();
    }
}
