package dev.reseat.ui.text;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/// A message above a screen.
///
/// @param advice what the user can do; may be empty
public record Notice(String sentence, String advice, Tone tone) {
    Notice advising(String other) {
        return new Notice(sentence, other, tone);
    }

    /// Returns a notice if a part is unreadable or incomplete.
    ///
    /// @param what the part's name as the beginning of a sentence
    public static Optional<Notice> unreadable(String what, Part<?> part) {
        if (part instanceof Part.Unreadable<?> u) {
            String sentence = Messages.text("notice.unreadable", what, u.why().brief());
            return Optional.of(new Notice(sentence, u.why().advice(), Tone.ATTENTION));
        }
        if (part instanceof Part.Partial<?> p) {
            String sentence = Messages.text("notice.partial", what, p.why().brief());
            return Optional.of(new Notice(sentence, p.why().advice(), Tone.ATTENTION));
        }
        return Optional.empty();
    }

    /// Returns the placeholder for a list without any mounts.
    public static String noMounts(ClusterSnapshot snapshot) {
        List<Part<?>> tables = List.of(snapshot.secrets(), snapshot.auths());
        if (tables.stream().anyMatch(p -> p instanceof Part.Awaited<?>)) {
            return Messages.text("mounts.loading");
        }
        return Messages.text(
                tables.stream().anyMatch(p -> p instanceof Part.Known<?>)
                        ? "mounts.none"
                        : "mounts.unreadable");
    }
}
