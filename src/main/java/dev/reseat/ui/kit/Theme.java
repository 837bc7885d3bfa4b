package dev.reseat.ui.kit;

import dev.reseat.ui.text.Messages;
import java.util.List;
import javafx.application.ColorScheme;
import javafx.application.Platform;

/// Color themes of the window.
public enum Theme {
    SYSTEM("shell.theme.system", Icon.SYSTEM),
    LIGHT("shell.theme.light", Icon.LIGHT),
    DARK("shell.theme.dark", Icon.DARK);

    private final String title;
    private final Icon icon;

    Theme(String title, Icon icon) {
        this.title = title;
        this.icon = icon;
    }

    public String title() {
        return Messages.text(title);
    }

    public Icon icon() {
        return icon;
    }

    /// @param darkDesktop true if the desktop asks for dark windows in a way that the toolkit doesn't see
    boolean isDark(boolean darkDesktop) {
        return switch (this) {
            case LIGHT -> false;
            case DARK -> true;
            case SYSTEM ->
                    darkDesktop || Platform.getPreferences().getColorScheme() == ColorScheme.DARK;
        };
    }

    /// The next theme for a button. Its first click away from the system's theme changes the colors.
    public Theme next(boolean darkDesktop) {
        boolean dark = SYSTEM.isDark(darkDesktop);
        List<Theme> order = dark ? List.of(SYSTEM, LIGHT, DARK) : List.of(SYSTEM, DARK, LIGHT);
        return order.get((order.indexOf(this) + 1) % order.size());
    }
}
