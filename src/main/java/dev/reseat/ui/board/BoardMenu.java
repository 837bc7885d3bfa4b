package dev.reseat.ui.board;

import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardSelection;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.ContextMenuEvent;

/// The context menu of the element under the mouse, or of the focused one if opened by keyboard.
final class BoardMenu {
    private final BoardSurface surface;
    private final BoardState board;
    private final BoardKeyboard keyboard;
    private final ContextMenu menu = new ContextMenu();

    BoardMenu(BoardSurface surface, BoardKeyboard keyboard) {
        this.surface = surface;
        this.board = surface.state();
        this.keyboard = keyboard;
        surface.setOnContextMenuRequested(this::requested);
    }

    private void requested(ContextMenuEvent e) {
        Optional<Element> at =
                e.isKeyboardTrigger() ? board.focused() : surface.at(e.getX(), e.getY());
        at.ifPresent(element -> {
            board.focus(element);
            menu.getItems().setAll(items(element));
            menu.show(surface, e.getScreenX(), e.getScreenY());
        });
        e.consume();
    }

    private List<MenuItem> items(Element element) {
        List<MenuItem> items = new ArrayList<>();
        items.add(item("enter", enter(element), () -> keyboard.enter(element)));
        items.add(item("copy", "board.menu.copy", () -> TextClipboard.copy(element.label())));
        filter(element)
                .map(text ->
                        PanelWidgets.menuItem(
                                "board-menu-filter",
                                Messages.text("board.menu.filter", text),
                                () -> board.model().filterProperty().set(text)))
                .ifPresent(items::add);
        if (!element.paths().isEmpty()) {
            BoardSelection choosing = board.selection();
            items.add(new SeparatorMenuItem());
            items.add(item("toggle", "board.menu.toggle", () -> choosing.toggle(element)));
            if (element.plugin().isPresent()) {
                items.add(item("plugin", "board.choose.plugin", choosing::plugin));
            }
        }
        items.add(item("due", "board.choose.due", () -> board.model().select(MountFilter.DUE)));
        return items;
    }

    /// Returns the message key for the Enter action.
    private static String enter(Element element) {
        return switch (element) {
            case Element.OfMore _ -> "board.menu.more";
            case Element.OfUnread _ -> "board.menu.goNamespace";
            case Element e when e.elsewhere().isPresent() -> "board.menu.go";
            case Element e -> e.turns() ? "board.menu.fold" : "board.menu.details";
        };
    }

    /// Returns the filter text for an element's mounts; empty if no text selects exactly these.
    private static Optional<String> filter(Element element) {
        Optional<String> name =
                switch (element) {
                    case Element.OfPlugin p -> Optional.of(p.label());
                    case Element.OfGroup g -> Optional.of(g.group().name());
                    case Element.OfMore r -> Optional.of(r.group().name());
                    case Element _ -> Optional.empty();
                };
        return name.filter(n -> !n.contains("…"));
    }

    private static MenuItem item(String id, String key, Runnable action) {
        return BoardTools.item("menu-" + id, key, action);
    }
}
