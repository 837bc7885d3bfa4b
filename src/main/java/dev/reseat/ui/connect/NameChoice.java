package dev.reseat.ui.connect;

import java.util.List;
import javafx.animation.PauseTransition;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.util.Duration;

/// A name that the user selects from a list or types. It reports the user's changes, but not those that the form makes.
final class NameChoice extends ComboBox<String> {
    /// Debounce time while the user types.
    private static final Duration QUIET = Duration.millis(600);

    private final StringProperty name;
    private final PauseTransition quiet = new PauseTransition(QUIET);
    private boolean following;

    /// @param changed runs when the user has selected a name, or pauses while typing one
    /// @param enter runs for the Enter key
    NameChoice(
            String id,
            StringProperty name,
            ObservableValue<List<String>> offered,
            Runnable changed,
            Runnable enter) {
        this.name = name;
        setId(id);
        setEditable(true);
        setMinWidth(0);
        setPrefWidth(0);
        setMaxWidth(Double.MAX_VALUE);
        getEditor().getStyleClass().add("code");
        quiet.setOnFinished(_ -> changed.run());
        offered.subscribe(names -> follow(() -> getItems().setAll(names)));
        name.subscribe(() -> {
            if (!name.get().equals(getEditor().getText())) {
                quiet.stop();
                follow(() -> {});
            }
        });
        getEditor()
                .textProperty()
                .addListener((_, _, typed) -> {
                    if (!following && typed != null && !typed.equals(name.get())) {
                        name.set(typed);
                        quiet.playFromStart();
                        if (isShowing()) {
                            finish(changed);
                        }
                    }
                });
        // A late answer about this name must not replace the user's next input.
        focusedProperty()
                .addListener((_, _, focused) -> {
                    if (!focused) {
                        finish(changed);
                    }
                });
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                e -> {
                    if (e.getCode() == KeyCode.ENTER && !isShowing() && !finish(changed)) {
                        e.consume();
                        enter.run();
                    }
                });
    }

    /// Ends the pause at once. Returns false if no change was waiting.
    private boolean finish(Runnable changed) {
        boolean waiting = quiet.getStatus() == PauseTransition.Status.RUNNING;
        quiet.stop();
        if (waiting) {
            changed.run();
        }
        return waiting;
    }

    /// Shows the form's name after a change, because the toolkit empties the field when the list changes.
    private void follow(Runnable change) {
        following = true;
        change.run();
        if (!name.get().equals(getEditor().getText())) {
            setValue(name.get());
            getEditor().setText(name.get());
        }
        following = false;
    }
}
