package dev.reseat.ui.table;

import java.util.List;
import java.util.Map;

/// Ids of the words that the program itself shows in a column. Saved views store the ids, because another version may word
/// the same differently.
///
/// @param words by id: the word that is shown now, then those of earlier versions
public record FixedWords(Map<String, List<String>> words) {
    static final FixedWords NONE = new FixedWords(Map.of());

    /// Returns the id of a word, or the word itself if it is data.
    String stored(String word) {
        return words.entrySet().stream()
                .filter(w -> w.getValue().stream().anyMatch(known -> matches(word, known)))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(word);
    }

    /// Also accepts the suffix that earlier versions added: *down on 2 nodes*.
    private static boolean matches(String word, String known) {
        return word.equals(known) || word.startsWith(known + " on ");
    }

    /// Returns the word to show now for an id, or for a word that an earlier version stored.
    String shown(String stored) {
        List<String> known = words.get(stored(stored));
        if (known == null) {
            known = words.getOrDefault(stored, List.of(stored));
        }
        return known.getFirst();
    }
}
