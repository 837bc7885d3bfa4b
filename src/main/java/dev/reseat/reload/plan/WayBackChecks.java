package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.Versions;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.ProcessKey;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Checks the files of earlier versions: of those that a plan leaves, and of those to which it returns.
public final class WayBackChecks {
    private enum File {
        OWN,
        SHARED,
        /// A rehearsal has found that some node may not read or execute it.
        NOT_PERMITTED,
        /// Reseat hasn't read the entries that name the files.
        UNREAD
    }

    /// An earlier version that a plan starts again.
    ///
    /// @param left the version that the plan gives up
    private record Return(Plugin row, String left) {}

    private final Assessment now;
    private final Catalog catalog;
    private final Set<ProcessKey> notPermitted;
    private final Map<File, Set<String>> builds = new EnumMap<>(File.class);

    WayBackChecks(Assessment now) {
        this(now, Set.of());
    }

    WayBackChecks(Assessment now, Set<ProcessKey> notPermitted) {
        this.now = now;
        this.notPermitted = notPermitted;
        this.catalog = now.snapshot().catalog().known().orElse(new Catalog(List.of(), List.of()));
    }

    /// Returns true if a plan takes a mount that works back to a version whose file is shared. Only a rehearsal tells whether the file
    /// is restored.
    public static boolean risksWorkingMount(Assessment now, ReloadPlan plan) {
        WayBackChecks ways = new WayBackChecks(now);
        return ways.ofMounts(plan, plan.mounts().stream().filter(ways::works))
                .anyMatch(back -> ways.losesFile(back.row(), back.left()));
    }

    /// Returns true for a way back with a mount that is down, or whose failure stands. It is none if it moves a mount that works on to
    /// a version that has only replaced its own in the catalog, because that build may never have run.
    public static boolean rescues(Assessment now, ReloadPlan plan) {
        if (!plan.choice().goesBack()) {
            return false;
        }
        Set<MountPath> returning = WayBack.returning(plan);
        List<Assessment.Assessed> mounts =
                plan.mounts().stream().flatMap(m -> now.mount(m.path()).stream()).toList();
        return mounts.stream().anyMatch(a -> a.down() || a.failed())
                && mounts.stream()
                        .filter(a -> !a.down() && !returning.contains(a.mount().path()))
                        .noneMatch(a -> a.next() instanceof NextStart.NoRow);
    }

    private boolean works(PlannedMount mount) {
        PluginBuild running = mount.before();
        return running != null
                && !now.snapshot().traits().failed(running)
                && now.mount(mount.path())
                        .filter(a -> a.state() instanceof MountState.Down d && d.everywhere())
                        .isEmpty();
    }

    /// Returns true if a row needs its file back, once another version runs.
    boolean losesFile(Plugin row, String other) {
        return now.files().rival(row, other).isPresent() || now.files().doubt(row).isPresent();
    }

    /// Checks the earlier versions that a plan starts again.
    void addReturns(ReloadPlan plan, CheckList found) {
        List<Return> returns =
                Stream.concat(ofMounts(plan, plan.mounts().stream()), ofConnections(plan))
                        .distinct()
                        .toList();
        unreadFiles(returns, found);
        returns.forEach(back -> abandoned(back, found));
    }

    /// A higher version with the same file invites the next plan, and its package may replace the file again.
    private void abandoned(Return back, CheckList found) {
        if (Versions.LOWEST_FIRST.compare(back.left(), back.row().build().version()) <= 0) {
            return;
        }
        now.files()
                .rival(back.row(), back.left())
                .ifPresent(left ->
                        found.note(
                                Code.ABANDONED_VERSION,
                                "Remove %s from the catalog, once nothing in any namespace uses it and each node has the file of %s. Make sure that no package or image still brings the file of %s."
                                        .formatted(
                                                left.fullName(),
                                                back.row().build().label(),
                                                left.build().label())));
    }

    /// Warns if a plan returns to a version whose file is unknown.
    private void unreadFiles(List<Return> returns, CheckList found) {
        returns.stream()
                .map(Return::row)
                .filter(row -> !wasRead(row) && !row.build().withoutSum())
                .distinct()
                .forEach(row ->
                        found.warn(
                                RiskKind.FAILS,
                                Code.WAY_BACK_UNCHECKED,
                                "Check that the file of %s still has the sha256 %s… on each node. Reseat couldn’t read whether a later version has overwritten it."
                                        .formatted(row.fullName(), row.build().shortSha())));
    }

    /// A mount leaves two versions, which may differ: the one that it is set to, and the one that it runs.
    private Stream<Return> ofMounts(ReloadPlan plan, Stream<PlannedMount> mounts) {
        boolean back = plan.choice().goesBack();
        return mounts.filter(PlannedMount::external)
                .flatMap(m ->
                        Stream.of(
                                        ReloadPlan.startsBefore(m),
                                        m.ran().map(PluginBuild::version).orElse(""))
                                .filter(left -> !left.isEmpty())
                                .flatMap(left ->
                                        returning(
                                                m.path().type(),
                                                m.plugin(),
                                                ReloadPlan.starts(plan.choice(), m).version(),
                                                left,
                                                back)))
                .distinct();
    }

    private Stream<Return> ofConnections(ReloadPlan plan) {
        boolean back =
                plan.choice().target() instanceof ReloadTarget.Connections move && move.back();
        return plan.connections().stream()
                .filter(c -> c.read() && c.changes())
                .flatMap(c ->
                        returning(
                                PluginType.DATABASE,
                                c.plugin(),
                                c.after().orElseThrow(),
                                c.before(),
                                back));
    }

    private Stream<Return> returning(
            PluginType type, String plugin, String version, String left, boolean back) {
        boolean earlier = back || Versions.LOWEST_FIRST.compare(left, version) > 0;
        return earlier
                ? catalog.row(type, plugin, version).map(row -> new Return(row, left)).stream()
                : Stream.empty();
    }

    /// The entry of a container has no file, so its launch settings count instead.
    private boolean wasRead(Plugin row) {
        return row.builtin() || catalog.file(row).isPresent() || catalog.launch(row).isPresent();
    }

    /// Notes a row that the plan leaves for another version.
    void add(Plugin old, String version) {
        File file = File.UNREAD;
        if (losesFile(old, version)) {
            file = File.SHARED;
        } else if (notPermitted.contains(ProcessKey.of(old))) {
            file = File.NOT_PERMITTED;
        } else if (old.builtin()
                || (wasRead(old)
                        && catalog.row(old.type(), old.name(), version)
                                .map(this::wasRead)
                                .orElse(true))) {
            file = File.OWN;
        }
        builds.computeIfAbsent(file, _ -> new TreeSet<>()).add(old.fullName());
    }

    void writeTo(CheckList found) {
        builds.forEach((file, all) -> {
            String names = Plurals.some(all);
            switch (file) {
                case OWN -> found.pass(Code.WAY_BACK, "You can go back to " + names + ".");
                case SHARED ->
                        found.warn(
                                RiskKind.NO_WAY_BACK,
                                Code.NO_WAY_BACK,
                                "To go back to %s, you need a copy of its file, because another version uses the same one."
                                        .formatted(names));
                case NOT_PERMITTED ->
                        found.note(
                                Code.WAY_BACK_UNCHECKED,
                                "Going back to %s works only once each node may read and execute its file."
                                        .formatted(names));
                case UNREAD ->
                        found.note(
                                Code.WAY_BACK_UNCHECKED,
                                "Going back to %s needs its own file on the nodes. Reseat couldn’t read whether the new version overwrites that."
                                        .formatted(names));
            }
        });
    }
}
