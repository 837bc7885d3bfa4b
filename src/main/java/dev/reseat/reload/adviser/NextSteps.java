package dev.reseat.reload.adviser;

import dev.reseat.reload.RunName;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.state.ReloadRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    /// @param blocked true if a node is known not to start its program until then
    public record Offer(FollowUp step, List<ManualStep> before, boolean blocked) {
        public Offer {
            before = List.copyOf(before);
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

    /// Recommends a check after some manual steps, and offers nothing else.
    static NextSteps byHand(List<ManualStep> steps) {
        return new NextSteps(new Recommendation.Check(), List.of(), steps, List.of());
    }

    /// Offers no change, and points to the later run.
    public static NextSteps overtakenBy(ReloadRun later) {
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

    /// Returns a copy that recommends the way back, because a check has stopped the repair: its cause is still there. Empty if
    /// there is no way back, or if that needs the cause removed too.
    public Optional<NextSteps> givenUp() {
        List<String> cause = new ArrayList<>(List.of("The cause is still there."));
        recommended().stream()
                .flatMap(repair -> repair.before().stream())
                .filter(manual -> manual.kind() == ManualStep.Kind.REMOVE_CAUSE)
                .limit(1)
                .forEach(manual -> cause.add(manual.text()));
        return of(Kind.GO_BACK).stream()
                .filter(o ->
                        o.before().stream()
                                .noneMatch(a -> a.kind() == ManualStep.Kind.REMOVE_CAUSE))
                .findFirst()
                .map(back ->
                        new NextSteps(
                                new Recommendation.Plan(back.step()),
                                Stream.concat(Stream.of(back), of(Kind.GO_BACK).stream())
                                        .distinct()
                                        .toList(),
                                List.of(),
                                cause));
    }

    /// Returns the list for buttons. A command runs after the manual steps and asks the nodes then, but a button opens its plan now.
    /// So a blocked repair gives way to a check, and to the way back if a check has found the cause still there.
    ///
    /// @param run the one that these steps follow
    public NextSteps pressable(ReloadRun run) {
        Optional<Offer> blocked = recommended().filter(Offer::blocked);
        if (blocked.isEmpty()) {
            return this;
        }
        NextSteps check =
                new NextSteps(new Recommendation.Check(), offers, blocked.get().before(), notes);
        return run.checkedAgain().isPresent() ? givenUp().orElse(check) : check;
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
