package dev.reseat.reload.adviser;

import dev.reseat.reload.Check;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.advice.ExposedNeighbors;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.Repair;
import dev.reseat.reload.advice.SharedFiles;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what speaks against the steps of one situation.
final class Objections {

    private final Situation s;
    private final ManualSteps manualSteps;
    private final ExposedNeighbors exposed;
    private final List<Objection> againstRepairs = new ArrayList<>();

    Objections(Situation s, ManualSteps manualSteps) {
        this.s = s;
        this.manualSteps = manualSteps;
        this.exposed = ExposedNeighbors.of(s.series(), s.now());
        tooFewReports()
                .ifPresent(f -> againstRepairs.add(new Objection.TooFewReports(f, s.here())));
        if (s.series().failedAgain()) {
            againstRepairs.add(new Objection.FailedTwice());
        }
        if (manualSteps.needsNewerBuild()) {
            againstRepairs.add(new Objection.NeedsNewerBuild());
        }
    }

    List<Objection> againstRepairs() {
        return againstRepairs;
    }

    /// Lists the objections to a step. If its plan can't be sent, that is the only one.
    List<Objection> to(FollowUp step, ReloadPlan plan) {
        Optional<Objection> stop = stop(step, plan);
        if (stop.isPresent()) {
            return List.of(stop.get());
        }
        List<Objection> found = new ArrayList<>();
        harmsNeighbors(plan).ifPresent(found::add);
        if (step.kind() == Kind.HEAL && Repair.endangersDoubted(plan, s.series(), s.now())) {
            found.add(
                    new Objection.EndangersDoubted(
                            plan.mounts().stream().map(m -> m.path().value()).toList()));
        }
        Repair.spreadBy(plan, s.now(), s.series()::caused)
                .ifPresent(f -> found.add(new Objection.SpreadsFailure(f, s.here())));
        if (step.kind() == Kind.CONTINUE
                && !s.now().failures().unread().isEmpty()
                && s.troubled()) {
            found.add(new Objection.HistoryUnread());
        }
        if (step.repairs()) {
            found.addAll(againstRepairs);
        }
        if (step.kind() == Kind.GO_BACK) {
            relapse(plan).ifPresent(found::add);
        }
        return found;
    }

    private Optional<Objection> stop(FollowUp step, ReloadPlan plan) {
        List<Check> stops = plan.checks().stream().filter(c -> stops(c, step)).toList();
        List<String> reasons = obstacles(plan, stops);
        if (step.kind() == Kind.GO_BACK) {
            List<String> all =
                    Stream.concat(SharedFiles.overwritten(s.now(), plan).stream(), reasons.stream())
                            .toList();
            if (!plan.sendable() || !all.isEmpty()) {
                return Optional.of(
                        new Objection.NoWayBack(
                                s.troubled() ? all.stream().findFirst() : Optional.empty()));
            }
        }
        if (plan.sendable() && stops.isEmpty()) {
            return Optional.empty();
        }
        // Until another node is active, a reload brings mounts back only until they can't save
        // either.
        Objection.Holds holds =
                step.kind() == Kind.STEP_DOWN
                        ? Objection.Holds.EVERYTHING
                        : Objection.Holds.THE_MOVE;
        return Optional.of(new Objection.PlanStops(holds, cure(step, stops, reasons)));
    }

    private List<ManualStep> cure(FollowUp step, List<Check> stops, List<String> reasons) {
        Optional<ManualStep> unread = manualSteps.unread();
        if (unread.isPresent()) {
            return List.of(unread.get());
        }
        if (step instanceof NextStep stuck
                && stops.stream().anyMatch(c -> c.code() == Check.Code.NO_SUCCESSOR)) {
            return List.of(manualSteps.restart(stuck.mounts()));
        }
        return reasons.stream()
                .map(why -> new ManualStep(ManualStep.Kind.REMOVE_OBSTACLE, why))
                .toList();
    }

    /// A repair is meant for nodes that can't start the program yet, so a manual step comes before it. Any other step would harm
    /// mounts there.
    private static boolean stops(Check check, FollowUp step) {
        return check.level() == Check.Level.STOP
                || check.denied()
                || check.code() == Check.Code.SUCCESSOR_CANNOT_START
                || (check.fails() && !step.repairs());
    }

    /// Says why a plan can't be sent. For a plan without mounts, the first one that was left out gives the reason.
    private static List<String> obstacles(ReloadPlan plan, List<Check> stops) {
        List<String> reasons = new ArrayList<>();
        if (plan.mounts().isEmpty() && !plan.leftOut().isEmpty()) {
            LeftOut first = plan.leftOut().getFirst();
            reasons.add(first.path() + ": " + first.why());
        }
        for (Check stop : stops) {
            if (stop.code() != Check.Code.NO_MOUNTS) {
                reasons.add(stop.text());
            }
        }
        return reasons;
    }

    private Optional<Objection> harmsNeighbors(ReloadPlan plan) {
        List<String> neighbors =
                exposed.restartedBy(plan).stream().map(m -> m.seenFrom(s.here())).toList();
        if (neighbors.isEmpty() && !exposed.restartsUnread(plan)) {
            return Optional.empty();
        }
        return Optional.of(new Objection.HarmsNeighbors(neighbors, s.onlyUnanswered()));
    }

    private Optional<FailedReload> tooFewReports() {
        ReloadRun run = s.run();
        if (run.reports().all().isEmpty() || run.reportedErrors() > 0) {
            return Optional.empty();
        }
        return s.open().stream()
                .filter(f -> f.reported() && Situation.reloads(run.plan(), f.mount()))
                .findFirst();
    }

    /// The rest of a way back concerns only mounts that run its build already.
    private Optional<Objection> relapse(ReloadPlan back) {
        if (s.series().wentBack() || nothingWorks(back)) {
            return Optional.empty();
        }
        FailedReloads known = s.now().failures();
        String why =
                Repair.repeatedBy(back, known)
                        .map(f ->
                                "Going back would start %s %s, which has failed for %s."
                                        .formatted(
                                                f.plugin(), f.tried().label(), f.subject(s.here())))
                        .orElse(known.unread());
        if (why.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Objection.Relapse(s.troubled() ? Optional.of(why) : Optional.empty()));
    }

    /// Returns true if all that a way back reaches has just failed, so that no build can make it worse.
    private boolean nothingWorks(ReloadPlan back) {
        if (!back.mounts().isEmpty()) {
            return s.series().earlier().isEmpty()
                    && s.run().plan().choice().earlier().isEmpty()
                    && s.failedEverywhere();
        }
        Set<Config> down =
                s.connections().down().stream()
                        .map(d -> d.result().connection())
                        .collect(Collectors.toSet());
        return back.connections().stream().allMatch(c -> down.contains(c.config()));
    }
}
