package dev.reseat.reload.memory;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.reload.verdict.StartResults;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FileStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A move of mounts that were down, to a build that shares the file of their version and has failed too. A bad image does that.
/// Their version can start again once its file is restored. Pure.
///
/// @param left the row that the mounts were set to
/// @param failed the new build, which may have left the catalog since
/// @param hopeless true if the new build has failed twice, or on its sum after it had run
public record FailedReplacement(
        Plugin left, Plugin failed, Set<MountPath> mounts, boolean hopeless) {
    private record Change(Plugin from, Plugin to) {}

    public FailedReplacement {
        mounts = Set.copyOf(mounts);
    }

    /// Finds those of a series. There are none once the user has gone back.
    public static List<FailedReplacement> of(RunSeries series, Assessment now) {
        Catalog catalog = now.snapshot().catalog().known().orElse(null);
        if (catalog == null || series.wentBack()) {
            return List.of();
        }
        Map<Change, List<PlannedMount>> moves = new LinkedHashMap<>();
        for (PlannedMount mount : WayBack.moved(series)) {
            change(mount, catalog, now)
                    .ifPresent(c -> moves.computeIfAbsent(c, _ -> new ArrayList<>()).add(mount));
        }
        List<FailedReplacement> found = new ArrayList<>();
        moves.forEach((change, mounts) -> {
            long failures =
                    series.runs().stream().filter(run -> failedIn(run, change.to())).count();
            if (failures > 0 && wereDown(mounts, change.from(), series)) {
                found.add(
                        new FailedReplacement(
                                change.from(),
                                change.to(),
                                mounts.stream().map(PlannedMount::path).collect(Collectors.toSet()),
                                failures > 1 || lostItsFile(series, change.to())));
            }
        });
        return List.copyOf(found);
    }

    /// The plan still tells that the file was shared if the user has removed the new version since.
    private static Optional<Change> change(PlannedMount mount, Catalog catalog, Assessment now) {
        PluginType type = mount.path().type();
        PluginBuild build = mount.expected().orElse(null);
        Plugin from =
                catalog.row(type, mount.plugin(), ReloadPlan.startsBefore(mount)).orElse(null);
        if (build == null || from == null || ReloadPlan.startsBefore(mount).equals(Mount.LATEST)) {
            return Optional.empty();
        }
        Optional<Plugin> to = now.files().rival(from, build.version());
        if (catalog.row(type, mount.plugin(), build.version()).isEmpty()
                && from.build().equals(mount.rival())) {
            to = Optional.of(new Plugin(type, mount.plugin(), build, false, ""));
        }
        return to.map(row -> new Change(from, row));
    }

    /// A standby that can't migrate says nothing against a build. A mount that only can't save has no failure in the results.
    private static boolean failedIn(ReloadRun run, Plugin row) {
        boolean redirected =
                run.plan().steps().stream()
                        .anyMatch(step ->
                                run.answer(step.number()).orElse(null) instanceof Answer.Failed f
                                        && f.redirected());
        return !redirected
                && ReloadResults.of(run).failed().stream()
                        .filter(f -> !f.unanswered() && f.plugin().equals(row.name()))
                        .anyMatch(f -> f.type() == row.type() && f.tried(row.build()));
    }

    private static boolean lostItsFile(RunSeries series, Plugin row) {
        return series.runs().stream()
                .flatMap(run -> StartResults.of(run).reversed().stream())
                .filter(start -> start.type() == row.type() && start.plugin().equals(row.name()))
                .filter(start -> start.build().equals(row.build()))
                .dropWhile(start -> !start.ran())
                .anyMatch(start -> start.outcome() == FileStart.Outcome.WRONG_SUM);
    }

    /// A run probes only the mounts that it gets to. One that has worked on all nodes gives the move its usual way back.
    private static boolean wereDown(List<PlannedMount> mounts, Plugin left, RunSeries series) {
        Map<MountPath, Boolean> down = new HashMap<>();
        for (ReloadRun run : series.runs()) {
            run.placedCells()
                    .filter(p -> p.cell().probeBefore() != null)
                    .filter(p -> ReloadPlan.startsBefore(p.mount()).equals(left.build().version()))
                    .forEach(p ->
                            down.merge(
                                    p.mount().path(),
                                    p.cell().probeBefore() instanceof Probe.Down,
                                    Boolean::logicalOr));
        }
        mounts.stream()
                .filter(FailedReplacement::ranNothing)
                .forEach(m -> down.put(m.path(), true));
        return mounts.stream()
                .map(PlannedMount::path)
                .filter(down::containsKey)
                .map(down::get)
                .collect(Collectors.toSet())
                .equals(Set.of(true));
    }

    /// Returns true if the server showed no build for a mount, because its start had failed.
    static boolean ranNothing(PlannedMount mount) {
        PluginBuild before = mount.before();
        return before != null && before.withoutSum();
    }
}
