package dev.reseat.ui.board;

import dev.reseat.ui.board.model.BoardState;
import java.util.function.Consumer;
import javafx.scene.input.KeyEvent;

/// Keyboard shortcuts of the board. Letters and digits start typing in the filter.
final class BoardKeys {
    private final BoardState board;
    private final BoardKeyboard walk;
    private final Consumer<String> search;

    /// @param search passes the typed text to the filter
    BoardKeys(BoardSurface surface, BoardKeyboard walk, Consumer<String> search) {
        this.board = surface.state();
        this.walk = walk;
        this.search = search;
        surface.setOnKeyPressed(this::pressed);
        surface.setOnKeyTyped(this::typed);
    }

    private void pressed(KeyEvent e) {
        boolean used =
                switch (e.getCode()) {
                    case UP -> done(() -> walk.along(-1));
                    case DOWN -> done(() -> walk.along(1));
                    case LEFT -> done(walk::left);
                    case RIGHT -> done(walk::right);
                    case PAGE_UP -> done(() -> walk.page(-1));
                    case PAGE_DOWN -> done(() -> walk.page(1));
                    case HOME -> done(() -> walk.along(Integer.MIN_VALUE));
                    case END -> done(() -> walk.along(Integer.MAX_VALUE));
                    case SPACE -> done(() -> space(e.isShiftDown()));
                    case ENTER -> done(() -> board.focused().ifPresent(walk::enter));
                    case F8 -> done(() -> walk.nextProblem(e.isShiftDown() ? -1 : 1));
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
                        board.choosing().plugin();
                    } else {
                        board.choosing().toggle(e);
                    }
                });
    }

    private void all(boolean none) {
        if (none) {
            board.model().choice().clear();
        } else {
            board.model().chooseShown();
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
