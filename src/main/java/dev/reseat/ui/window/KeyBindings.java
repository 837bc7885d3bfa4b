package dev.reseat.ui.window;

import dev.reseat.ui.search.Command;
import dev.reseat.ui.search.Shortcut;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// Runs commands by their keyboard shortcuts on every screen.
///
/// @param commands called at the first key press
/// @param mac true on macOS, where Option with another key types a character such as `#` or `@`
record KeyBindings(Supplier<List<Command>> commands, boolean mac) {
    KeyBindings(Supplier<List<Command>> commands) {
        this(commands, Messages.MAC);
    }

    void listen(Node window) {
        window.addEventFilter(KeyEvent.KEY_PRESSED, e -> pressed(e, window));
        // a single character, unless the user is typing in a text field
        window.addEventHandler(
                KeyEvent.KEY_TYPED,
                e -> run(e, key -> key.spec().equals(e.getCharacter()) && !isTyping(window)));
    }

    private void pressed(KeyEvent e, Node window) {
        if (mac && e.isAltDown() && !e.isShortcutDown() && isTyping(window)) {
            return;
        }
        run(e, key -> !key.typed() && KeyCombination.valueOf(key.spec()).match(e));
    }

    private static boolean isTyping(Node window) {
        Node focused = window.getScene().getFocusOwner();
        return focused instanceof TextInputControl
                || (focused instanceof ComboBox<?> choice && choice.isEditable());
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
