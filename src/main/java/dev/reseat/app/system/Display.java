package dev.reseat.app.system;

import java.util.Locale;
import java.util.Map;

public enum Display {
    OFFERED,
    /// A Wayland session without XWayland. JavaFX draws through X11 and finds no display there.
    WAYLAND_ALONE,
    NONE;

    /// Tells the user how to solve [#WAYLAND_ALONE].
    public static final String XWAYLAND =
            "Reseat draws through X11, and this session offers Wayland alone (WAYLAND_DISPLAY is"
                    + " set, DISPLAY is not): switch XWayland on, so that DISPLAY is set, and start"
                    + " Reseat again.";

    /// Tells the user what to do about [#NONE].
    public static final String NO_DISPLAY =
            "There is no display here (DISPLAY is not set), so no window can open. Start Reseat on a"
                    + " desktop, or connect with ssh -X. Without a display, use reseat status"
                    + " and reseat reload, or reseat --tour DIR for a demo.";

    /// Finds out whether a window can open.
    ///
    /// @param os the property `os.name`
    /// @param environment a variable that is set to nothing counts as unset
    public static Display of(String os, Map<String, String> environment) {
        if (!os.toLowerCase(Locale.ROOT).contains("linux") || isSet(environment, "DISPLAY")) {
            return OFFERED;
        }
        return isSet(environment, "WAYLAND_DISPLAY") ? WAYLAND_ALONE : NONE;
    }

    private static boolean isSet(Map<String, String> environment, String variable) {
        return !environment.getOrDefault(variable, "").isBlank();
    }
}
