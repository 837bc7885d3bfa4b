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
/// @param state color of a state; empty for a fact. A fact without links has a button that copies it.
/// @param links the link that says the name or the value takes its place; others stand at the right
public record Fact(
        String id,
        String name,
        String value,
        String source,
        boolean words,
        Optional<Tone> state,
        List<Action> links) {
    public Fact {
        links = List.copyOf(links);
    }

    public Fact(String id, String name, String value) {
        this(id, name, value, "");
    }

    public Fact(String id, String name, String value, String source) {
        this(id, name, value, source, false, Optional.empty(), List.of());
    }

    /// Creates the state of something, which has a colored dot.
    public static Fact state(String id, String name, Tone tone, String value, String source) {
        return new Fact(id, name, value, source, false, Optional.of(tone), List.of());
    }

    /// Creates a fact whose value is a word of the program.
    public static Fact word(String id, String name, String value) {
        return new Fact(id, name, value, "", true, Optional.empty(), List.of());
    }

    public Fact with(Action... more) {
        List<Action> all = Stream.concat(links.stream(), Stream.of(more)).toList();
        return new Fact(id, name, value, source, words, state, all);
    }

    /// Keeps the value whole, because a button copies it.
    Fact shortened(NodeNames names) {
        List<Action> shown = links.stream().map(a -> a.shortened(names)).toList();
        return new Fact(id, names.shorten(name), value, source, words, state, shown);
    }

    /// Returns name and value for the clipboard and screen readers.
    String text() {
        return value.isEmpty() ? name : name + ": " + value;
    }
}
