package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decides which catalog rows can't start again, because a higher version has taken their file. No server shows which build a file
/// holds. So that counts until the lower version starts again, or the higher one fails or is removed.
public final class ReplacedFiles {
    private final Map<Plugin, Plugin> registered;
    private final Map<Plugin, Plugin> standing;

    ReplacedFiles(ClusterSnapshot snapshot, FailedReloads history) {
        this.registered = snapshot.catalog().known().map(Catalog::overwritten).orElse(Map.of());
        this.standing = new HashMap<>(registered);
        standing.values()
                .removeIf(higher ->
                        history.ever()
                                .anyMatch(f ->
                                        f.type() == higher.type()
                                                && f.plugin().equals(higher.name())
                                                && f.tried(higher.build())));
        standing.keySet()
                .removeIf(lower -> history.restarted().contains(lower) && !isDown(lower, snapshot));
    }

    /// The file may have been replaced after the last good start.
    private static boolean isDown(Plugin lower, ClusterSnapshot snapshot) {
        return snapshot.external().rows().stream()
                .anyMatch(row ->
                        !row.down().isEmpty()
                                && NextStart.of(row.asMount(), snapshot.catalog())
                                        instanceof NextStart.Row(Plugin next, _)
                                && next.equals(lower));
    }

    /// Finds the higher version whose build is probably in the file of a row.
    public Optional<Plugin> by(Plugin row) {
        return Optional.ofNullable(standing.get(row));
    }

    public Optional<Plugin> by(NextStart next) {
        return next instanceof NextStart.Row(Plugin row, _) ? by(row) : Optional.empty();
    }

    /// Finds the higher version that is registered with the file of a row, whatever the history knows.
    public Optional<Plugin> rivalOf(Plugin row) {
        return Optional.ofNullable(registered.get(row));
    }

    /// Says why a row can't start, as a clause.
    public static String clause(Plugin row, Plugin higher) {
        return "%s has taken the file of %s".formatted(higher.fullName(), row.build().label());
    }

    /// Adds this to the states of the mounts that have no other trouble.
    List<Assessed> mark(List<Assessed> mounts) {
        return registered.isEmpty() ? mounts : mounts.stream().map(this::mark).toList();
    }

    private Assessed mark(Assessed mount) {
        boolean works =
                mount.state() instanceof MountState.InOrder
                        || mount.state() instanceof MountState.FileReplaced;
        if (!works || !(mount.next() instanceof NextStart.Row(Plugin row, _))) {
            return mount;
        }
        return mount.with(
                by(row).<MountState>map(higher ->
                                new MountState.FileReplaced(
                                        "%s is registered with the file of %s, so the next start of this mount will probably fail."
                                                .formatted(higher.fullName(), row.build().label())))
                        .orElse(new MountState.InOrder()));
    }
}
