package dev.reseat.reload.memory;

import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Finds the mounts that show a restored file. A failed reload ends the old process, and Vault starts the old build again at the
/// next request. So if the mount works with that build, the shared file has held it since. Pure.
public final class RestoredFiles {
    private RestoredFiles() {}

    /// Selects those mounts at the active node.
    public static List<Assessed> shownBy(List<Assessed> mounts, Assessment now) {
        return now.snapshot()
                .active()
                .map(node -> shownBy(mounts, now, node.name(), node.asked()))
                .orElse(List.of());
    }

    /// Selects the mounts that are still set to the version that has failed on them at a node, and work there with the old one again.
    public static List<Assessed> shownBy(
            List<Assessed> mounts, Assessment now, String node, NodeAddress asked) {
        if (mounts.isEmpty()) {
            return List.of();
        }
        Map<MountLocation, List<FailedReload>> failures =
                now.failures()
                        .open()
                        .filter(f -> f.node().is(node, asked) && hadAnotherFile(f))
                        .collect(Collectors.groupingBy(FailedReload::mount));
        Map<MountLocation, String> working = new HashMap<>();
        for (ExternalMounts.Row row : now.snapshot().external().rows()) {
            if (row.node().equals(asked) && row.down().isEmpty() && row.unanswered().isEmpty()) {
                working.put(row.mount(), row.running().version());
            }
        }
        SharedFiles files = now.files();
        List<Assessed> found = new ArrayList<>();
        for (Assessed mount : mounts) {
            String version = working.get(mount.location());
            if (version == null || !(mount.next() instanceof NextStart.Row(Plugin set, _))) {
                continue;
            }
            Plugin old = files.rival(set, version).orElse(null);
            if (old != null
                    && failures.getOrDefault(mount.location(), List.of()).stream()
                            .filter(f -> f.tried(set.build()))
                            .anyMatch(f -> files.nothingSince(f.at(), set, old, node, asked))) {
                found.add(mount);
            }
        }
        return List.copyOf(found);
    }

    /// Returns true if the old build had lost both its process and its file. A wrong sum alone can mean that the new file is still
    /// to come, and a reload that was canceled, skipped or unanswered may have ended no process. So unknown words show nothing.
    private static boolean hadAnotherFile(FailedReload failure) {
        return switch (failure.sign()) {
            case DOWN -> true;
            case NAMED -> PluginErrorGuide.programEnded(failure.words());
            case SUSPECTED, UNANSWERED -> false;
        };
    }
}
