package dev.reseat.ui.board;

import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.state.DetailsHistory;
import java.util.Optional;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;

/// Mouse actions on the board.
final class BoardMouse {
    private static final int ZOOM_STEP = 10;

    private final BoardSurface surface;
    private final BoardState board;
    private final BoardKeyboard keyboard;
    private boolean onStrip;

    /// The element of the first click, which can narrow the board by opening the panel.
    private Optional<Element> first = Optional.empty();

    BoardMouse(BoardSurface surface, BoardKeyboard keyboard) {
        this.surface = surface;
        this.board = surface.state();
        this.keyboard = keyboard;
        surface.setOnMouseMoved(e -> surface.point(e.getX(), e.getY()));
        surface.setOnMouseExited(_ -> surface.point(-1, -1));
        surface.setOnMousePressed(this::pressed);
        surface.setOnMouseDragged(this::dragged);
        surface.setOnMouseClicked(this::clicked);
        surface.setOnScroll(this::scrolled);
    }

    private void scrolled(ScrollEvent e) {
        if (e.isShortcutDown() || e.isControlDown()) {
            board.model().settings().zoom((int) Math.signum(e.getDeltaY()) * ZOOM_STEP);
        } else {
            board.scroll(-e.getDeltaY() / surface.unit());
            surface.point(e.getX(), e.getY());
        }
        e.consume();
    }

    private void pressed(MouseEvent e) {
        surface.requestFocus();
        onStrip = surface.strip().filter(s -> s.band().has(e.getX())).isPresent();
        dragged(e);
    }

    private void dragged(MouseEvent e) {
        if (onStrip && e.isPrimaryButtonDown()) {
            surface.strip().ifPresent(s -> board.center(s.number(e.getY())));
        }
    }

    private void clicked(MouseEvent e) {
        if (onStrip || e.getButton() != MouseButton.PRIMARY || !e.isStillSincePress()) {
            return;
        }
        if (e.getClickCount() != 2 || first.filter(element -> !element.turns()).isEmpty()) {
            first = surface.at(e.getX(), e.getY());
        }
        first.ifPresent(element -> clicked(element, e));
    }

    private void clicked(Element element, MouseEvent e) {
        boolean twice = e.getClickCount() == 2;
        DetailsHistory details = board.model().details();
        boolean browses = details.isOpen() && element instanceof Element.OfMount;
        if (e.isShiftDown()) {
            board.selection().to(element);
        } else if (e.isShortcutDown() || e.isControlDown()) {
            board.selection().toggle(element);
        } else if (element.turns()) {
            keyboard.enter(element);
        } else if (element.target().isPresent() && (browses || surface.onInfo(element, e.getX()))) {
            element.target().ifPresent(details::inspect);
        } else if (twice) {
            if (element instanceof Element.OfMount) {
                // undo the selection change of the first click
                board.selection().toggle(element);
            }
            keyboard.enter(element);
        } else if (element.paths().isEmpty()) {
            element.target().ifPresent(details::offer);
        } else if (details.isOpen()) {
            // shows the plan of a plugin that was selected already
            board.model().selection().set(element.paths());
        } else if (element instanceof Element.OfPlugin) {
            board.selection().only(element);
        } else {
            board.selection().toggle(element);
        }
        board.focusInPlace(element);
    }
}
