package dev.reseat.reload.memory;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the version to which a mount can return after a reload. Pure.
///
/// Example: a move takes three mounts from v1.0.0 to v2.0.0. It reloads `docs-0/`, sets the version of `docs-1/`, and then stops.
/// `docs-1/` still runs v1.0.0, but would start v2.0.0 at its next restart. So both go back to v1.0.0, and `docs-2/` needs nothing.
/// See `MoveTest.aMountThatWasSetAndNotReloadedGoesBackToo`.
public final class WayBack {
    private static final Comparator<To> ORDER =
            Comparator.comparing((To to) -> Objects.requireNonNullElse(to.version(), ""))
                    .thenComparing(To::pinning);

    private WayBack() {}

    /// The version and pin that a plan sets to go back. A changed pin returns to
    /// what it was, because it decides for all mounts of its plugin.
    ///
    /// @param version null if the pin is removed, so that each mount starts its own version again
    public record To(@Nullable String version, Pinning pinning) {}

    /// Returns the mounts that a move has set or changed so far, as they were
    /// before it. A move includes all runs that continue or repair it.
    public static List<PlannedMount> moved(RunSeries series) {
        Map<MountPath, PlannedMount> moved = new LinkedHashMap<>();
        for (ReloadRun run : series.runs()) {
            ReloadPlan plan = run.plan();
            plan.choice().earlier().forEach(m -> moved.putIfAbsent(m.path(), m));
            if (plan.choice().goesBack()) {
                break;
            }
            BitSet set = run.mountsSet(StepState::touched);
            for (int m = 0; m < plan.mounts().size(); m++) {
                PlannedMount mount = plan.mounts().get(m);
                if (newVersion(plan, mount).isPresent() && (run.touched(m) || set.get(m))) {
                    moved.putIfAbsent(mount.path(), mount);
                }
            }
        }
        return List.copyOf(moved.values());
    }

    /// Returns the version of the new build that a plan gives a mount. Where pins can't be read, only the chosen version tells.
    private static Optional<String> newVersion(ReloadPlan plan, PlannedMount mount) {
        return switch (mount.expectation()) {
            case ExpectedBuild.Changes(var to) -> Optional.of(to.version());
            case ExpectedBuild.Unknown _ ->
                    mount.ran()
                            .flatMap(ran ->
                                    Optional.ofNullable(plan.choice().version())
                                            .filter(chosen -> !chosen.equals(ran.version())));
            case ExpectedBuild.SameBinary _, ExpectedBuild.Builtin _ -> Optional.empty();
        };
    }

    /// Says why mounts that ran a plugin without a version have no way back, and what helps. Empty if there are none.
    public static Optional<String> withoutVersion(RunSeries series, Assessment now) {
        List<String> plugins =
                moved(series).stream()
                        .filter(m -> m.ran().filter(build -> build.version().isEmpty()).isPresent())
                        .filter(m ->
                                now.mount(m.path())
                                        .filter(a -> new Unpinning(now).leadsBack(a.mount()))
                                        .isEmpty())
                        .map(PlannedMount::plugin)
                        .distinct()
                        .toList();
        if (plugins.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "There is no way back to %s without a version. Register the old file with a version, then move to it."
                        .formatted(Plurals.some(plugins)));
    }

    /// Returns the mounts that a plan takes back to what they ran before their move.
    public static Set<MountPath> returning(ReloadPlan plan) {
        Map<MountPath, PlannedMount> earlier = new HashMap<>();
        plan.choice().earlier().forEach(m -> earlier.put(m.path(), m));
        return plan.mounts().stream()
                .filter(m ->
                        earlier.containsKey(m.path())
                                && m.expectation() instanceof ExpectedBuild.Changes(var to)
                                && to.equals(earlier.get(m.path()).before()))
                .map(PlannedMount::path)
                .collect(Collectors.toSet());
    }

    /// Returns the planned mounts that somebody else has set to another version since the move's earlier runs.
    public static List<PlannedMount> overwritten(ReloadPlan plan) {
        Map<MountPath, PlannedMount> earlier = new HashMap<>();
        plan.choice().earlier().forEach(m -> earlier.put(m.path(), m));
        return plan.mounts().stream()
                .filter(m -> setBySomebodyElse(plan, m, earlier.get(m.path())))
                .toList();
    }

    private static boolean setBySomebodyElse(
            ReloadPlan plan, PlannedMount now, @Nullable PlannedMount then) {
        if (then == null || !(then.expectation() instanceof ExpectedBuild.Changes(var to))) {
            return false;
        }
        List<String> ours =
                List.of(to.version(), ReloadPlan.startsBefore(then), plan.startsAfter(now));
        return !ours.contains(ReloadPlan.startsBefore(now));
    }

    /// Returns the mounts that can go back after a run. These are the moved mounts, and those that are down since. Once the
    /// user has gone back, only mounts count that are still set to the abandoned version.
    public static Map<To, Set<MountPath>> after(RunSeries series, Assessment now) {
        Map<To, Set<MountPath>> ways = new TreeMap<>(ORDER);
        Optional<Catalog> catalog = now.snapshot().catalog().known();
        if (catalog.isEmpty()) {
            return ways;
        }
        if (series.wentBack()) {
            addStillSet(ways, series, now, catalog.get());
            return ways;
        }
        Replaced replaced = addMoved(ways, series, now, catalog.get());
        addDownSince(ways, series, now, catalog.get(), replaced);
        return ways;
    }

    /// The builds and pins that a move has replaced.
    ///
    /// @param builds has the build before the move, for each version that a moved mount was given or set to
    /// @param pins restores the pin of each plugin
    private record Replaced(Map<PluginVersion, PluginBuild> builds, Map<String, To> pins) {}

    private static Replaced addMoved(
            Map<To, Set<MountPath>> ways, RunSeries series, Assessment now, Catalog catalog) {
        ReloadPlan plan = planOfMove(series);
        Replaced replaced = new Replaced(new HashMap<>(), new HashMap<>());
        Map<MountPath, PluginBuild> setToWhileDown = new HashMap<>();
        FailedReplacement.of(series, now)
                .forEach(move ->
                        move.mounts().forEach(m -> setToWhileDown.put(m, move.left().build())));
        for (PlannedMount planned : moved(series)) {
            PluginBuild before = planned.before();
            if (FailedReplacement.ranNothing(planned)) {
                before = setToWhileDown.getOrDefault(planned.path(), before);
            }
            Optional<String> to = newVersion(plan, planned);
            if (before == null || to.isEmpty()) {
                continue;
            }
            replaced.builds().put(new PluginVersion(planned.plugin(), to.get()), before);
            // Another mount may be set as this one was, and have gone down without being moved.
            replaced.builds()
                    .putIfAbsent(
                            new PluginVersion(planned.plugin(), planned.configuredVersion()),
                            before);
            Mount current = now.mount(planned.path()).map(Assessed::mount).orElse(null);
            if (current == null || !current.accessor().equals(planned.accessor())) {
                continue;
            }
            Optional<To> byPin = backByPin(catalog, plan.choice(), planned, current);
            if (byPin.isPresent()) {
                replaced.pins().put(planned.plugin(), byPin.get());
                add(ways, byPin.get(), current);
            } else if (wasLatest(catalog, planned) && !current.followsLatest()) {
                add(ways, new To(Mount.LATEST, Pinning.KEEP), current);
            } else {
                addIfItCanReturn(ways, catalog, current, before);
            }
        }
        return replaced;
    }

    /// Only the plan that changed versions records the pin change. Repairs don't.
    private static ReloadPlan planOfMove(RunSeries series) {
        return series.runs().stream()
                .map(ReloadRun::plan)
                .filter(p -> p.choice().changesVersions())
                .findFirst()
                .orElse(series.last().plan());
    }

    /// Undoes the move's change of a pin, if that change still stands and undoing it brings the earlier build back.
    private static Optional<To> backByPin(
            Catalog catalog, ReloadChoice choice, PlannedMount planned, Mount current) {
        boolean moveSetPin = choice.pinning() == Pinning.SET;
        if (restoresPin(catalog, choice, planned)
                && catalog.pin(current).isPresent() == moveSetPin) {
            return Optional.of(
                    moveSetPin
                            ? new To(null, Pinning.REMOVE)
                            : new To(planned.pinned(), Pinning.SET));
        }
        return Optional.empty();
    }

    /// Adds the other mounts that the last run, or a check after it, has found down.
    private static void addDownSince(
            Map<To, Set<MountPath>> ways,
            RunSeries series,
            Assessment now,
            Catalog catalog,
            Replaced replaced) {
        List<ReloadEvent.DownMount> downInRun = series.last().otherMounts().down();
        List<ReloadEvent.DownMount> down = new ArrayList<>(downInRun);
        Set<MountPath> ofSeries = series.paths(now);
        Set<MountPath> movedPaths =
                moved(series).stream().map(PlannedMount::path).collect(Collectors.toSet());
        series.last().checkedAgain().stream()
                .flatMap(check -> check.down().stream())
                .filter(d -> !movedPaths.contains(d.mount().path()))
                .forEach(down::add);
        for (ReloadEvent.DownMount d : down) {
            if (!series.isHere(d.mount()) || !ofSeries.contains(d.mount().path())) {
                continue;
            }
            Mount current = now.mount(d.mount().path()).map(Assessed::mount).orElse(null);
            if (current == null) {
                continue;
            }
            To byPin = replaced.pins().get(current.plugin());
            if (byPin != null) {
                add(ways, byPin, current);
            } else {
                PluginBuild before = buildToReturnTo(catalog, current, replaced.builds());
                // After the run, the move can have taken down only mounts of its own plugin.
                if (downInRun.contains(d) || replaced.builds().containsValue(before)) {
                    addIfItCanReturn(ways, catalog, current, before);
                }
            }
        }
    }

    /// A mount that was set to the version before its move began would start it at the next restart.
    private static void addStillSet(
            Map<To, Set<MountPath>> ways, RunSeries series, Assessment now, Catalog catalog) {
        ReloadRun first = series.runs().getFirst();
        if (first.plan().choice().goesBack() || AttentionNeeded.after(series.last())) {
            return;
        }
        Set<MountPath> reloaded = series.reloadedSince(first);
        Set<String> plugins =
                series.current().getFirst().plan().mounts().stream()
                        .map(PlannedMount::plugin)
                        .collect(Collectors.toSet());
        for (PlannedMount then : first.plan().mounts()) {
            if (then.expectation() instanceof ExpectedBuild.Changes(var to)
                    && plugins.contains(then.plugin())
                    && !reloaded.contains(then.path())) {
                now.mount(then.path())
                        .map(Assessed::mount)
                        .filter(current -> current.configuredVersion().equals(to.version()))
                        .filter(current -> Objects.equals(current.running(), then.before()))
                        .ifPresent(
                                current -> addIfItCanReturn(ways, catalog, current, then.before()));
            }
        }
    }

    private record PluginVersion(String plugin, String version) {}

    /// A mount that isn't set to what it runs can return to that. One that ran the bad version already returns to what that
    /// version replaced elsewhere.
    private static @Nullable PluginBuild buildToReturnTo(
            Catalog catalog, Mount mount, Map<PluginVersion, PluginBuild> replaced) {
        PluginBuild running = mount.running();
        String set =
                catalog.resolved(mount.path().type(), mount.plugin(), mount.configuredVersion());
        return running != null && !running.blank() && !running.version().equals(set)
                ? running
                : replaced.get(new PluginVersion(mount.plugin(), set));
    }

    /// Returns true if a mount was set to `latest`, and that still stands for what it ran.
    private static boolean wasLatest(Catalog catalog, PlannedMount mount) {
        return mount.configuredVersion().equals(Mount.LATEST)
                && catalog.row(mount.path().type(), mount.plugin(), Mount.LATEST)
                        .filter(row -> row.build().equals(mount.before()))
                        .isPresent();
    }

    private static void addIfItCanReturn(
            Map<To, Set<MountPath>> ways,
            Catalog catalog,
            Mount mount,
            @Nullable PluginBuild before) {
        if (before != null && canReturnTo(catalog, mount, before)) {
            add(ways, new To(before.version(), Pinning.KEEP), mount);
        }
    }

    private static void add(Map<To, Set<MountPath>> ways, To to, Mount mount) {
        ways.computeIfAbsent(to, _ -> new TreeSet<>()).add(mount.path());
    }

    /// Returns true if a plan sets or removes a pin, and undoing that brings the mount's earlier build back.
    public static boolean restoresPin(Catalog catalog, ReloadChoice choice, PlannedMount mount) {
        boolean set = choice.pinning() == Pinning.SET;
        return (set || (choice.changesPin(mount.pinned()) && choice.version() == null))
                && catalog.row(
                                mount.path().type(),
                                mount.plugin(),
                                set ? mount.configuredVersion() : mount.pinned())
                        .filter(row -> row.build().equals(mount.before()))
                        .isPresent();
    }

    /// Returns the version with which a mount starts a build again. Empty if it starts that anyway, or if it can't.
    public static Optional<String> to(Assessment now, Mount mount, PluginBuild build) {
        return now.snapshot()
                .catalog()
                .known()
                .filter(c -> canReturnTo(c, mount, build))
                .map(_ -> build.version());
    }

    private static boolean canReturnTo(Catalog catalog, Mount mount, PluginBuild before) {
        String next =
                catalog.pin(mount).map(Catalog.Pin::version).orElse(mount.configuredVersion());
        return !before.version().equals(catalog.resolved(mount.path().type(), mount.plugin(), next))
                && inCatalog(catalog, mount.path(), mount.plugin(), before);
    }

    /// Returns true if the catalog still has the version with the same sha256. A mount can't be set back to no version: every
    /// server refuses that.
    public static boolean inCatalog(
            Catalog catalog, MountPath mount, String plugin, PluginBuild before) {
        return !before.version().isEmpty()
                && catalog.row(mount.type(), plugin, before.version())
                        .filter(row -> row.build().equals(before))
                        .isPresent();
    }
}
