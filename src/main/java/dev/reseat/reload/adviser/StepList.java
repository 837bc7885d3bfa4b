package dev.reseat.reload.adviser;

import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.reload.state.RefusedScope;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.snapshot.Assessment;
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
    NextSteps recommendingNone(boolean open) {
        List<ManualStep> first = forCluster();
        if (open && !first.isEmpty()) {
            return new NextSteps(
                    new Recommendation.Check(),
                    offers(),
                    first,
                    tried.stream().flatMap(TriedStep::notes).distinct().toList());
        }
        List<ManualStep> elsewhere =
                s.watched().isEmpty()
                        ? List.of()
                        : ManualSteps.elsewhere(s.series().downElsewhere(s.now()));
        List<ManualStep> files =
                new ManualSteps(s)
                        .settleFiles(
                                s.mounts().stream().filter(Assessment.Assessed::cannotStartAgain));
        if (!open
                && elsewhere.isEmpty()
                && files.isEmpty()
                && new ManualSteps(s).outsideAnyStep().isEmpty()) {
            return withNotes(new Recommendation.Nothing());
        }
        Set<ManualStep> byHand = obstacles();
        byHand.addAll(forHeldSteps());
        if (s.hasSeries()) {
            byHand.addAll(new RunCures(s).connections());
        }
        byHand.addAll(elsewhere);
        byHand.addAll(files);
        if (s.reportsUnconfirmed()) {
            byHand.add(ManualSteps.missingReports());
        }
        if (byHand.isEmpty()) {
            // A check alone would change nothing.
            tried.stream().filter(t -> t.step().repairs()).forEach(t -> byHand.addAll(t.before()));
        }
        return new NextSteps(
                new Recommendation.Check(),
                offers(),
                byHand.stream()
                        .sorted(
                                Comparator.comparing(
                                        manual -> manual.kind() != ManualStep.Kind.PAUSE_WRITES))
                        .toList(),
                List.copyOf(notes()));
    }

    /// After a denied test read, only that read tells whether any cause is left.
    private List<ManualStep> forHeldSteps() {
        List<ManualStep> read =
                tried.stream()
                        .flatMap(t -> t.objections().stream())
                        .filter(Objection.ReadDenied.class::isInstance)
                        .flatMap(o -> o.cure().stream())
                        .toList();
        if (!read.isEmpty()) {
            return read;
        }
        return tried.stream()
                .filter(t -> t.offered() && t.holds(Objection.Holds.THE_MOVE))
                .flatMap(t -> t.before().stream())
                .toList();
    }

    /// Lists what the cluster itself needs. Without a quorum, no token can be checked and nothing can be read.
    private List<ManualStep> forCluster() {
        List<ManualStep> steps = new ArrayList<>();
        if (s.outage().filter(Outage::leaderless).isEmpty()) {
            s.unread().ifPresent(steps::add);
        }
        s.outage().ifPresent(outage -> steps.addAll(outage.cure()));
        return steps;
    }

    private NextSteps withNotes(Recommendation best) {
        Set<String> notes = notes();
        if (best instanceof Recommendation.Plan(FollowUp step)
                && step.kind() == Kind.GO_BACK
                && s.outage().isPresent()) {
            s.attempts().first().ifPresent(f -> notes.add(Objection.FailedTwice.of(f, s).why()));
            notes.add(s.outage().orElseThrow().afterGoingBack());
        }
        Set<ManualStep> byHand = obstacles();
        tried.stream()
                .flatMap(t -> t.objections().stream())
                .filter(Objection.HarmsNeighbors.class::isInstance)
                .forEach(o -> byHand.addAll(o.cure()));
        tried.stream().filter(TriedStep::endsAdvice).forEach(t -> byHand.addAll(t.before()));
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
        if (s.watched().isEmpty()) {
            UnfinishedMove.of(s).map(UnfinishedMove::sentence).ifPresent(notes::add);
        }
        tried.forEach(t -> t.notes().forEach(notes::add));
        if (!s.hasSeries()) {
            return notes;
        }
        ReloadRun run = s.run();
        // No step follows a refused registration or step-down, so none brings its cure.
        if (tried.isEmpty() && s.watched().filter(Objections::wasDenied).isPresent()) {
            notes.add(Objections.GET_RIGHT);
        }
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
            WayBack.withoutVersion(s.series(), s.now()).ifPresent(notes::add);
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
        if (tried.stream().noneMatch(t -> t.offered() && t.goesBack())) {
            found.addAll(new ManualSteps(s).unpin());
        }
        return found;
    }
}
