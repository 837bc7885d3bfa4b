package dev.reseat.reload.adviser;

import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A proposed step, with what its plan has shown.
///
/// @param first the manual steps that it needs without any objection
/// @param blocked true if a node is known not to start its program
/// @param overrides those that its plan needs now
record TriedStep(
        FollowUp step,
        List<Objection> objections,
        Preparations.Needed first,
        boolean blocked,
        List<NeededOverride> overrides) {

    /// Creates a step that the user can't choose.
    static TriedStep withheld(FollowUp step, Objection why) {
        return new TriedStep(step, List.of(why), Preparations.Needed.NOTHING, false, List.of());
    }

    TriedStep with(Objection further) {
        return new TriedStep(
                step,
                Stream.concat(objections.stream(), Stream.of(further)).toList(),
                first,
                blocked,
                overrides);
    }

    TriedStep replacing(UnaryOperator<Objection> change) {
        return new TriedStep(
                step, objections.stream().map(change).toList(), first, blocked, overrides);
    }

    boolean goesBack() {
        return step.kind() == NextStep.Kind.GO_BACK;
    }

    boolean offered() {
        return objections.stream().allMatch(Objection::leavesOffer);
    }

    boolean unopposed() {
        return objections.isEmpty();
    }

    boolean endsAdvice() {
        return objections.contains(new Objection.NeighborsFailedTwice());
    }

    boolean holds(Objection.Holds what) {
        return objections.stream().anyMatch(o -> o.holds().compareTo(what) >= 0);
    }

    /// Lists all that the user does by hand before it, in order.
    List<ManualStep> before() {
        return Stream.concat(
                        first.steps().stream(), objections.stream().flatMap(o -> o.cure().stream()))
                .distinct()
                .toList();
    }

    Stream<String> notes() {
        return Stream.concat(
                first.note().stream(), objections.stream().flatMap(o -> o.note().stream()));
    }

    NextSteps.Offer offer() {
        boolean needsNode =
                first.steps().stream().anyMatch(m -> m.kind() == ManualStep.Kind.RESTART_SERVER);
        List<NeededOverride> left = new ArrayList<>(overrides);
        if (needsNode) {
            // The start of that node ends these.
            left.removeAll(
                    List.of(NeededOverride.DOWN_ON_STANDBYS, NeededOverride.CLUSTER_MAY_STOP));
        }
        return new NextSteps.Offer(step, before(), blocked || needsNode, left);
    }
}
