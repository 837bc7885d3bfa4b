package dev.reseat.ui.kit.card;

import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.text.CommandsText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A button or link of a [Card].
///
/// @param id of the drawn node
/// @param about the tooltip, or the text that it copies; may be empty
public record Action(String id, String text, Kind kind, String about, Runnable run) {
    /// The rank of an action.
    public enum Kind {
        /// The recommended action. A screen has at most one.
        RECOMMENDED,
        PLAIN,
        /// Possible, but likely to fail or do harm.
        RISKY,
        LINK,
        /// Copies a text. The link says so until the focus leaves it.
        COPY,
        /// Copies like [#COPY], as a small button after the words of a step.
        COPY_BUTTON,
        /// A small button that copies shell commands, which the window then shows. See [CommandsCopied].
        COMMANDS,
        /// Copies like [#COMMANDS], as a link after the words of a warning.
        COMMANDS_LINK,
        /// The cross at the end of a message.
        CLOSE
    }

    public static Action recommended(String id, String text, Runnable run) {
        return new Action(id, text, Kind.RECOMMENDED, "", run);
    }

    public static Action plain(String id, String text, Runnable run) {
        return new Action(id, text, Kind.PLAIN, "", run);
    }

    public static Action link(String id, String text, Runnable run) {
        return new Action(id, text, Kind.LINK, "", run);
    }

    public static Action copy(String id, String value) {
        return new Action(
                id, Messages.text("card.copy"), Kind.COPY, value, () -> TextClipboard.copy(value));
    }

    public static Action copyButton(String id, String text, String value) {
        return new Action(id, text, Kind.COPY_BUTTON, value, () -> TextClipboard.copy(value));
    }

    /// Creates the button that copies shell commands, and says what they do.
    ///
    /// @param builds those that the button may name
    public static Action commands(String id, String commands, Collection<PluginBuild> builds) {
        String text = new CommandsText(commands).button(builds);
        return new Action(id, text, Kind.COMMANDS, commands, () -> TextClipboard.copy(commands));
    }

    /// Creates the same as a link, which takes less room.
    public static Action commandsLink(String id, String commands, Collection<PluginBuild> builds) {
        Action button = commands(id, commands, builds);
        return new Action(id, button.text, Kind.COMMANDS_LINK, commands, button.run);
    }

    public static Action close(String id, Runnable run) {
        return new Action(id, Messages.text("notice.close"), Kind.CLOSE, "", run);
    }

    public Action named(String newText) {
        return new Action(id, newText, kind, about, run);
    }

    /// Returns the action with short names of nodes. The whole ones lead its tooltip.
    public Action shortened(NodeNames names) {
        String tooltip = (names.wholeIn(text) + "\n" + about).strip();
        return copiesCommands() || names.shorten(text).equals(text)
                ? this
                : named(names.shorten(text)).about(tooltip);
    }

    public Action about(String tooltip) {
        return new Action(id, text, kind, tooltip, run);
    }

    /// Compares what the user sees, because each update creates the same action anew.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Action a
                && List.of(id, text, kind, about).equals(List.of(a.id, a.text, a.kind, a.about));
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    boolean copies() {
        return kind == Kind.COPY || kind == Kind.COPY_BUTTON || copiesCommands();
    }

    boolean copiesCommands() {
        return kind == Kind.COMMANDS || kind == Kind.COMMANDS_LINK;
    }
}
