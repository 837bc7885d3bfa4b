package dev.reseat.reload.adviser;

import dev.reseat.reload.Check;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.advice.ExposedNeighbors;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.Repair;
import dev.reseat.reload.advice.SharedFiles;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.RefusedScope;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.NextStart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what speaks against the steps of one situation.
final class Objections {

    private final Situation s;
    private final StepPlanner planner;
    private final ManualSteps manualSteps;
    private final ExposedNeighbors exposed;
    private final FailedAttempts attempts;

    Objections(Situation s, FailedAttempts attempts, StepPlanner planner) {
        this.s = s;
        this.planner = planner;
        this.attempts = attempts;
        this.manualSteps = new ManualSteps(s);
        this.exposed =
                s.hasSeries()
                        ? ExposedNeighbors.of(s.series(), s.now())
                        : new ExposedNeighbors(Set.of(), Set.of());
    }

    /// Lists the objections to a step. If its plan can't be sent, that is the only one.
    List<Objection> to(FollowUp step, ReloadPlan plan) {
        Optional<Objection> stop = stop(step, plan);
        if (stop.isPresent()) {
            return List.of(stop.get());
        }
        List<Objection> found =
                Stream.of(
                                harmsNeighbors(plan),
                                endangersDoubted(step, plan),
                                spreads(plan).or(() -> downElsewhere(step)),
                                historyUnread(step),
                                leftSet(step),
                                tooFewReports(step),
                                failedTwice(step, plan),
                                needsNewerBuild(step),
                                staysActive(step),
                                refusedTwice(step),
                                overwritesSetting(plan),
                                relapse(step, plan))
                        .flatMap(Optional::stream)
                        .toList();
        // A restart starts the build too, so it waits for all other objections.
        return found.isEmpty() ? missedVersion(plan).stream().toList() : found;
    }

    private Optional<Objection> stop(FollowUp step, ReloadPlan plan) {
        List<Check> stops = plan.checks().stream().filter(c -> stops(c, step)).toList();
        List<String> reasons = obstacles(plan, stops);
        if (step.kind() == Kind.GO_BACK) {
            List<String> all = new ArrayList<>(SharedFiles.overwritten(s.now(), plan));
            all.addAll(reasons);
            DownBefore.of(s, plan)
                    .filter(DownBefore::everywhere)
                    .ifPresent(down -> all.add(down.sentence()));
            if (!plan.sendable() || !all.isEmpty()) {
                String lead =
                        s.hasSeries()
                                ? "Going back isn’t possible now. "
                                : "Another version isn’t possible now. ";
                return Optional.of(
                        new Objection.NoWayBack(
                                s.troubled()
                                        ? all.stream().findFirst().map(lead::concat)
                                        : Optional.empty()));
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
    private boolean stops(Check check, FollowUp step) {
        return check.level() == Check.Level.STOP
                || (check.denied() && s.watched().isPresent())
                || check.code() == Check.Code.SUCCESSOR_CANNOT_START
                || check.code() == Check.Code.NEIGHBOR_CANNOT_START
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

    private Optional<Objection> endangersDoubted(FollowUp step, ReloadPlan plan) {
        if (step.kind() != Kind.HEAL || !Repair.endangersDoubted(plan, s.open(), s.now())) {
            return Optional.empty();
        }
        return Optional.of(
                new Objection.EndangersDoubted(
                        plan.mounts().stream().map(m -> m.path().value()).toList()));
    }

    private Optional<Objection> spreads(ReloadPlan plan) {
        return Repair.spreadBy(plan, s.now(), s::counts)
                .<Objection>map(f -> new Objection.SpreadsToMounts(f, s.here()))
                .or(() ->
                        Repair.spreadToNodesBy(plan, s.now(), s.open())
                                .map(f -> new Objection.SpreadsToNodes(f, s.here())));
    }

    /// The memory lacks a failure that somebody else has caused.
    private Optional<Objection> downElsewhere(FollowUp step) {
        if (step.kind() != Kind.DUE) {
            return Optional.empty();
        }
        Set<Plugin> started = new HashSet<>();
        for (MountPath path : Situation.mountsOf(List.of(step))) {
            if (s.now().mount(path).map(Assessed::next).orElse(null)
                            instanceof NextStart.Row(Plugin row, _)
                    && !row.builtin()) {
                started.add(row);
            }
        }
        for (Assessed other : s.now().mounts()) {
            if (other.down()
                    && !other.tainted()
                    && other.next() instanceof NextStart.Row(Plugin row, _)
                    && started.contains(row)) {
                return Optional.of(
                        new Objection.DownElsewhere(row.fullName(), other.mount().path()));
            }
        }
        return Optional.empty();
    }

    private Optional<Objection> historyUnread(FollowUp step) {
        String why = s.now().failures().unread();
        if (step.kind() != Kind.CONTINUE || why.isEmpty() || !s.troubled()) {
            return Optional.empty();
        }
        return Optional.of(new Objection.HistoryUnread(why));
    }

    private Optional<Objection> leftSet(FollowUp step) {
        if (step.kind() != Kind.DUE || s.hasSeries()) {
            return Optional.empty();
        }
        Set<MountPath> mounts = Situation.mountsOf(List.of(step));
        List<Assessed> due =
                s.mounts().stream().filter(a -> mounts.contains(a.mount().path())).toList();
        return s.past().leftSet(due).stream().findFirst().map(Objection.LeftSet::new);
    }

    private Optional<Objection> tooFewReports(FollowUp step) {
        if (!step.repairs()
                || !s.hasSeries()
                || s.run().reports().all().isEmpty()
                || s.run().reportedErrors() > 0) {
            return Optional.empty();
        }
        return s.open().stream()
                .filter(f -> f.reported() && Situation.reloads(s.run().plan(), f.mount()))
                .findFirst()
                .map(f -> new Objection.TooFewReports(f, s.here()));
    }

    private Optional<Objection> failedTwice(FollowUp step, ReloadPlan plan) {
        if (!s.hasSeries()) {
            return Optional.empty();
        }
        // A move of connections has no series, so its plan remembers the first attempt.
        boolean connection =
                step.repairs()
                        && ConnectionResults.unanswered(s.run()).stream()
                                .anyMatch(PlannedConnection::failed);
        boolean mount =
                attempts.repeatedBy(plan).isPresent()
                        && !new RunCures(s).copied(planner.files(s.run(), plan));
        return connection || mount ? Optional.of(new Objection.FailedTwice()) : Optional.empty();
    }

    private Optional<Objection> needsNewerBuild(FollowUp step) {
        return step.repairs() && s.hasSeries() && new RunCures(s).needsNewerBuild()
                ? Optional.of(new Objection.NeedsNewerBuild())
                : Optional.empty();
    }

    private static Optional<Objection> overwritesSetting(ReloadPlan plan) {
        return plan.checks().stream()
                .filter(c ->
                        c.code() == Check.Code.OVERWRITES_SETTING
                                && plan.choice().changesVersions())
                .findFirst()
                .map(c -> new Objection.OverwritesSetting(c.text()));
    }

    /// A way back still sets the earlier version.
    private Optional<Objection> refusedTwice(FollowUp step) {
        long refused = s.runs().reversed().stream().takeWhile(RefusedScope::isRefused).count();
        return refused > 1 && step.kind() != Kind.GO_BACK
                ? Optional.of(new Objection.RefusedTwice())
                : Optional.empty();
    }

    private Optional<Objection> staysActive(FollowUp step) {
        if (!(step instanceof NextStep next) || step.kind() != Kind.STEP_DOWN) {
            return Optional.empty();
        }
        String node = next.nodes().getFirst().name();
        return Stream.concat(s.watched().stream(), s.past().recent().stream())
                .filter(run -> run.plan().stepsDown())
                .findFirst()
                .filter(run ->
                        run.takenOver().filter(t -> t.node().equals(node)).isPresent()
                                && run.nodes().getFirst().name().equals(node))
                .map(_ -> new Objection.StaysActive(node));
    }

    /// The rest of a way back concerns only mounts that run its build already.
    private Optional<Objection> relapse(FollowUp step, ReloadPlan back) {
        if (step.kind() != Kind.GO_BACK || !s.hasSeries() || s.wentBack()) {
            return Optional.empty();
        }
        return DownBefore.of(s, back)
                .map(DownBefore::sentence)
                .or(() -> nothingWorks(back) ? Optional.empty() : failedEarlier(back))
                .map(why ->
                        new Objection.Relapse(s.troubled() ? Optional.of(why) : Optional.empty()));
    }

    private Optional<String> failedEarlier(ReloadPlan back) {
        FailedReloads known = s.now().failures();
        return Repair.repeatedBy(back, known)
                .map(f ->
                        "Going back would start %s %s, which has failed for %s."
                                .formatted(f.plugin(), f.tried().label(), f.subject(s.here())))
                .or(() -> Optional.of(known.unread()).filter(why -> !why.isEmpty()));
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

    /// A plan that sets another version brings that to the standbys too. Their restart waits for a failure at another node.
    private Optional<Objection> missedVersion(ReloadPlan plan) {
        String version = plan.choice().version();
        List<String> standbys =
                plan.mounts().stream()
                        .filter(m -> version == null || version.equals(m.configuredVersion()))
                        .flatMap(m -> s.now().mount(m.path()).stream())
                        .flatMap(a -> a.missedBy().stream())
                        .distinct()
                        .filter(name -> plan.nodes().stream().anyMatch(n -> n.name().equals(name)))
                        .toList();
        if (standbys.isEmpty() || !s.traits().standbyLearnsTune()) {
            return Optional.empty();
        }
        Optional<FailedReload> elsewhere =
                s.open().stream()
                        .filter(f ->
                                !standbys.contains(f.node().name())
                                        && !f.ofNeighbor()
                                        && Repair.starts(plan, f))
                        .findFirst();
        return Optional.of(
                elsewhere.isPresent()
                        ? new Objection.SpreadsToNodes(elsewhere.get(), s.here())
                        : new Objection.StandbysMissedVersion(
                                manualSteps.restartStandbys(standbys)));
    }
}
