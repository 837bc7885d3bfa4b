package dev.reseat.reload;

import dev.reseat.vault.snapshot.ProcessKey;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Evidence on whether a plan's programs start, from catalog reads and rehearsals at its nodes.
///
/// @param checks to show with the plan's own
/// @param start true if all new versions are known to start on each node, so that no general warning is needed
/// @param missing programs of other mounts that standbys lack: `corp-sso v0.9.2 on bao-3`
/// @param lacking the nodes that lack the file of a version which the plan itself doesn't start
/// @param notPermitted the running versions whose file some node may not read or execute
public record StartEvidence(
        List<Check> checks,
        boolean start,
        List<String> missing,
        Map<ProcessKey, List<PlannedNode>> lacking,
        Set<ProcessKey> notPermitted) {

    public static final StartEvidence NONE =
            new StartEvidence(List.of(), false, List.of(), Map.of(), Set.of());

    public StartEvidence with(Map<ProcessKey, List<PlannedNode>> withoutFile) {
        return new StartEvidence(checks, start, missing, withoutFile, notPermitted);
    }

    public List<PlannedNode> nodesLacking(ProcessKey version) {
        return lacking.getOrDefault(version, List.of());
    }

    public StartEvidence {
        checks = List.copyOf(checks);
        missing = List.copyOf(missing);
        lacking = Map.copyOf(lacking);
        notPermitted = Set.copyOf(notPermitted);
    }
}
