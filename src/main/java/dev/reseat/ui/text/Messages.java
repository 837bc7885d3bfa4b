package dev.reseat.ui.text;

import java.text.MessageFormat;
import java.util.Locale;
import java.util.ResourceBundle;

/// Texts of the window, all in one bundle. Keys have the form `screen.item.part`. Use them as literals in code, so that a test
/// can find missing and unused ones.
public final class Messages {
    private static final ResourceBundle BUNDLE =
            ResourceBundle.getBundle("dev.reseat.ui.text.messages", Locale.ROOT);

    /// True on macOS, whose keys have other names and meanings.
    public static final boolean MAC =
            System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("mac");

    private Messages() {}

    /// Returns the text of a key.
    public static String text(String key) {
        return keys(BUNDLE.getString(key), MAC);
    }

    /// Returns the text of a key with values filled in, as [MessageFormat] does.
    public static String text(String key, Object... values) {
        return new MessageFormat(text(key), Locale.ENGLISH).format(values);
    }

    /// Converts shortcuts to the system's notation: `Ctrl+K` becomes `⌘K` on macOS.
    public static String keys(String text) {
        return keys(text, MAC);
    }

    static String keys(String text, boolean mac) {
        return mac ? text.replace("Ctrl+", "⌘") : text;
    }
}
