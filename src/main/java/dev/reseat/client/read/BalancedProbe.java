package dev.reseat.client.read;

import dev.reseat.client.nodes.NodesReader;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;

/// Probes a mount at an address. Where nodes that run plugins take turns, one answer says nothing about the others. So an external
/// mount is probed on several connections there, and is down if any node says so.
public record BalancedProbe(HttpConnection connection, NodesReader nodes, RevivedMounts revived) {
    /// Other clients take turns too, so one probe for each node would miss some.
    private static final int FOR_EACH_NODE = 3;

    /// Probes for a snapshot. After a gateway's limit it asks again, unless another node could answer then and hide a failure.
    Probe probeForSnapshot(NodeAddress at, MountLocation mount, boolean builtin) {
        if (builtin) {
            return revived.probeBuiltin(at, mount, nodes.hasOwnAddress(at));
        }
        return nodes.takingTurnsAt(at) == 1
                ? revived.repeating().probe(at, mount, nodes.hasOwnAddress(at))
                : probe(at, mount);
    }

    public Probe probe(NodeAddress at, MountLocation mount) {
        Probe first = revived.probe(at, mount, nodes.hasOwnAddress(at));
        int behind = nodes.takingTurnsAt(at);
        if (behind == 1
                || !(first instanceof Probe.Serves)
                || !revived.traits().othersRunPlugins()
                || connection.renewal().limited()) {
            return first;
        }
        NodeMountReader fresh = new NodeMountReader(revived.client().unpooled(), mount.namespace());
        if (fresh.read(at, mount.path()) instanceof MountReading.Own own
                && own.running().builtin()) {
            return first;
        }
        for (int i = 1; i < behind * FOR_EACH_NODE; i++) {
            Probe next = fresh.probe(at, mount.path());
            if (!(next instanceof Probe.Serves)) {
                return next;
            }
        }
        return first;
    }
}
