package dev.reseat.ui.kit.card;

import javafx.event.Event;
import javafx.event.EventType;

/// Tells that the user has copied shell commands. The event bubbles up to the window, which shows them.
public final class CommandsCopied extends Event {
    public static final EventType<CommandsCopied> COPIED =
            new EventType<>(Event.ANY, "COMMANDS_COPIED");

    private static final long serialVersionUID = 1;

    private final String title;
    private final String commands;

    /// @param title the words of the button
    CommandsCopied(String title, String commands) {
        super(COPIED);
        this.title = title;
        this.commands = commands;
    }

    public String title() {
        return title;
    }

    public String commands() {
        return commands;
    }
}
