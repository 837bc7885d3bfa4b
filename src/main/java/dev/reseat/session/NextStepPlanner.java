package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.UnseenCure;
import dev.reseat.reload.advice.ExposedNeighbors;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextConnectionMove;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.Repair;
import dev.reseat.reload.advice.RunSeries;
import dev.reseat.reload.advice.SharedFiles;
import dev.reseat.reload.advice.WayBack;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.session.NextSteps.Offer;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans each step that could follow a run, and keeps those that can be sent. Use it once.
final class NextStepPlanner {
    private final RunSeries series;
    private final ReloadRun run;
    private final Assessment now;
    private final Function<ReloadChoice, ReloadPlan> planner;
    private final Function<ReloadPlan, ProgramFiles> files;
    private final ConnectionResults connections;
    private final ManualSteps manualSteps;
    private final ExposedNeighbors exposed;
    private final boolean failedAgain;
    private final List<Offer> offers = new ArrayList<>();
    private final List<FollowUp> stopped = new ArrayList<>();

    /// The steps that are offered but never recommended, because mounts that work may go down with them, or because they have
    /// failed already.
    private final List<FollowUp> harmful = new ArrayList<>();

    /// The ways back to a build that may have failed. They are never recommended either, but they hold up no other step.
    private final List<FollowUp> relapses = new ArrayList<>();

    private final Set<ManualStep> warnings = new LinkedHashSet<>();

    /// The manual steps that replace steps which a check stops.
    private final Set<ManualStep> instead = new LinkedHashSet<>();

    private final Set<String> notes = new LinkedHashSet<>();

    NextStepPlanner(
            RunSeries series,
            Assessment now,
            Function<ReloadChoice, ReloadPlan> planner,
            Function<ReloadPlan, ProgramFiles> files) {
        this.files = files;
        this.series = series;
        this.run = series.last();
        this.now = now;
        this.planner = planner;
        this.connections = ConnectionResults.of(run);
        this.exposed = ExposedNeighbors.of(series, now);
        this.failedAgain = series.failedAgain();
        this.manualSteps = new ManualSteps(run, now);
    }

    /// Lists the steps that make sense after a run, whether or not they can be sent.
    static List<FollowUp> possible(RunSeries series, Assessment now) {
        return Stream.<FollowUp>concat(
                        NextStep.after(series, now).stream(),
                        NextConnectionMove.after(series.last(), now.snapshot().catalog().known())
                                .stream())
                .toList();
    }

    /// Until the nodes are back, only the way back is offered, and without a quorum nothing.
    private NextSteps during(ReloadEvent.Outage outage) {
        if (!outage.leaderless()) {
            possible(series, now).stream()
                    .filter(step -> step.kind() == Kind.GO_BACK)
                    .forEach(this::tryOut);
        }
        return new NextSteps(
                new Recommendation.Check(), offers, OutageCure.of(outage), List.copyOf(notes));
    }

    NextSteps list() {
        if (run.outage().isPresent()) {
            return during(run.outage().get());
        }
        Stream.concat(possible(series, now).stream(), NextStep.reopening(run).stream())
                .distinct()
                .forEach(this::tryOut);
        manualSteps.tainted().ifPresent(instead::add);
        if (!run.reports().suspects().isEmpty()) {
            notes.add(
                    "The report names no node, so check each standby"
                            + (run.plan().reporting().counted()
                                    ? "."
                                    : ", and any replicated cluster."));
        }
        if (AttentionNeeded.after(run)
                && offers.stream().noneMatch(o -> o.kind() == Kind.GO_BACK)) {
            WayBack.withoutVersion(series).ifPresent(notes::add);
        }
        Recommendation best =
                Recommendation.of(
                        series,
                        offers.stream()
                                .map(Offer::step)
                                .filter(s -> !harmful.contains(s) && !relapses.contains(s))
                                .toList(),
                        Stream.concat(stopped.stream(), harmful.stream()).toList());
        List<ManualStep> elsewhere = ManualSteps.elsewhere(series.downElsewhere(now));
        boolean withheld = !relapses.isEmpty() && AttentionNeeded.after(run);
        if (best instanceof Recommendation.Nothing && (withheld || !elsewhere.isEmpty())) {
            best = new Recommendation.Check();
        }
        boolean checks = best instanceof Recommendation.Check;
        tooFewReports()
                .ifPresent(f ->
                        notes.add(
                                "The failure of %s stands until a global reload gets %s without an error."
                                        .formatted(
                                                f.subject(run.plan().origin().namespace()),
                                                Plurals.of(f.reports(), "report"))));
        if (failedAgain) {
            notes.add(
                    checks
                            ? "The second attempt had no success either, so find the cause before another reload."
                            : "The second attempt had no success either.");
        }
        if (checks) {
            offers.stream()
                    .filter(o -> harmful.contains(o.step()))
                    .forEach(o -> instead.addAll(o.before()));
            if (!connections.down().isEmpty()) {
                instead.add(manualSteps.before(connections.down()));
            }
            instead.addAll(elsewhere);
            manualSteps.missedSetting().ifPresent(instead::add);
            if (run.reports().unconfirmed()) {
                instead.add(ManualSteps.missingReports());
            }
        } else {
            instead.addAll(warnings);
            instead.forEach(manual -> notes.add(manual.text()));
        }
        Recommendation first = best;
        offers.sort(Comparator.comparing(o -> !first.equals(new Recommendation.Plan(o.step()))));
        return new NextSteps(
                best, offers, checks ? List.copyOf(instead) : List.of(), List.copyOf(notes));
    }

    /// Finds a reported failure that the last run has retried with too few reports. Another retry would end alike.
    private Optional<FailedReload> tooFewReports() {
        if (run.reports().all().isEmpty() || run.reportedErrors() > 0) {
            return Optional.empty();
        }
        return series.open(now)
                .filter(f -> f.reported() && reloads(run.plan(), f.mount()))
                .findFirst();
    }

    private void tryOut(FollowUp step) {
        ReloadPlan plan = planner.apply(ChoiceBuilder.of(step, ChoiceBuilder.USUAL_PACE));
        List<Check> stops = plan.checks().stream().filter(c -> stops(c, step.kind())).toList();
        List<String> reasons = obstacles(plan, stops);
        if (step.kind() == Kind.GO_BACK) {
            List<String> overwritten = SharedFiles.overwritten(now, plan);
            if (!plan.sendable() || !reasons.isEmpty() || !overwritten.isEmpty()) {
                // After a good run, a missing way back needs no note.
                if (AttentionNeeded.after(run)) {
                    Stream.concat(overwritten.stream(), reasons.stream())
                            .findFirst()
                            .ifPresent(why -> notes.add("Going back isn’t possible now. " + why));
                }
                return;
            }
        }
        if (plan.sendable() && stops.isEmpty()) {
            List<ManualStep> first = new ArrayList<>(before(step, plan));
            plan.unseenNodeChecks()
                    .forEach(check ->
                            first.add(
                                    plan.reporting().applies()
                                            ? ManualSteps.withoutReports(plan.reporting())
                                            : reachNodes(check, plan)));
            if (step.kind() == Kind.CONTINUE && run.reports().unconfirmed()) {
                first.add(ManualSteps.withoutReports(plan.reporting()));
            }
            List<MountLocation> neighbors = exposed.restartedBy(plan);
            if (!neighbors.isEmpty() || exposed.restartsUnread(plan)) {
                harmful.add(step);
                first.add(spare(neighbors));
                warnings.add(first.getLast());
            }
            if (step.kind() == Kind.HEAL && Repair.endangersDoubted(plan, series, now)) {
                harmful.add(step);
                first.add(manualSteps.beforeReloadOfDoubted(plan));
            }
            Optional<FailedReload> spread = Repair.spreadBy(plan, now, series::caused);
            spread.ifPresent(failure -> first.add(repairFirst(failure)));
            boolean blind =
                    step.kind() == Kind.CONTINUE
                            && !now.failures().unread().isEmpty()
                            && AttentionNeeded.after(run);
            if (spread.isPresent()
                    || blind
                    || (repairs(step)
                            && (failedAgain
                                    || tooFewReports().isPresent()
                                    || manualSteps.needsNewerBuild()))) {
                harmful.add(step);
            }
            // The rest of a way back concerns only mounts that run its build already.
            if (step.kind() == Kind.GO_BACK && !series.wentBack() && !nothingWorks(plan)) {
                doubt(plan).ifPresent(why -> first.add(relapse(step, why)));
            }
            offers.add(new Offer(step, first, plan.fails()));
            return;
        }
        stopped.add(step);
        Optional<ManualStep> unread = manualSteps.unread();
        if (unread.isPresent()) {
            instead.add(unread.get());
        } else if (step instanceof NextStep stuck
                && stops.stream().anyMatch(c -> c.code() == Check.Code.NO_SUCCESSOR)) {
            instead.add(manualSteps.restart(stuck.mounts()));
        } else if (step.kind() != Kind.CONTINUE
                || offers.stream().noneMatch(o -> repairs(o.step()))) {
            reasons.forEach(
                    why -> instead.add(new ManualStep(ManualStep.Kind.REMOVE_OBSTACLE, why)));
        }
    }

    /// Returns true if all that a way back reaches has just failed, so that no build can make it worse.
    private boolean nothingWorks(ReloadPlan back) {
        if (!back.mounts().isEmpty()) {
            return series.earlier().isEmpty()
                    && run.plan().choice().earlier().isEmpty()
                    && Recommendation.failedEverywhere(run);
        }
        Set<Config> down =
                connections.down().stream()
                        .map(d -> d.result().connection())
                        .collect(Collectors.toSet());
        return back.connections().stream().allMatch(c -> down.contains(c.config()));
    }

    /// Says why the build of a way back may fail. Empty if the memory has nothing against it.
    private Optional<String> doubt(ReloadPlan back) {
        Namespace here = run.plan().origin().namespace();
        return Repair.repeatedBy(back, now.failures())
                .map(f ->
                        "Going back would start %s %s, which has failed for %s."
                                .formatted(f.plugin(), f.tried().label(), f.subject(here)))
                .or(() -> Optional.of(now.failures().unread()).filter(why -> !why.isEmpty()));
    }

    /// Keeps a way back from being recommended.
    private ManualStep relapse(FollowUp back, String why) {
        relapses.add(back);
        if (AttentionNeeded.after(run)) {
            notes.add(why);
        }
        return new ManualStep(
                ManualStep.Kind.REMOVE_CAUSE, "Make sure that the earlier version works.");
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

    private static ManualStep reachNodes(Check unseen, ReloadPlan plan) {
        Optional<String> cure = UnseenCure.of(plan);
        if (cure.isPresent()) {
            return new ManualStep(
                    ManualStep.Kind.REACH_NODES,
                    cure.get() + " Or accept that results stay unseen.");
        }
        String nodes = unseen.nodes().isEmpty() ? "all nodes" : Plurals.some(unseen.nodes());
        return new ManualStep(
                ManualStep.Kind.REACH_NODES,
                "Make %s reachable for Reseat, or accept that the result there stays unseen."
                        .formatted(nodes));
    }

    /// @param neighbors empty if none of them was read
    private ManualStep spare(List<MountLocation> neighbors) {
        Namespace here = run.plan().origin().namespace();
        String first =
                onlyUnanswered()
                        ? "Look in the server log whether the reload has failed,"
                        : "Remove the cause";
        String named =
                neighbors.isEmpty()
                        ? "mounts of the same version that Reseat hasn’t read"
                        : Plurals.some(neighbors.stream().map(m -> m.seenFrom(here)).toList());
        return new ManualStep(
                ManualStep.Kind.REMOVE_CAUSE,
                "%s before you reload or go back. Both may restart %s, which could then fail too."
                        .formatted(first, named));
    }

    /// A repair is meant for nodes that can't start the program yet, so a manual
    /// step comes before it. Any other step would harm mounts there.
    private static boolean stops(Check check, Kind step) {
        return check.level() == Check.Level.STOP
                || check.denied()
                || check.code() == Check.Code.SUCCESSOR_CANNOT_START
                || (check.fails() && step != Kind.HEAL && step != Kind.RETRY);
    }

    private static boolean repairs(FollowUp step) {
        return step.kind() == Kind.HEAL || step.kind() == Kind.RETRY;
    }

    private ManualStep repairFirst(FailedReload failure) {
        return new ManualStep(
                ManualStep.Kind.REMOVE_CAUSE,
                "Start %s %s on no other mount until a reload of %s has succeeded."
                        .formatted(
                                failure.plugin(),
                                failure.tried().label(),
                                failure.subject(run.plan().origin().namespace())));
    }

    private List<ManualStep> before(FollowUp step, ReloadPlan plan) {
        Optional<ManualStep> restart = manualSteps.missedSetting();
        return switch (step.kind()) {
            case CONTINUE -> restart.stream().toList();
            case GO_BACK ->
                    plan.checks().stream()
                            .filter(c -> c.code() == Check.Code.WAY_BACK_UNCHECKED && c.risk())
                            .map(c -> new ManualStep(ManualStep.Kind.CHECK_FILES, c.text()))
                            .toList();
            case STEP_DOWN ->
                    plan.checks().stream()
                            .filter(c -> c.code() == Check.Code.SUCCESSOR_NEEDS_FILES)
                            .map(NextStepPlanner::checkFiles)
                            .toList();
            case HEAL, RETRY -> restart.map(List::of).orElseGet(() -> beforeRepair(step, plan));
        };
    }

    private static ManualStep checkFiles(Check check) {
        return new ManualStep(ManualStep.Kind.CHECK_FILES, check.text(), check.command());
    }

    private List<ManualStep> beforeRepair(FollowUp step, ReloadPlan plan) {
        List<FailedReload> halfStarted =
                series.open(now).filter(f -> f.halfStarted() && reloads(plan, f.mount())).toList();
        if (!halfStarted.isEmpty() && Damage.of(run).none()) {
            return List.of(manualSteps.beforeRestartOf(halfStarted));
        }
        if (step instanceof NextStep reload
                && NextStep.reopening(run).filter(reload::equals).isEmpty()) {
            // A successful repair shows that the cause is gone, unless a mount is down elsewhere.
            boolean mended =
                    !AttentionNeeded.after(run)
                            && Damage.of(run).none()
                            && noneDown(reload.mounts());
            if (mended || onlyUnanswered()) {
                return List.of();
            }
            ProgramFiles found = files.apply(plan);
            if (manualSteps.copied(found)) {
                notes.add(manualSteps.copiedTo(reload));
                return List.of();
            }
            return List.of(manualSteps.before(reload, found));
        }
        return connections.down().isEmpty()
                ? List.of()
                : List.of(manualSteps.before(connections.down()));
    }

    /// A lost answer has no cause that the user could remove.
    private boolean onlyUnanswered() {
        List<FailedReload> open = series.open(now).toList();
        return !open.isEmpty() && open.stream().allMatch(FailedReload::unanswered);
    }

    private static boolean reloads(ReloadPlan plan, MountLocation mount) {
        return plan.mounts().stream().map(plan::locate).anyMatch(mount::equals);
    }

    private boolean noneDown(List<MountPath> mounts) {
        return mounts.stream()
                .flatMap(m -> now.mount(m).stream())
                .noneMatch(Assessment.Assessed::down);
    }
}
