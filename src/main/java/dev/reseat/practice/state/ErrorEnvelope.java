package dev.reseat.practice.state;

import java.util.List;

/// Formats errors as servers do: the number of errors, followed by one line per error.
public final class ErrorEnvelope {
    private ErrorEnvelope() {}

    public static String around(String... errors) {
        return around(List.of(errors));
    }

    static String around(List<String> errors) {
        var head = errors.size() == 1 ? "1 error occurred:" : errors.size() + " errors occurred:";
        return head + "\n\t* " + String.join("\n\t* ", errors) + "\n\n";
    }
}
