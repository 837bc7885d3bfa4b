package dev.reseat.reload.adviser;

import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.WayBack;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.state.RefusedScope;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Puts the tried steps, their manual steps and their notes together as [NextSteps].
record StepList(Situation s, List<TriedStep> tried) {

    /// Recommends a step. What would have been done by hand becomes notes.
    NextSteps recommending(FollowUp step) {
        return withNotes(new Recommendation.Plan(step));
    }

    /// Recommends no step.
    ///
    /// @param open true if something needs attention
    NextSteps without(boolean open) {
        List<ManualStep> elsewhere =
                s.watched().isEmpty()
                        ? List.of()
                        : ManualSteps.elsewhere(s.series().downElsewhere(s.now()));
        if (!open && elsewhere.isEmpty() && new ManualSteps(s).outsideAnyStep().isEmpty()) {
            return withNotes(new Recommendation.Nothing());
        }
        Set<ManualStep> byHand = obstacles();
        tried.stream()
                .filter(t -> t.offered() && t.holds(Objection.Holds.THE_MOVE))
                .forEach(t -> byHand.addAll(t.before()));
        if (s.hasSeries()) {
            new RunCures(s).connections().ifPresent(byHand::add);
        }
        byHand.addAll(elsewhere);
        if (s.reportsUnconfirmed()) {
            byHand.add(ManualSteps.missingReports());
        }
        return new NextSteps(
                new Recommendation.Check(), offers(), List.copyOf(byHand), List.copyOf(notes()));
    }

    /// Recommends to bring the nodes back first.
    NextSteps waitingFor(Outage outage) {
        return new NextSteps(
                new Recommendation.Check(),
                offers(),
                outage.cure(),
                tried.stream().flatMap(TriedStep::notes).distinct().toList());
    }

    /// Recommends to go back before the nodes return.
    NextSteps givingUp(FollowUp back, Outage outage) {
        List<String> notes = new ArrayList<>();
        new Objection.FailedTwice().note().ifPresent(notes::add);
        notes.add(
                "Go back first, then start and unseal %s."
                        .formatted(Plurals.some(outage.stopped())));
        return new NextSteps(new Recommendation.Plan(back), offers(), List.of(), notes);
    }

    private NextSteps withNotes(Recommendation best) {
        Set<String> notes = notes();
        Set<ManualStep> byHand = obstacles();
        tried.stream()
                .flatMap(t -> t.objections().stream())
                .filter(Objection.HarmsNeighbors.class::isInstance)
                .forEach(o -> byHand.addAll(o.cure()));
        byHand.forEach(manual -> notes.add(manual.text()));
        List<Offer> offers =
                offers().stream()
                        .sorted(
                                Comparator.comparing(
                                        o -> !best.equals(new Recommendation.Plan(o.step()))))
                        .toList();
        return new NextSteps(best, offers, List.of(), List.copyOf(notes));
    }

    private List<Offer> offers() {
        return tried.stream().filter(TriedStep::offered).map(TriedStep::offer).toList();
    }

    private Set<String> notes() {
        Set<String> notes = new LinkedHashSet<>();
        tried.forEach(t -> t.notes().forEach(notes::add));
        if (!s.hasSeries()) {
            return notes;
        }
        ReloadRun run = s.run();
        if (s.scopeRefused() && !offers().isEmpty()) {
            notes.add(
                    RefusedScope.WHY
                            + " So these steps use the scope global. If the plugin fails on the standbys, they can all crash.");
        }
        if (!run.reports().suspects().isEmpty()) {
            notes.add(
                    "The report names no node, so check each standby"
                            + (run.plan().reporting().counted()
                                    ? "."
                                    : ", and any replicated cluster."));
        }
        if (s.troubled()
                && tried.stream().noneMatch(t -> t.offered() && t.step().kind() == Kind.GO_BACK)) {
            WayBack.withoutVersion(s.series()).ifPresent(notes::add);
        }
        return notes;
    }

    /// Lists the manual steps that replace steps which can't be sent. The rest of a move needs none while a repair is offered.
    private Set<ManualStep> obstacles() {
        boolean repairs = tried.stream().anyMatch(t -> t.offered() && t.step().repairs());
        Set<ManualStep> found = new LinkedHashSet<>();
        tried.stream()
                .filter(t -> !t.offered() && !(repairs && t.step().kind() == Kind.CONTINUE))
                .forEach(t -> found.addAll(t.before()));
        found.addAll(new ManualSteps(s).outsideAnyStep());
        return found;
    }
}
