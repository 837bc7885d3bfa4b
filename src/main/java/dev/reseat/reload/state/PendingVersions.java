package dev.reseat.reload.state;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The mounts of a run that are set to a version which they don't run, and those that somebody else has set meanwhile. The next
/// restart or change of the active node starts that version, whether it works or not. Pure.
///
/// @param begun true if some nodes run the version of such a mount already
public record PendingVersions(List<Entry> entries, boolean begun) {
    /// One mount.
    ///
    /// @param version as the user knows it
    /// @param pending true if the mount doesn't run that version yet
    public record Entry(MountPath mount, String version, By by, boolean pending) {}

    /// The origin of the setting.
    public enum By {
        /// It was set before the run, or after its end.
        EARLIER,
        THIS_RUN,
        /// The answer to the setting was lost or an error, and nothing was read since.
        PERHAPS_THIS_RUN,
        SOMEBODY_ELSE
    }

    public PendingVersions {
        entries = List.copyOf(entries);
    }

    /// Uses the newest readings. Without them, as after a crash, goes by the requests that were sent.
    public static PendingVersions of(ReloadRun run) {
        List<Entry> entries = new ArrayList<>();
        boolean begun = false;
        if (run.steps().stream().anyMatch(StepState::touched)) {
            Map<Integer, ReloadEvent.Setting> read = new HashMap<>();
            run.inspected().ifPresent(i -> i.settings().forEach(s -> read.put(s.mount(), s)));
            BitSet set = run.mountsSet(s -> s instanceof StepState.Ended(_, Answer.Done _));
            BitSet perhaps = run.mountsSet(StepState::touched);
            for (int m = 0; m < run.plan().mounts().size(); m++) {
                By by =
                        set.get(m)
                                ? By.THIS_RUN
                                : perhaps.get(m) ? By.PERHAPS_THIS_RUN : By.EARLIER;
                Optional<Entry> entry = entry(run, m, by, read.get(m));
                entry.ifPresent(entries::add);
                begun |= entry.isPresent() && runsSomewhere(run, m, read.get(m));
            }
        }
        return new PendingVersions(entries, begun && run.plan().walksAllNodes());
    }

    /// Leaves out the mounts that run their planned build on every node by now, for example after a restart. A later check doesn't
    /// renew what a failed cell has read, so only the cluster tells that.
    public static PendingVersions of(ReloadRun run, Assessment now) {
        PendingVersions recorded = of(run);
        if (run.checkedAgain().filter(ReloadEvent.CheckedAgain::allWell).isEmpty()
                || !now.snapshot().namespace().equals(run.plan().origin().namespace())) {
            return recorded;
        }
        Set<MountPath> arrived =
                run.plan().mounts().stream()
                        .filter(m -> now.mount(m.path()).filter(a -> hasArrived(m, a)).isPresent())
                        .map(PlannedMount::path)
                        .collect(Collectors.toSet());
        return new PendingVersions(
                recorded.entries.stream().filter(e -> !arrived.contains(e.mount())).toList(),
                recorded.begun);
    }

    private static boolean hasArrived(PlannedMount planned, Assessment.Assessed now) {
        boolean agrees =
                now.state() instanceof MountState.InOrder
                        || (now.state() instanceof MountState.LastReloadFailed f && f.remembered());
        return agrees
                && planned.expected().filter(to -> to.equals(now.mount().running())).isPresent();
    }

    /// A node that has become active runs the version without a reload.
    private static boolean runsSomewhere(
            ReloadRun run, int mount, ReloadEvent.@Nullable Setting read) {
        PluginBuild atActive = read == null ? null : read.running();
        return run.cells().countsOfMount(mount).verified() > 0
                || run.plan()
                        .mounts()
                        .get(mount)
                        .expected()
                        .filter(to -> to.equals(atActive))
                        .isPresent();
    }

    private static Optional<Entry> entry(
            ReloadRun run, int m, By by, ReloadEvent.@Nullable Setting read) {
        PlannedMount mount = run.plan().mounts().get(m);
        String before = ReloadPlan.startsBefore(mount);
        String after = run.plan().startsAfter(mount);
        String version = read != null ? read.version() : by == By.EARLIER ? before : after;
        PluginBuild running = read == null ? null : read.running();
        boolean ours =
                (by != By.THIS_RUN && version.equals(before))
                        || (by != By.EARLIER && version.equals(after));
        if (!ours) {
            boolean pending = running == null || !running.version().equals(version);
            // After the verdict, the user's own next run may have set it.
            boolean later = run.endedAt().isPresent() && run.checkedAgain().isPresent();
            return later && !pending
                    ? Optional.empty()
                    : Optional.of(
                            new Entry(
                                    mount.path(),
                                    version.isEmpty() ? "no version" : version,
                                    later ? By.EARLIER : By.SOMEBODY_ELSE,
                                    pending));
        }
        if (!version.equals(after)
                || !(mount.expectation() instanceof ExpectedBuild.Changes(var to))
                || !lags(run, m, to, running)) {
            return Optional.empty();
        }
        boolean sameName = mount.before() != null && mount.before().version().equals(to.version());
        return Optional.of(
                new Entry(
                        mount.path(),
                        sameName ? "a new binary" : to.label(),
                        by == By.PERHAPS_THIS_RUN && read != null ? By.THIS_RUN : by,
                        true));
    }

    /// Returns true if a node is known to run another build.
    ///
    /// @param running the build at the active node at the end; null if unknown
    private static boolean lags(
            ReloadRun run, int mount, PluginBuild to, @Nullable PluginBuild running) {
        if (running != null && (other(running, to) || run.nodes().size() == 1)) {
            return other(running, to);
        }
        for (int n = 0; n < run.nodes().size(); n++) {
            Cell cell = run.cells().at(mount, n);
            PluginBuild untouched =
                    cell.before() == null ? run.plan().mounts().get(mount).before() : cell.before();
            boolean reached = run.touched(new CellRef(mount, n));
            // Another active node has started every mount as it is set.
            boolean restarted =
                    run.takenOver()
                                    .filter(t -> run.activeChanged() && t.asked() != null)
                                    .isPresent()
                            || (running != null && !run.plan().choice().nodeByNode());
            PluginBuild build = reached ? cell.seen() : restarted ? null : untouched;
            if (build != null && other(build, to)) {
                return true;
            }
        }
        return false;
    }

    /// A mount that is down can report no build at all, and one whose reload failed no sha256.
    private static boolean other(PluginBuild build, PluginBuild to) {
        return build.sha256().isEmpty()
                ? !build.version().isEmpty() && !build.version().equals(to.version())
                : !build.equals(to);
    }

    public boolean none() {
        return entries.isEmpty();
    }

    public boolean any(By by) {
        return entries.stream().anyMatch(e -> e.by() == by);
    }

    /// Names the mounts and the consequence. Empty if there are none.
    public String sentences() {
        record Kind(By by, String version) {}
        Map<Kind, List<String>> mounts = new LinkedHashMap<>();
        for (Entry e : entries) {
            Kind kind = new Kind(e.by() == By.EARLIER ? By.THIS_RUN : e.by(), e.version());
            mounts.computeIfAbsent(kind, _ -> new ArrayList<>()).add(e.mount().value());
        }
        List<String> lines = new ArrayList<>();
        mounts.forEach((kind, paths) -> lines.add(sentence(kind.by(), kind.version(), paths)));
        long pending =
                entries.stream().filter(Entry::pending).map(Entry::version).distinct().count();
        if (pending > 0) {
            lines.add(
                    "The next restart or change of the active node starts %s."
                            .formatted(pending == 1 ? "it" : "them"));
        }
        return String.join(" ", lines);
    }

    private String sentence(By by, String version, List<String> paths) {
        String where = begun ? " on every node" : "";
        String names = Plurals.some(paths);
        return switch (by) {
            case SOMEBODY_ELSE -> "Somebody else has set %s to %s.".formatted(names, version);
            case PERHAPS_THIS_RUN ->
                    "%s may be set to %s without running it.".formatted(names, version);
            case EARLIER, THIS_RUN ->
                    paths.size() == 1
                            ? "%s is set to %s but doesn’t run it%s."
                                    .formatted(names, version, where)
                            : "%s are set to %s but don’t run it%s: %s."
                                    .formatted(
                                            Plurals.of(paths.size(), "mount"),
                                            version,
                                            where,
                                            names);
        };
    }
}
