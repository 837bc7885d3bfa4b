package dev.reseat.reload.adviser;

import dev.reseat.reload.advice.FollowUp;
import java.util.List;
import java.util.stream.Stream;

/// A proposed step, with what its plan has shown.
///
/// @param first the manual steps that it needs without any objection
/// @param blocked as in [NextSteps.Offer]
record TriedStep(
        FollowUp step, List<Objection> objections, Preparations.Needed first, boolean blocked) {

    boolean offered() {
        return objections.stream().allMatch(Objection::leavesOffer);
    }

    boolean unopposed() {
        return objections.isEmpty();
    }

    boolean holds(Objection.Holds what) {
        return objections.stream().anyMatch(o -> o.holds().compareTo(what) >= 0);
    }

    /// Lists all that the user does by hand before it, in order.
    List<ManualStep> before() {
        return Stream.concat(
                        first.steps().stream(), objections.stream().flatMap(o -> o.cure().stream()))
                .toList();
    }

    Stream<String> notes() {
        return Stream.concat(
                first.note().stream(), objections.stream().flatMap(o -> o.note().stream()));
    }

    NextSteps.Offer offer() {
        return new NextSteps.Offer(step, before(), blocked);
    }
}
