package dev.reseat.app;

import java.util.Locale;
import java.util.Map;

/// The user's settings of the program. They never contain secrets.
///
/// @param theme `SYSTEM`, `LIGHT` or `DARK`
/// @param textPercent text size, 80 to 200
/// @param width the window's, in pixels
/// @param height the window's, in pixels
record Settings(String theme, int textPercent, int width, int height) {
    static final Settings USUAL = new Settings("SYSTEM", 100, 1280, 800);

    /// The smallest window. It fits on a screen of 1920 x 1080 at 200 % with a task bar.
    static final int LEAST_WIDTH = 900;

    static final int LEAST_HEIGHT = 460;

    /// Corrects invalid values, which can come from manual edits or older versions.
    Settings {
        theme = theme.matches("SYSTEM|LIGHT|DARK") ? theme : "SYSTEM";
        textPercent = Math.clamp(textPercent, 80, 200);
        width = Math.clamp(width, LEAST_WIDTH, 10_000);
        height = Math.clamp(height, LEAST_HEIGHT, 10_000);
    }

    /// Parses the texts of a file. Uses the default for missing and invalid values.
    static Settings of(Map<String, String> texts) {
        return new Settings(
                texts.getOrDefault("theme", USUAL.theme).strip().toUpperCase(Locale.ROOT),
                number(texts, "textPercent", USUAL.textPercent),
                number(texts, "width", USUAL.width),
                number(texts, "height", USUAL.height));
    }

    private static int number(Map<String, String> texts, String name, int usual) {
        try {
            return Integer.parseInt(texts.getOrDefault(name, ""));
        } catch (NumberFormatException _) {
            return usual;
        }
    }

    Map<String, String> texts() {
        return Map.of(
                "theme", theme,
                "textPercent", Integer.toString(textPercent),
                "width", Integer.toString(width),
                "height", Integer.toString(height));
    }
}
