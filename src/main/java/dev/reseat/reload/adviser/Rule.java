package dev.reseat.reload.adviser;

import dev.reseat.reload.advice.FollowUp;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// Proposes steps for one kind of trouble.
///
/// @param steps gets the repairs of the more urgent rules, and changes nothing
/// @param condition true if its steps are to be recommended
record Rule(
        BiFunction<Situation, List<FollowUp>, List<FollowUp>> steps, Predicate<Outlook> condition) {

    static Rule of(Function<Situation, List<FollowUp>> steps) {
        return after((situation, _) -> steps.apply(situation));
    }

    /// Creates a rule that also sees the repairs of more urgent ones.
    static Rule after(BiFunction<Situation, List<FollowUp>, List<FollowUp>> steps) {
        return new Rule(steps, _ -> true);
    }

    /// Returns a copy that proposes nothing without a series of runs.
    Rule inSeries() {
        return new Rule(
                (s, urgent) -> s.hasSeries() ? steps.apply(s, urgent) : List.of(), condition);
    }

    Rule when(Predicate<Outlook> other) {
        return new Rule(steps, other);
    }
}
