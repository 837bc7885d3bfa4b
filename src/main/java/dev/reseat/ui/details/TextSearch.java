package dev.reseat.ui.details;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds text, ignoring case, and moves through the matches in a circle.
final class TextSearch {
    private List<MatchResult> places = List.of();
    private int at = -1;

    /// Starts a new search.
    ///
    /// @param wanted the search text; empty finds nothing
    void find(String text, String wanted) {
        int how = Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;
        places =
                wanted.isEmpty()
                        ? List.of()
                        : Pattern.compile(wanted, how).matcher(text).results().toList();
        at = -1;
    }

    /// Moves by a number of matches. The first call selects the first match.
    void go(int steps) {
        if (!places.isEmpty()) {
            at = at < 0 ? 0 : Math.floorMod(at + steps, places.size());
        }
    }

    /// The current match; empty if there is none.
    Optional<MatchResult> match() {
        return at < 0 ? Optional.empty() : Optional.of(places.get(at));
    }

    /// Number of the current match from 1; 0 if there is none.
    int number() {
        return at + 1;
    }

    int count() {
        return places.size();
    }
}
