package dev.reseat.reload.adviser;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.UnseenCure;
import dev.reseat.reload.memory.FailedReplacement;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.plan.DownOnStandbys;
import dev.reseat.reload.plan.FileChecks;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Chooses the manual steps that come before a step which can be sent.
record Preparations(Situation s, StepPlanner planner) {

    /// @param note says why the step is needed, or why a manual step isn't any more
    record Needed(List<ManualStep> steps, Optional<String> note) {
        static final Needed NOTHING = of(List.of());

        static Needed of(List<ManualStep> steps) {
            return new Needed(steps, Optional.empty());
        }
    }

    Needed of(FollowUp step, ReloadPlan plan) {
        List<String> unmigrated = DownOnStandbys.awaitMigration(s.now(), plan);
        Needed own = unmigrated.isEmpty() ? byKind(step, plan) : Needed.NOTHING;
        List<ManualStep> all = new ArrayList<>(own.steps());
        // Its plan stops until the nodes can start the build, so that has to be said in any case.
        if (all.isEmpty()) {
            plan.checks().stream()
                    .filter(Objections::cannotStart)
                    .forEach(c ->
                            all.add(
                                    new ManualStep(
                                            ManualStep.Kind.REMOVE_CAUSE, c.text(), c.command())));
        }
        all.addAll(comparisons(step, plan));
        plan.checks().stream()
                .filter(c ->
                        c.code() == Check.Code.DOWN_ON_STANDBYS
                                || c.code() == Check.Code.WRITES_MAY_CRASH)
                .forEach(c -> all.add(new ManualStep(ManualStep.Kind.PAUSE_WRITES, c.text())));
        if (!unmigrated.isEmpty()) {
            // The plan's own comparison has all nodes.
            new ManualSteps(s)
                    .restartDownStandbys(unmigrated).stream()
                            .filter(manual -> manual.kind() != ManualStep.Kind.CHECK_FILES)
                            .forEach(all::add);
        }
        if (step.kind() != Kind.GO_BACK) {
            s.outage().ifPresent(outage -> all.addAll(0, outage.cure()));
        }
        for (Check unseen : plan.unseenNodeChecks()) {
            all.add(
                    plan.reporting().applies()
                            ? ManualSteps.withoutReports(plan.reporting())
                            : reachNodes(unseen, plan));
        }
        // The user of a later command may have another token.
        plan.checks().stream()
                .filter(Check::denied)
                .forEach(c -> all.add(new ManualStep(ManualStep.Kind.SIGN_IN, c.text())));
        if (step.kind() == Kind.CONTINUE) {
            UnclearReads.toTry(s.runs()).ifPresent(all::add);
        }
        if (step.kind() == Kind.CONTINUE && s.reportsUnconfirmed()) {
            all.add(ManualSteps.withoutReports(plan.reporting()));
        }
        return new Needed(Overrides.announced(all, plan, s), own.note());
    }

    private Needed byKind(FollowUp step, ReloadPlan plan) {
        return switch (step.kind()) {
            case CONTINUE, MOVE -> Needed.NOTHING;
            case FINISH_REPAIR -> beforeLastReload(plan);
            case DUE -> byState(step);
            case GO_BACK ->
                    checkFiles(plan, c -> c.code() == Check.Code.WAY_BACK_UNCHECKED && c.warns());
            case STEP_DOWN -> checkFiles(plan, c -> c.code() == Check.Code.SUCCESSOR_NEEDS_FILES);
            case HEAL, RETRY ->
                    new CuredFiles(s)
                            .before(step)
                            .orElseGet(() ->
                                    isOfSeries(step) ? beforeRepair(step, plan) : byState(step));
        };
    }

    /// Reseat doesn't see a restart, and a standby without one may serve from a process whose file is gone.
    private Needed beforeLastReload(ReloadPlan plan) {
        List<String> standbys =
                plan.nodes().stream()
                        .filter(n -> n.role() != NodeRole.ACTIVE)
                        .map(PlannedNode::name)
                        .toList();
        List<ManualStep> files =
                s.started(plan)
                        .map(row ->
                                new ManualStep(
                                        ManualStep.Kind.CHECK_FILES,
                                        FileChecks.makeSure(standbys, row),
                                        FileChecks.comparison(s.now().snapshot(), row)))
                        .toList();
        String note =
                "The repair of %s isn’t finished if you have restarted a standby. That one may respond without working, until it is reloaded."
                        .formatted(
                                Plurals.some(
                                        plan.mounts().stream()
                                                .map(m -> m.path().value())
                                                .toList()));
        // A shared file has a comparison of its own.
        return new Needed(
                ManualStep.comparisons(plan).isEmpty() ? files : List.of(), Optional.of(note));
    }

    private static Needed checkFiles(ReloadPlan plan, Predicate<Check> which) {
        return Needed.of(
                plan.checks().stream()
                        .filter(which)
                        .map(c ->
                                new ManualStep(ManualStep.Kind.CHECK_FILES, c.text(), c.command()))
                        .toList());
    }

    /// Reseat can't see which build a file holds, so the user compares it first. A move that only the file calls for has another end.
    /// For a guess, that end is the repair.
    private List<ManualStep> comparisons(FollowUp step, ReloadPlan plan) {
        List<ManualStep> steps = ManualStep.comparisons(plan);
        FailedReplacement undone = s.undoneBy(step).orElse(null);
        if (undone != null) {
            return List.of(new OldFile(s, undone).restore(plan));
        }
        if (step.kind() != Kind.MOVE) {
            return steps;
        }
        String text =
                "Compare the file’s sha256 on each node with that of %1$s, and move only if all agree.";
        SharedFiles files = s.now().files();
        boolean otherNameNeedsFile =
                s.started(plan)
                        .flatMap(row -> files.rivals(row).stream())
                        .anyMatch(files.otherNames()::exclude);
        if (GuessedDowngrade.of(s, step, plan).isEmpty() && !otherNameNeedsFile) {
            text +=
                    " To keep the present version instead, make sure that each node has its file, and remove %1$s from the catalog.";
        }
        String words =
                text.formatted(
                        step instanceof NextConnectionMove move
                                ? move.target().version()
                                : plan.choice().version());
        return steps.stream()
                .map(manual -> new ManualStep(manual.kind(), words, manual.command()))
                .toList();
    }

    /// Returns true if a repair is for what the series has broken.
    private boolean isOfSeries(FollowUp step) {
        if (!s.hasSeries() || step.kind() == Kind.RETRY) {
            return s.hasSeries();
        }
        Set<MountPath> mounts = Situation.mountsOf(List.of(step));
        return s.openHere().anyMatch(f -> mounts.contains(f.mount().path()))
                || (s.watched().isPresent()
                        && s.down(_ -> true).stream().anyMatch(mounts::contains));
    }

    private Needed byState(FollowUp step) {
        Set<MountPath> mounts = Situation.mountsOf(List.of(step));
        List<Assessed> named =
                s.mounts().stream().filter(a -> mounts.contains(a.mount().path())).toList();
        return Needed.of(new ManualSteps(s).cause(named).stream().toList());
    }

    private Needed beforeRepair(FollowUp step, ReloadPlan plan) {
        RunCures cures = new RunCures(s);
        List<FailedReload> halfStarted =
                s.open().stream()
                        .filter(f -> f.halfStarted() && Situation.reloads(plan, f.mount()))
                        .toList();
        if (!halfStarted.isEmpty() && s.damage().none()) {
            return Needed.of(List.of(cures.beforeRestartOf(halfStarted)));
        }
        if (!(step instanceof NextStep reload) || ConnectionRules.proposed(step, s.run())) {
            return Needed.of(cures.connections());
        }
        if (ConnectionRules.onlyUntried(step, s)) {
            return new Needed(
                    List.of(),
                    Optional.of(
                            "Some connections that have failed before weren’t tried, because Reseat limits its resets. Each reload of their engine tries more of them."));
        }
        // A successful repair shows that the cause is gone, unless a mount is down elsewhere.
        boolean mended = !s.troubled() && s.damage().none() && noneDown(reload.mounts());
        if (mended && s.run().plan().stepsDown()) {
            // The new active node tells nobody if the initialization has failed again.
            List<Assessed> failed =
                    reload.mounts().stream().flatMap(m -> s.now().mount(m).stream()).toList();
            return Needed.of(new ManualSteps(s).cause(failed).stream().toList());
        }
        if (mended || (s.onlyUnanswered() && s.damage().none())) {
            return Needed.NOTHING;
        }
        ProgramFiles found = planner.files(s.run(), plan);
        if (cures.copied(found)) {
            return new Needed(List.of(), Optional.of(cures.copiedTo(reload)));
        }
        List<ManualStep> steps = new ArrayList<>();
        steps.add(cures.before(reload, found).on(cures.nodesToRepair(reload)));
        // A shared file has a comparison of its own.
        if (ManualStep.comparisons(plan).isEmpty()) {
            cures.otherFiles(reload).ifPresent(steps::add);
        }
        return Needed.of(steps);
    }

    private boolean noneDown(List<MountPath> mounts) {
        return mounts.stream().flatMap(m -> s.now().mount(m).stream()).noneMatch(Assessed::down);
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
}
