package dev.reseat.reload.adviser;

import dev.reseat.reload.RunName;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.state.ReloadRun;
import java.util.List;
import java.util.Optional;

/// The one list of what the user can do next, for the window and the commands. Each step was planned, and no check stops it.
///
/// @param offers the recommended one first, then the most urgent
/// @param beforeCheck what the user does outside Reseat if a check is recommended, because no step helps
/// @param notes sentences that say why a step is recommended or missing
public record NextSteps(
        Recommendation best, List<Offer> offers, List<ManualStep> beforeCheck, List<String> notes) {
    public static final NextSteps NONE = only(new Recommendation.Nothing());

    /// Offers nothing but a check, because that can change what is left to do.
    public static final NextSteps CHECK_FIRST = only(new Recommendation.Check());

    /// A step that can be sent.
    ///
    /// @param before what the user does outside Reseat first, in this order
    /// @param blocked true if a reading shows that these aren't done yet, because a node is stopped or lacks the program
    /// @param overrides those that its plan may still need after them
    public record Offer(
            FollowUp step,
            List<ManualStep> before,
            boolean blocked,
            List<NeededOverride> overrides) {
        public Offer {
            before = List.copyOf(before);
            overrides = List.copyOf(overrides);
        }

        public Kind kind() {
            return step.kind();
        }
    }

    public NextSteps {
        offers = List.copyOf(offers);
        beforeCheck = List.copyOf(beforeCheck);
        notes = List.copyOf(notes);
    }

    private static NextSteps only(Recommendation best) {
        return new NextSteps(best, List.of(), List.of(), List.of());
    }

    /// Offers no step, and says why.
    public static NextSteps saying(String note) {
        return new NextSteps(new Recommendation.Nothing(), List.of(), List.of(), List.of(note));
    }

    /// Recommends a check after some manual steps, and offers nothing else.
    static NextSteps byHand(List<ManualStep> steps) {
        return new NextSteps(new Recommendation.Check(), List.of(), steps, List.of());
    }

    /// Offers no change, and points to the later run.
    static NextSteps overtakenBy(ReloadRun later) {
        String note =
                "A later run has overtaken this one: %s (%s)."
                        .formatted(
                                RunName.of(later.plan()),
                                later.verdict().map(Verdict::shown).orElse("still running"));
        return new NextSteps(
                new Recommendation.Later(later.plan().id()), List.of(), List.of(), List.of(note));
    }

    /// Returns the recommended step. Empty if that is a check, or if nothing is left to do.
    public Optional<Offer> recommended() {
        return offers.stream().filter(this::recommends).findFirst();
    }

    /// Returns the step whose button is blue. A command asks the nodes after the manual steps, but a button opens its plan now. So
    /// the button of a blocked step turns blue only once a reading shows those done.
    public Optional<Offer> blue() {
        return recommended().filter(offer -> !offer.blocked());
    }

    /// Lists the manual steps that come before the recommended step or check.
    public List<ManualStep> first() {
        return recommended().map(Offer::before).orElse(beforeCheck);
    }

    public boolean recommends(Offer offer) {
        return best instanceof Recommendation.Plan(FollowUp step) && step.equals(offer.step());
    }

    /// Returns the best step beside the recommended one: a repair beside the way back, and otherwise the way back.
    public Optional<Offer> alternative() {
        boolean back = recommended().filter(o -> o.kind() == Kind.GO_BACK).isPresent();
        List<Offer> others = offers.stream().filter(o -> !recommends(o)).toList();
        return others.stream()
                .filter(o -> (o.kind() == Kind.GO_BACK) != back && !needsAnotherCure(o))
                .findFirst()
                .or(() -> others.stream().findFirst());
    }

    /// Returns true if the manual steps before a check leave a cause that would harm this one.
    private boolean needsAnotherCure(Offer offer) {
        return best instanceof Recommendation.Check
                && offer.before().stream()
                        .anyMatch(m ->
                                m.kind() == ManualStep.Kind.REMOVE_CAUSE
                                        && !beforeCheck.contains(m));
    }

    /// Returns the steps that are neither recommended nor the alternative.
    public List<Offer> rest() {
        Optional<Offer> second = alternative();
        return offers.stream()
                .filter(o -> !recommends(o) && !second.equals(Optional.of(o)))
                .toList();
    }

    public List<Offer> of(Kind... kinds) {
        return offers.stream().filter(o -> List.of(kinds).contains(o.kind())).toList();
    }
}
