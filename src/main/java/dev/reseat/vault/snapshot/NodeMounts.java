package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Mounts that one node doesn't run as it should.
///
/// @param down paths of those that serve no requests there
/// @param different paths of those that run another build than at the active node
/// @param unanswered paths of those of which no probe shows whether they respond there
public record NodeMounts(List<String> down, List<String> different, List<String> unanswered) {
    public static final NodeMounts NONE = new NodeMounts(List.of(), List.of(), List.of());

    /// Groups the mounts by the name of the node.
    ///
    /// @param down more mounts that are down, with the names of the nodes
    static Map<String, NodeMounts> of(
            List<Assessed> mounts,
            Map<MountLocation, List<String>> down,
            Map<MountLocation, MountState.Unanswered> unanswered) {
        Map<String, NodeMounts> found = new HashMap<>();
        for (Assessed a : mounts) {
            if (a.state() instanceof MountState.Down d) {
                d.nodes().forEach(n -> at(n, found).down().add(a.location().fullPath()));
            } else if (a.state() instanceof MountState.Differs d) {
                d.nodes().forEach(n -> at(n, found).different().add(a.location().fullPath()));
            }
        }
        down.forEach(
                (mount, nodes) -> nodes.forEach(n -> at(n, found).down().add(mount.fullPath())));
        unanswered.forEach((mount, state) ->
                state.nodes().forEach(n -> at(n, found).unanswered().add(mount.fullPath())));
        return found;
    }

    private static NodeMounts at(String node, Map<String, NodeMounts> found) {
        return found.computeIfAbsent(
                node, _ -> new NodeMounts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }
}
