package dev.reseat.reload;

import java.util.List;

/// Evidence on whether a plan's programs start, from catalog reads and rehearsals at its nodes.
///
/// @param checks to show with the plan's own
/// @param start true if all new versions are known to start on each node, so that no general warning is needed
/// @param missing programs of other mounts that standbys lack: `corp-sso v0.9.2 on bao-3`
public record StartEvidence(List<Check> checks, boolean start, List<String> missing) {
    public StartEvidence {
        checks = List.copyOf(checks);
        missing = List.copyOf(missing);
    }
}
