package dev.reseat.truth;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The way in which a run counts.
enum Outcome {
    RIGHT,
    WRONG,
    NOT_JUDGED;

    /// A limit excuses no disagreement.
    static Outcome of(List<String> disagreements, Set<Limit> limits) {
        if (!disagreements.isEmpty()) {
            return WRONG;
        }
        return limits.isEmpty() ? RIGHT : NOT_JUDGED;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
