package dev.reseat.history;

import dev.reseat.reload.Verdict;

/// Finds the detail of a verdict that was stored without one. Before the rules of version 7, only its sentence told.
final class OldVerdicts {
    private OldVerdicts() {}

    /// @param word the name of a [Verdict.Word], in any case
    static Verdict.Detail detail(String word, String sentence) {
        if (word.equalsIgnoreCase("refused") && sentence.startsWith("Nothing was sent")) {
            return Verdict.Detail.NOT_SENT;
        }
        return word.equalsIgnoreCase("accepted") && sentence.contains(" now run")
                ? Verdict.Detail.PARTLY_VERIFIED
                : Verdict.Detail.NONE;
    }
}
