package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadEvent.Surveyed;
import dev.reseat.text.OneLine;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Mounts outside the plan, as surveyed before and after the reload.
///
/// @param before the survey before the first request; null if there was none
/// @param now the newest survey since; null if there is none
/// @param activeOnly true if both are about the active node, whichever it was then
public record OtherMounts(@Nullable Surveyed before, @Nullable Surveyed now, boolean activeOnly) {
    OtherMounts after(Surveyed event, boolean sent) {
        return sent
                ? new OtherMounts(before, event, activeOnly)
                : new OtherMounts(event, now, activeOnly);
    }

    /// Mounts that serve no requests and weren't already down before the reload.
    public List<DownMount> down() {
        if (now == null) {
            return List.of();
        }
        return now.down().stream().filter(d -> !wasDown(d.mount(), d.node())).toList();
    }

    /// Mounts that respond, although their start has failed.
    public List<DownMount> halfStarted() {
        return now == null ? List.of() : now.halfStarted();
    }

    /// Says what the survey couldn't check, as clauses.
    ///
    /// @param here the namespace of the run
    public List<String> unchecked(Namespace here) {
        Set<String> known =
                halfStarted().stream().map(d -> halfStarted(d, here)).collect(Collectors.toSet());
        return now == null
                ? List.of()
                : now.untold().stream().filter(c -> !known.contains(c)).toList();
    }

    /// Describes a half-started mount. A survey stores this among what it couldn't check, so never change the words.
    public static String halfStarted(DownMount d, Namespace here) {
        return "%s on %s answers, but its start failed: %s"
                .formatted(d.mount().seenFrom(here), d.node(), OneLine.of(d.words()));
    }

    /// Names the nodes at which such a mount should have answered, and told nothing.
    public List<String> silent() {
        return now == null ? List.of() : now.silent();
    }

    public boolean wasDown(MountLocation mount, String node) {
        return before != null
                && before.down().stream()
                        .anyMatch(b ->
                                b.mount().equals(mount) && (activeOnly || b.node().equals(node)));
    }
}
