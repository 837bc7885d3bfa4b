package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which catalog rows can't start again, because a higher version has taken their file. No server shows which build a file
/// holds. So that counts until the lower version starts again, or the higher one fails or is removed.
public final class ReplacedFiles {
    private final Map<Plugin, Plugin> registered;
    private final Map<Plugin, Plugin> standing;

    ReplacedFiles(ClusterSnapshot snapshot, FailedReloads history) {
        this.registered = snapshot.catalog().known().map(Catalog::overwritten).orElse(Map.of());
        this.standing = new HashMap<>(registered);
        registered.forEach((lower, higher) -> {
            boolean refuted =
                    history.restarted().contains(lower)
                            ? !isDown(lower, snapshot) || hasFailed(higher, history.open())
                            : hasFailed(higher, history.ever());
            if (refuted) {
                standing.remove(lower);
            }
        });
    }

    private static boolean hasFailed(Plugin row, Stream<FailedReload> failures) {
        return failures.filter(f -> !f.unanswered())
                .anyMatch(f ->
                        f.type() == row.type()
                                && f.plugin().equals(row.name())
                                && f.tried(row.build()));
    }

    /// The file may have been replaced after the last good start, and so after an early failure of the higher version.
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
