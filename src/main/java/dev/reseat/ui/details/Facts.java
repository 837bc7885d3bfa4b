package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.text.Messages;
import java.util.ArrayList;
import java.util.List;

/// Collects facts and leaves out empty ones.
final class Facts {
    private static final int HASH = 18;

    private final List<Fact> facts = new ArrayList<>();

    /// @param id short word, used in node ids
    /// @param key of the label in the messages
    Facts add(String id, String key, String value) {
        if (!value.isEmpty()) {
            facts.add(new Fact(id, Messages.text(key), value));
        }
        return this;
    }

    /// Adds a checksum or an ID, whose beginning is enough to tell it apart.
    Facts hash(String id, String key, String value) {
        return value.isEmpty()
                ? this
                : add(new Fact(id, Messages.text(key), value).abbreviated(HASH));
    }

    /// Adds a value that is a word, not a name or a version.
    Facts word(String id, String key, String value) {
        return value.isEmpty() ? this : add(Fact.word(id, Messages.text(key), value));
    }

    Facts add(Fact fact) {
        facts.add(fact);
        return this;
    }

    /// Returns the deprecation status, or nothing if the plugin is supported, which is normal.
    static String deprecation(String status) {
        return status.equals("supported") ? "" : status;
    }

    List<Fact> all() {
        return List.copyOf(facts);
    }
}
