package dev.reseat.ui.board;

import dev.reseat.ui.board.model.BoardState;
import java.util.function.Consumer;
import javafx.scene.input.KeyEvent;

/// Keyboard shortcuts of the board. Letters and digits start typing in the filter.
final class BoardKeys {
    private final BoardState board;
    private final BoardKeyboard keyboard;
    private final Consumer<String> search;

    /// @param search passes the typed text to the filter
    BoardKeys(BoardSurface surface, BoardKeyboard keyboard, Consumer<String> search) {
        this.board = surface.state();
        this.keyboard = keyboard;
        this.search = search;
        surface.setOnKeyPressed(this::pressed);
        surface.setOnKeyTyped(this::typed);
    }

    private void pressed(KeyEvent e) {
        boolean used =
                switch (e.getCode()) {
                    case UP -> done(() -> keyboard.along(-1));
                    case DOWN -> done(() -> keyboard.along(1));
                    case LEFT -> done(keyboard::left);
                    case RIGHT -> done(keyboard::right);
                    case PAGE_UP -> done(() -> keyboard.page(-1));
                    case PAGE_DOWN -> done(() -> keyboard.page(1));
                    case HOME -> done(() -> keyboard.along(Integer.MIN_VALUE));
                    case END -> done(() -> keyboard.along(Integer.MAX_VALUE));
                    case SPACE -> done(() -> space(e.isShiftDown()));
                    case ENTER -> done(() -> board.focused().ifPresent(keyboard::enter));
                    case F8 -> done(() -> keyboard.nextProblem(e.isShiftDown() ? -1 : 1));
                    case A -> e.isShortcutDown() && done(() -> all(e.isShiftDown()));
                    case ESCAPE -> back();
                    default -> false;
                };
        if (used) {
            e.consume();
        }
    }

    private static boolean done(Runnable action) {
        action.run();
        return true;
    }

    private void space(boolean shift) {
        board.focused()
                .ifPresent(e -> {
                    if (shift) {
                        board.selection().plugin();
                    } else {
                        board.selection().toggle(e);
                    }
                });
    }

    private void all(boolean none) {
        if (none) {
            board.model().selection().clear();
        } else {
            board.model().selectShown();
        }
    }

    private boolean back() {
        if (board.model().filterProperty().get().isEmpty()) {
            return false;
        }
        board.model().filterProperty().set("");
        return true;
    }

    private void typed(KeyEvent e) {
        String text = e.getCharacter();
        boolean command = e.isShortcutDown() || e.isAltDown() || e.isMetaDown();
        if (!command && text.length() == 1 && Character.isLetterOrDigit(text.charAt(0))) {
            search.accept(text);
            e.consume();
        }
    }
}
