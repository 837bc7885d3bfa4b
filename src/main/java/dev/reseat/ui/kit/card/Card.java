package dev.reseat.ui.kit.card;

import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A message, an explanation or a part of a panel: its title, lines, facts and what the user can do. Pure. [CardView] draws it.
///
/// @param id of the drawn node; cards with the same id are updated in place
/// @param title may be empty
/// @param facts shown below the lines, with a button that copies each value
public record Card(
        String id,
        Look look,
        Tone tone,
        String title,
        List<TextLine> lines,
        List<Fact> facts,
        List<Action> actions) {
    /// The frame and the size of the title.
    public enum Look {
        /// The answer that a panel begins with: a large title in the color of the tone, without a frame.
        HEADLINE("headline", "headline-title"),
        /// A frame in the color of the tone.
        FRAMED("card", "strong"),
        /// A part of a panel with a small title, and its links beside it.
        SECTION("card-section", "section"),
        /// One line across a screen, with the buttons at its right.
        BANNER("banner", "banner-text");

        final String frame;
        final String heading;

        Look(String frame, String heading) {
            this.frame = frame;
            this.heading = heading;
        }
    }

    public Card {
        lines = List.copyOf(lines);
        facts = List.copyOf(facts);
        actions = List.copyOf(actions);
    }

    private Card(String id, Look look, Tone tone, String title) {
        this(id, look, tone, title, List.of(), List.of(), List.of());
    }

    public static Card headline(String id, Tone tone, String title) {
        return new Card(id, Look.HEADLINE, tone, title);
    }

    public static Card framed(String id, Tone tone, String title) {
        return new Card(id, Look.FRAMED, tone, title);
    }

    public static Card section(String id, String title) {
        return new Card(id, Look.SECTION, Tone.NEUTRAL, title);
    }

    public static Card banner(String id, Tone tone, String title) {
        return new Card(id, Look.BANNER, tone, title);
    }

    /// Returns the card with more lines. Empty ones are left out.
    public Card with(TextLine... more) {
        List<TextLine> all =
                Stream.concat(lines.stream(), Stream.of(more)).filter(l -> !l.empty()).toList();
        return new Card(id, look, tone, title, all, facts, actions);
    }

    public Card titled(String newTitle) {
        return new Card(id, look, tone, newTitle, lines, facts, actions);
    }

    public Card with(List<Fact> newFacts) {
        return new Card(id, look, tone, title, lines, newFacts, actions);
    }

    public Card with(Action... more) {
        List<Action> all = Stream.concat(actions.stream(), Stream.of(more)).toList();
        return new Card(id, look, tone, title, lines, facts, all);
    }

    /// Drops each button whose shell commands an earlier one copies.
    ///
    /// @param above the cards that precede these on their page
    public static List<Card> withCommandsOnce(List<Card> above, List<Card> cards) {
        Set<String> offered = new HashSet<>();
        Predicate<Action> isNew = a -> !a.copiesCommands() || offered.add(a.about());
        return Stream.concat(above.stream(), cards.stream())
                .map(card -> card.keeping(isNew))
                .toList()
                .subList(above.size(), above.size() + cards.size());
    }

    private Card keeping(Predicate<Action> kept) {
        List<TextLine> some =
                lines.stream()
                        .map(l ->
                                new TextLine(
                                        l.mark(),
                                        l.text(),
                                        l.beside(),
                                        l.actions().stream().filter(kept).toList()))
                        .toList();
        return new Card(id, look, tone, title, some, facts, actions);
    }

    Card shortened(NodeNames names) {
        return new Card(
                id,
                look,
                tone,
                names.shorten(title),
                lines.stream().map(l -> l.shortened(names)).toList(),
                facts.stream().map(f -> f.shortened(names)).toList(),
                actions.stream().map(a -> a.shortened(names)).toList());
    }

    /// Returns true if it says nothing: it has neither a headline nor anything below its title.
    public boolean empty() {
        return (look != Look.HEADLINE || title.isEmpty())
                && lines.isEmpty()
                && facts.isEmpty()
                && actions.isEmpty();
    }

    /// Returns what the card says, one line each, for the clipboard.
    public String text() {
        return said().collect(Collectors.joining("\n"));
    }

    /// Returns what a screen reader says of the card.
    public String accessibleText() {
        return said().map(s -> s.matches(".*[.?!:]") ? s : s + ".")
                .collect(Collectors.joining(" "));
    }

    private Stream<String> said() {
        return Stream.of(
                        Stream.of(title),
                        IntStream.range(0, lines.size()).mapToObj(i -> lines.get(i).text(step(i))),
                        facts.stream().map(Fact::text))
                .flatMap(part -> part)
                .filter(s -> !s.isEmpty());
    }

    /// Returns the number of steps up to a line, which is the number of that step.
    int step(int line) {
        return (int)
                lines.stream().limit(line + 1L).filter(l -> l.mark() == TextLine.Mark.STEP).count();
    }

    Stream<Action> everyAction() {
        return Stream.of(
                        actions.stream(),
                        lines.stream().flatMap(l -> l.actions().stream()),
                        facts.stream().flatMap(f -> f.links().stream()))
                .flatMap(some -> some);
    }
}
