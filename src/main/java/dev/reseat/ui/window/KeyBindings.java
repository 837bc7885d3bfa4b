package dev.reseat.ui.window;

import dev.reseat.ui.search.Command;
import dev.reseat.ui.search.Shortcut;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// Runs commands by their keyboard shortcuts on every screen.
///
/// @param commands called at the first key press
record KeyBindings(Supplier<List<Command>> commands) {
    void listen(Node window) {
        window.addEventFilter(
                KeyEvent.KEY_PRESSED,
                e -> run(e, key -> !key.typed() && KeyCombination.valueOf(key.spec()).match(e)));
        // a single character, unless the user is typing in a text field
        window.addEventHandler(
                KeyEvent.KEY_TYPED,
                e -> run(e, key -> key.spec().equals(e.getCharacter()) && !isTyping(window)));
    }

    private static boolean isTyping(Node window) {
        return window.getScene().getFocusOwner() instanceof TextInputControl;
    }

    private void run(KeyEvent e, Predicate<Shortcut> pressed) {
        for (Command command : commands.get()) {
            if (command.keys().stream().anyMatch(pressed)) {
                command.run();
                e.consume();
            }
        }
    }
}
