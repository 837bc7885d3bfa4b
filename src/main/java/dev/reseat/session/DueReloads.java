package dev.reseat.session;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.NextStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the mounts that need a reload, and those among them whose version may not start.
public final class DueReloads {
    /// Limits the runs that are searched.
    private static final int SEARCHED = 1000;

    private DueReloads() {}

    /// Returns the mounts that respond everywhere, but don't run what they should.
    public static List<MountPath> mounts(Assessment now) {
        return now.due() == 0 ? List.of() : due(now).map(a -> a.mount().path()).toList();
    }

    /// Returns why mounts may still need a reload after all due ones had theirs.
    public static List<Health.Concern> remaining(Health health) {
        return new Health(health.now().withoutHistory())
                .concerns().stream()
                        .filter(c ->
                                c == Health.Concern.UNREAD
                                        || (c == Health.Concern.DOWN && health.now().down() > 0))
                        .toList();
    }

    private static Stream<Assessed> due(Assessment now) {
        return now.mounts().stream().filter(a -> a.due() && !a.mount().singleton());
    }

    /// Returns a check for each failed or interrupted run that has left mounts due,
    /// or can't be read. The newest run about a mount decides. Blocks.
    static List<HistoryCheck> historyChecks(Assessment now, Connection on, RunHistory history)
            throws JournalException {
        List<Journal.Summary> rows =
                history.recent(SEARCHED).stream()
                        .filter(row -> row.where().namespace().equals(now.snapshot().namespace()))
                        .toList()
                        .reversed()
                        .stream()
                        .dropWhile(DueReloads::good)
                        .toList()
                        .reversed();
        List<Assessed> open = new ArrayList<>(due(now).toList());
        List<HistoryCheck> historyChecks = new ArrayList<>();
        for (int i = 0; i < rows.size() && !open.isEmpty(); i++) {
            Journal.Summary row = rows.get(i);
            Optional<ReloadRun> run = history.runs(List.of(row)).findFirst();
            if (run.isPresent()) {
                decide(run.get(), now, on, open).ifPresent(historyChecks::add);
            } else if (!good(row)) {
                historyChecks.add(
                        new HistoryCheck(
                                HistoryCheck.Code.LEFT_SET,
                                "The reload %s can’t be read from the history. It may have left mounts set to a version that doesn’t start."
                                        .formatted(row.run())));
            }
        }
        return historyChecks;
    }

    private static boolean good(Journal.Summary row) {
        return row.detail() != Verdict.Detail.UNCONFIRMED
                && List.of(Verdict.Word.VERIFIED.label(), Verdict.Word.ACCEPTED.label())
                        .contains(row.verdict());
    }

    /// Removes the mounts about which a run decides from the open ones.
    private static Optional<HistoryCheck> decide(
            ReloadRun run, Assessment now, Connection on, List<Assessed> open) {
        boolean bad = AttentionNeeded.after(run);

        boolean counts = bad ? mayBeHere(run.plan(), on) : replaces(run, on);
        if (!counts || run.steps().stream().noneMatch(StepState::touched)) {
            return Optional.empty();
        }
        Map<MountPath, PlannedMount> planned = new HashMap<>();
        Map<String, PlannedMount> pinned = new HashMap<>();
        for (PlannedMount m : run.plan().mounts()) {
            if (now.mount(m.path())
                    .filter(a -> a.mount().accessor().equals(m.accessor()))
                    .isPresent()) {
                planned.put(m.path(), m);
                if (run.plan().choice().changesPin(m.pinned())) {
                    pinned.put(m.path().type() + m.plugin(), m);
                }
            }
        }
        List<String> left = new ArrayList<>();
        open.removeIf(a -> {
            MountPath path = a.mount().path();
            PlannedMount then =
                    planned.getOrDefault(path, pinned.get(path.type() + a.mount().plugin()));
            if (then != null && bad && startsAsPlanned(a, then)) {
                left.add(path.value());
            }
            return then != null;
        });
        return left.isEmpty() ? Optional.empty() : Optional.of(historyCheck(run, left));
    }

    /// Returns true if a good run makes up for an earlier failure. One that stopped, repaired single nodes or ran on a restored copy
    /// doesn't.
    private static boolean replaces(ReloadRun run, Connection on) {
        ReloadChoice choice = run.plan().choice();
        return run.finished()
                && on.reaches(run.plan())
                && (choice.nodes().isEmpty() || choice.changesVersions());
    }

    /// Returns true also for another address of the cluster. A practice cluster has no identity, and all have the same name.
    private static boolean mayBeHere(ReloadPlan plan, Connection on) {
        return on.reaches(plan)
                || (on.identity().known() && plan.origin().cluster().equals(on.cluster().name()));
    }

    private static boolean startsAsPlanned(Assessed mount, PlannedMount planned) {
        return !(mount.next() instanceof NextStart.Row(var row, _))
                || switch (planned.expectation()) {
                    case ExpectedBuild.Changes(var to) -> to.equals(row.build());
                    case ExpectedBuild.SameBinary(var same) -> same.equals(row.build());
                    case ExpectedBuild.Builtin _ -> false;
                    case ExpectedBuild.Unknown _ -> true;
                };
    }

    private static HistoryCheck historyCheck(ReloadRun run, List<String> mounts) {
        return new HistoryCheck(
                HistoryCheck.Code.LEFT_SET,
                "The reload %s (%s) has left %s set to a version that may not start."
                        .formatted(
                                run.plan().id(),
                                run.verdict().map(Verdict::shown).orElse("still running"),
                                Plurals.some(mounts)));
    }
}
