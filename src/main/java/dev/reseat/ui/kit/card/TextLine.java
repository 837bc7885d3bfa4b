package dev.reseat.ui.kit.card;

import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A line of a [Card].
///
/// @param beside shown at the right, or below if there is no room; may be empty
/// @param actions links that follow the text, the button of a step, or one at the right of the text
public record TextLine(Mark mark, String text, String beside, List<Action> actions) {
    /// The look of a line, or the icon before it.
    public enum Mark {
        PLAIN,
        STRONG,
        MUTED,
        /// A path, a checksum or a command.
        CODE,
        /// The server's own words. Hidden behind the link `beside` until the user asks, if there is one.
        QUOTE,
        /// Something that the user does; steps are numbered.
        STEP,
        GOOD,
        WARNING,
        BAD,
        UNKNOWN
    }

    public TextLine {
        // Servers indent lists of errors with tabs, and JavaFX wraps such a line beyond its box.
        text = text.replace('\t', ' ');
        actions = List.copyOf(actions);
    }

    public TextLine(Mark mark, String text, Action... actions) {
        this(mark, text, "", List.of(actions));
    }

    public static TextLine plain(String text, Action... links) {
        return new TextLine(Mark.PLAIN, text, links);
    }

    public static TextLine muted(String text, Action... links) {
        return new TextLine(Mark.MUTED, text, links);
    }

    /// Creates a numbered line for something that the user does.
    ///
    /// @param actions links after the text, or the button that does it
    public static TextLine step(String text, Action... actions) {
        return new TextLine(Mark.STEP, text, actions);
    }

    /// Creates a line that pairs a path with what is said of it.
    public static TextLine pair(String path, String beside) {
        return new TextLine(Mark.CODE, path, beside, List.of());
    }

    /// Creates a quote that appears when the user follows a link.
    public static TextLine folded(String link, String quote) {
        return new TextLine(Mark.QUOTE, quote, link, List.of());
    }

    /// Keeps commands and the server's own words whole.
    TextLine shortened(NodeNames names) {
        boolean verbatim = mark == Mark.CODE || mark == Mark.QUOTE;
        return new TextLine(
                mark,
                verbatim ? text : names.shorten(text),
                names.shorten(beside),
                actions.stream().map(a -> a.shortened(names)).toList());
    }

    boolean empty() {
        return text.isEmpty() && actions.isEmpty();
    }

    /// Returns what the line says, with a word for its icon.
    String text(int step) {
        String word =
                switch (mark) {
                    case STEP -> step + ".";
                    case GOOD -> Messages.text("card.good");
                    case WARNING -> Messages.text("card.warning");
                    case BAD -> Messages.text("card.bad");
                    case UNKNOWN -> Messages.text("card.unknown");
                    case PLAIN, STRONG, MUTED, CODE, QUOTE -> "";
                };
        String said = mark == Mark.QUOTE || beside.isEmpty() ? text : text + ": " + beside;
        Stream<String> links = actions.stream().filter(a -> !a.copies()).map(Action::text);
        return Stream.concat(Stream.of(word, said), links)
                .filter(s -> !s.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
