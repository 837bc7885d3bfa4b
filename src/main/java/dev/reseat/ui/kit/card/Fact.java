package dev.reseat.ui.kit.card;

import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A fact about the shown item, or the state of something that belongs to it.
///
/// @param id short word, used in node ids
/// @param name label for the user
/// @param value as the server writes it
/// @param source where it comes from, as a sentence; empty for data that every refresh reads
/// @param words true if the value is a word of the program, not a name or a version
/// @param state color of a state; empty for a fact. A fact has a button that copies it.
/// @param links the link that says the name or the value takes its place; others stand at the right
/// @param letters how many letters of the value are shown; tooltip and copy have all
public record Fact(
        String id,
        String name,
        String value,
        String source,
        boolean words,
        Optional<Tone> state,
        List<Action> links,
        int letters) {
    public Fact {
        links = List.copyOf(links);
    }

    public Fact(String id, String name, String value) {
        this(id, name, value, "");
    }

    public Fact(String id, String name, String value, String source) {
        this(id, name, value, source, false, Optional.empty(), List.of(), value.length());
    }

    /// Creates the state of something, which has a colored dot.
    public static Fact state(String id, String name, Tone tone, String value, String source) {
        return new Fact(
                id, name, value, source, false, Optional.of(tone), List.of(), value.length());
    }

    /// Creates a fact whose value is a word of the program.
    public static Fact word(String id, String name, String value) {
        return new Fact(id, name, value).inWords();
    }

    /// Marks the value as a word of the program.
    public Fact inWords() {
        return new Fact(id, name, value, source, true, state, links, letters);
    }

    public Fact with(Action... more) {
        List<Action> all = Stream.concat(links.stream(), Stream.of(more)).toList();
        return new Fact(id, name, value, source, words, state, all, letters);
    }

    /// Returns the fact with only the beginning of its value in sight, as is enough for a checksum.
    public Fact abbreviated(int most) {
        return new Fact(
                id, name, value, source, words, state, links, Math.min(most, value.length()));
    }

    String shownValue() {
        return letters < value.length() ? value.substring(0, letters) + "…" : value;
    }

    /// Keeps the value whole, because a button copies it.
    Fact shortened(NodeNames names) {
        List<Action> shown = links.stream().map(a -> a.shortened(names)).toList();
        return new Fact(id, names.shorten(name), value, source, words, state, shown, letters);
    }

    /// Returns name and value for the clipboard and screen readers.
    String text() {
        return value.isEmpty() ? name : name + ": " + value;
    }
}
