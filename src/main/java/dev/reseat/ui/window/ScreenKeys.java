package dev.reseat.ui.window;

import dev.reseat.ui.search.ScreenKey;
import dev.reseat.ui.search.Shortcut;
import dev.reseat.ui.text.Messages;
import java.util.List;

/// Lists the shortcuts that work only on the board or in tables and lists, for the shortcut overview.
final class ScreenKeys {
    private ScreenKeys() {}

    static List<ScreenKey> all() {
        return List.of(
                board("↑ ↓", "commands.board.along"),
                board("← →", "commands.board.across"),
                board("Space", "board.menu.toggle"),
                board(label("Shift+SPACE"), "commands.board.plugin"),
                board(label("Shortcut+A"), "commands.board.all"),
                board("Enter", "commands.board.open"),
                board(label("Shortcut+E"), "commands.board.picture"),
                board("A … Z", "commands.board.search"),
                board("Esc", "commands.board.escape"),
                table("Space", "board.menu.toggle"),
                table("Enter", "commands.table.open"),
                table(label("Shortcut+A"), "commands.board.all"),
                table(label("Shortcut+Shift+A"), "commands.table.none"),
                table(label("Shortcut+C"), "commands.table.copy"),
                table(label("Shortcut+Shift+C"), "commands.table.csv"),
                table(label("Shortcut+Alt+C"), "commands.table.json"),
                table(label("Shortcut+E"), "commands.table.export"),
                table("Esc", "commands.board.escape"),
                new ScreenKey(
                        Messages.text("commands.connection"),
                        label("Shortcut+1") + " … 9",
                        Messages.text("commands.connection.saved")));
    }

    private static ScreenKey board(String keys, String title) {
        return new ScreenKey(Messages.text("commands.board"), keys, Messages.text(title));
    }

    private static ScreenKey table(String keys, String title) {
        return new ScreenKey(Messages.text("commands.table"), keys, Messages.text(title));
    }

    private static String label(String shortcut) {
        return new Shortcut(shortcut).label();
    }
}
