package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The standbys that have a mount at another path than the active node. `sys/remount` doesn't reach them until they restart
/// (observed with OpenBao 2.6.2 and 2.7.2).
///
/// @param byMount by the mount's present path
public record MissedMoves(Map<MountLocation, List<Behind>> byMount) {
    public static final MissedMoves NONE = new MissedMoves(Map.of());

    /// A standby that has missed a move.
    ///
    /// @param standby its name
    /// @param from the path at which it still has the mount
    public record Behind(String standby, MountPath from) {}

    public MissedMoves {
        byMount = Map.copyOf(byMount);
    }

    /// Names the standbys that don't know the present path of a mount.
    public List<String> of(MountLocation mount) {
        return byMount.getOrDefault(mount, List.of()).stream().map(Behind::standby).toList();
    }

    /// Says where those standbys still have a mount. Empty if all know its path.
    public Optional<String> sentence(MountLocation mount) {
        return Optional.ofNullable(byMount.get(mount))
                .map(behind ->
                        "Its move from %s hasn’t reached %s, where it responds at its new path only after a restart."
                                .formatted(
                                        behind.getFirst().from(), NodeReports.joined(of(mount))));
    }
}
