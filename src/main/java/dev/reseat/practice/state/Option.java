package dev.reseat.practice.state;

import java.util.stream.Stream;

/// Something to choose for a practice cluster. The command line uses the id, the window shows title and sentence.
public interface Option {
    /// Texts of an option. The id is in scripts, so it must never change.
    record Words(String id, String title, String sentence) {}

    Words words();

    default String id() {
        return words().id();
    }

    default String title() {
        return words().title();
    }

    default String sentence() {
        return words().sentence();
    }

    /// Finds an option by its id.
    ///
    /// @throws IllegalArgumentException if it doesn't exist
    static <T extends Option> T of(T[] all, String id) {
        return Stream.of(all)
                .filter(option -> option.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + id));
    }
}
