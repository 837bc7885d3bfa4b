package dev.reseat.ui.kit.desktop;

import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Node;

/// Asks for a web page or the manual in the user's browser. The event bubbles up to the window, which opens it.
public final class OpenLink extends Event {
    public static final EventType<OpenLink> ASKED = new EventType<>(Event.ANY, "OPEN_LINK");

    public static final EventType<OpenLink> MANUAL = new EventType<>(Event.ANY, "OPEN_MANUAL");

    private static final long serialVersionUID = 1;

    private final String link;
    private final transient Runnable unopened;

    private OpenLink(EventType<OpenLink> type, String link, Runnable unopened) {
        super(type);
        this.link = link;
        this.unopened = unopened;
    }

    /// Opens a page. Ignores anything but http and https, because other links can start programs.
    ///
    /// @param unopened runs on the FX thread if this computer has no browser
    public static void ask(Node from, String link, Runnable unopened) {
        if (link.matches("(?i)https?://.*")) {
            from.fireEvent(new OpenLink(ASKED, link, unopened));
        }
    }

    public static void askManual(Node from) {
        from.fireEvent(new OpenLink(MANUAL, "", () -> {}));
    }

    /// Says that no browser could open the link. FX thread only.
    public void fail() {
        unopened.run();
    }

    public String link() {
        return link;
    }
}
