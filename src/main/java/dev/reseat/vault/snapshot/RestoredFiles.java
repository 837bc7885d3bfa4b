package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the mounts that show a restored file. A failed reload ends the old process, and Vault starts the old build again at the
/// next request. So if the mount works with that build, the shared file has held it since. Pure.
public final class RestoredFiles {
    private final SharedFiles files;
    private final Map<MountLocation, List<FailedReload>> failures;
    private final Map<MountLocation, List<ExternalMounts.Row>> responding;

    public RestoredFiles(Assessment now) {
        this.files = now.files();
        // A reload without an answer may have ended no process.
        this.failures =
                now.failures()
                        .open()
                        .filter(f -> !f.unanswered() && !f.suspected() && !f.ofConnection())
                        .collect(Collectors.groupingBy(FailedReload::mount));
        this.responding =
                now.snapshot().external().rows().stream()
                        .filter(row -> failures.containsKey(row.mount()))
                        .filter(row -> row.down().isEmpty() && row.unanswered().isEmpty())
                        .collect(Collectors.groupingBy(ExternalMounts.Row::mount));
    }

    /// Selects the mounts that are [#revived] on the active node.
    public static List<Assessed> revivedAmong(List<Assessed> mounts, Assessment now) {
        Node active = now.snapshot().active().orElse(null);
        if (active == null || mounts.isEmpty()) {
            return List.of();
        }
        RestoredFiles files = new RestoredFiles(now);
        return mounts.stream()
                .filter(a -> files.revived(a, active.name(), active.asked()))
                .toList();
    }

    /// Returns true if a mount is still set to the version that has failed on it at a node, and works there with the old one again.
    public boolean fellBack(Assessed mount, String node, NodeAddress asked) {
        return survived(mount, node, asked).findAny().isPresent();
    }

    /// Returns true if it [#fellBack] after it was down. Otherwise the new file may never have arrived, and can still come.
    public boolean revived(Assessed mount, String node, NodeAddress asked) {
        return survived(mount, node, asked).anyMatch(f -> f.sign() == FailedReload.Sign.DOWN);
    }

    private Stream<FailedReload> survived(Assessed mount, String node, NodeAddress asked) {
        if (!(mount.next() instanceof NextStart.Row(Plugin failed, _))) {
            return Stream.empty();
        }
        boolean restored =
                responding.getOrDefault(mount.location(), List.of()).stream()
                        .filter(row -> row.node().equals(asked))
                        .flatMap(row -> files.rival(failed, row.running().version()).stream())
                        .anyMatch(old -> files.nothingSince(failed, old, node, asked));
        if (!restored) {
            return Stream.empty();
        }
        return failures.getOrDefault(mount.location(), List.of()).stream()
                .filter(f -> f.node().is(node, asked) && f.tried(failed.build()));
    }
}
