package dev.reseat.session;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import java.util.EnumSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the namespaces below the snapshot's in which external mounts need attention, and any other that fails its check. Pure.
public final class OtherNamespaces {

    private final Assessment now;
    private final SortedMap<Namespace, Set<Health.Concern>> found = new TreeMap<>();

    private OtherNamespaces(Assessment now) {
        this.now = now;
    }

    /// Returns the concerns of each such namespace, as far as the lists of the nodes and the history show them.
    public static SortedMap<Namespace, Set<Health.Concern>> of(Assessment now) {
        OtherNamespaces others = new OtherNamespaces(now);
        now.snapshot().external().rows().stream()
                .filter(row -> others.isOther(row.mount()))
                .forEach(others::add);
        now.failures()
                .standing()
                .forEach(f -> others.add(f.mount(), Health.Concern.LAST_RELOAD_FAILED));
        now.failures().doubts().forEach(f -> others.add(f.mount(), Health.Concern.UNREAD));
        now.snapshot()
                .external()
                .missedMoves()
                .byMount()
                .keySet()
                .forEach(mount -> others.add(mount, Health.Concern.UNREAD));
        return others.found;
    }

    private boolean isOther(MountLocation mount) {
        return !mount.namespace().equals(now.snapshot().namespace());
    }

    private boolean isBelow(MountLocation mount) {
        Namespace here = now.snapshot().namespace();
        return here.root() || mount.namespace().path().startsWith(here.path() + "/");
    }

    private void add(MountLocation mount, Health.Concern concern) {
        boolean failsCheck =
                concern == Health.Concern.DOWN || concern == Health.Concern.LAST_RELOAD_FAILED;
        if (isOther(mount) && (failsCheck || isBelow(mount))) {
            found.computeIfAbsent(mount.namespace(), _ -> EnumSet.noneOf(Health.Concern.class))
                    .add(concern);
        }
    }

    private void add(ExternalMounts.Row row) {
        if (!row.down().isEmpty()) {
            add(row.mount(), Health.Concern.DOWN);
        } else if (row.cannotSave()) {
            add(row.mount(), Health.Concern.CANNOT_SAVE);
        }
        ClusterSnapshot snapshot = now.snapshot();
        switch (MountState.of(row.asMount(), snapshot.catalog(), snapshot.traits())) {
            case MountState.NeedsReload _ when row.down().isEmpty() ->
                    add(row.mount(), Health.Concern.DUE);
            case MountState.LastReloadFailed _ when row.down().isEmpty() ->
                    add(row.mount(), Health.Concern.LAST_RELOAD_FAILED);
            case MountState.NoCatalogRow _ -> add(row.mount(), Health.Concern.NOT_IN_CATALOG);
            case MountState.InOrder _
                    when now.files()
                            .doubt(NextStart.of(row.asMount(), snapshot.catalog()))
                            .isPresent() ->
                    add(row.mount(), Health.Concern.FILE_REPLACED);
            default -> {}
        }
    }
}
