package dev.reseat.reload.adviser;

import dev.reseat.reload.memory.FollowUp;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// Proposes steps for one kind of trouble. It knows nothing of the other rules.
///
/// @param condition true if its steps are to be recommended
record Rule(Function<Situation, List<FollowUp>> steps, Predicate<Outlook> condition) {

    static Rule always(Function<Situation, List<FollowUp>> steps) {
        return new Rule(steps, _ -> true);
    }
}
