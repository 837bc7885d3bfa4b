package dev.reseat.reload.advice;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.Versions;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the versions whose file a later one may have overwritten. Their entries stay in the catalog, but can't start. Pure.
public record SharedFiles(Catalog catalog) {
    public enum State {
        /// No later version uses its file.
        OWN,
        SHARED,
        /// Reseat hasn't read the entries that name the files.
        UNREAD
    }

    /// An earlier version that a plan starts again.
    ///
    /// @param left the version that the plan gives up
    private record Return(PluginType type, String plugin, String version, String left) {}

    /// Tells if the file of an entry survives a move to another version.
    public State afterMove(Plugin old, String version) {
        if (old.builtin()) {
            return State.OWN;
        } else if (overwriter(old, version).isPresent()) {
            return State.SHARED;
        }
        return wasRead(old)
                        && catalog.row(old.type(), old.name(), version)
                                .map(this::wasRead)
                                .orElse(true)
                ? State.OWN
                : State.UNREAD;
    }

    /// Says which earlier versions of a plan share their file with a later one, as sentences.
    public static List<String> overwritten(Assessment now, ReloadPlan plan) {
        return of(now).flatMap(files -> files.overwritten(returns(plan))).toList();
    }

    public List<String> overwrittenForConnections(ReloadPlan plan) {
        return overwritten(ofConnections(plan)).toList();
    }

    /// Returns true if a plan moves a mount that works to such a version. Only a rehearsal tells whether the file is restored.
    public static boolean risksWorkingMount(Assessment now, ReloadPlan plan) {
        Stream<PlannedMount> working = plan.mounts().stream().filter(m -> works(now, m));
        return of(now).anyMatch(
                        files -> files.overwritten(ofMounts(plan, working)).findAny().isPresent());
    }

    /// Says which earlier versions of a plan have a file that Reseat doesn't know, and what to check, as sentences.
    public List<String> unread(ReloadPlan plan) {
        return returns(plan)
                .flatMap(back -> row(back).stream())
                .filter(row -> !wasRead(row) && !row.build().withoutSum())
                .distinct()
                .map(row ->
                        "Check that the file of %s still has the sha256 %s… on each node. Reseat couldn’t read whether a later version has overwritten it."
                                .formatted(row.fullName(), row.build().shortSha()))
                .toList();
    }

    private static Stream<SharedFiles> of(Assessment now) {
        return now.snapshot().catalog().known().map(SharedFiles::new).stream();
    }

    private static boolean works(Assessment now, PlannedMount mount) {
        PluginBuild running = mount.before();
        return running != null
                && !now.snapshot().traits().failed(running)
                && now.mount(mount.path())
                        .filter(a -> a.state() instanceof MountState.Down d && d.everywhere())
                        .isEmpty();
    }

    private Stream<String> overwritten(Stream<Return> returns) {
        return returns.flatMap(back -> sentence(back).stream()).distinct();
    }

    private Optional<String> sentence(Return back) {
        Plugin old = row(back).orElse(null);
        if (old == null) {
            return Optional.empty();
        }
        Plugin later = overwriter(old, back.left()).orElse(null);
        if (later == null) {
            return Optional.empty();
        }
        return Optional.of(
                "%s uses the file of %s, and has probably overwritten it."
                        .formatted(later.fullName(), old.build().label()));
    }

    private static Stream<Return> returns(ReloadPlan plan) {
        return Stream.concat(ofMounts(plan, plan.mounts().stream()), ofConnections(plan));
    }

    private static Stream<Return> ofConnections(ReloadPlan plan) {
        boolean back =
                plan.choice().target() instanceof ReloadTarget.Connections move && move.back();
        return plan.connections().stream()
                .filter(c -> c.read() && c.changes())
                .map(c ->
                        new Return(
                                PluginType.DATABASE,
                                c.plugin(),
                                c.after().orElseThrow(),
                                c.before()))
                .filter(r -> back || higher(r.left(), r.version()))
                .distinct();
    }

    private static Stream<Return> ofMounts(ReloadPlan plan, Stream<PlannedMount> mounts) {
        boolean back = WayBack.goesBack(plan.choice());
        return mounts.filter(PlannedMount::external)
                .flatMap(m -> returnsOf(plan, m))
                .distinct()
                .filter(r -> !r.left().isEmpty() && (back || higher(r.left(), r.version())));
    }

    /// A mount leaves two versions, which may differ: the one that it is set to, and the one that it runs.
    private static Stream<Return> returnsOf(ReloadPlan plan, PlannedMount mount) {
        String target = ReloadPlan.starts(plan.choice(), mount).version();
        String running = mount.before() == null ? "" : mount.before().version();
        return Stream.of(ReloadPlan.startsBefore(mount), running)
                .map(left -> new Return(mount.path().type(), mount.plugin(), target, left));
    }

    private Optional<Plugin> row(Return back) {
        return catalog.row(back.type(), back.plugin(), back.version());
    }

    /// Finds another build with the file of an entry: a higher version, or the given one.
    private Optional<Plugin> overwriter(Plugin old, String version) {
        List<Plugin> rivals =
                catalog.file(old)
                        .map(file -> catalog.rivals(file, old.build().sha256()))
                        .orElse(List.of());
        return Optional.ofNullable(catalog.overwritten().get(old))
                .or(() -> catalog.row(old.type(), old.name(), version).filter(rivals::contains));
    }

    /// The entry of a container has no file, so its launch settings count instead.
    private boolean wasRead(Plugin row) {
        return row.builtin() || catalog.file(row).isPresent() || catalog.launch(row).isPresent();
    }

    private static boolean higher(String one, String other) {
        return Versions.LOWEST_FIRST.compare(one, other) > 0;
    }
}
