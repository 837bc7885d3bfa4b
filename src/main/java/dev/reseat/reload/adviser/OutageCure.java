package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.text.Plurals;
import java.util.List;

/// Says how to bring back standbys that have crashed. Tried on three nodes of OpenBao 2.7.2. Pure.
final class OutageCure {
    private OutageCure() {}

    /// Returns the steps outside Reseat, in their order.
    static List<ManualStep> of(ReloadEvent.Outage outage) {
        String nodes =
                outage.stopped().isEmpty()
                        ? "each node that has stopped"
                        : Plurals.some(outage.stopped());
        String cause =
                "Look for a panic in the server log of %s: a standby crashes at a write to a mount that is down there. Fix what keeps the plugin from starting."
                        .formatted(nodes);
        String otherwise =
                outage.leaderless()
                        ? " If you can’t, stop the clients that write to that mount: then the nodes may stay up, and you can go back."
                        : "";
        return List.of(
                new ManualStep(ManualStep.Kind.REMOVE_CAUSE, cause + otherwise),
                new ManualStep(
                        ManualStep.Kind.RESTART_SERVER,
                        "Start and unseal %s. While the cause remains, a node can crash at every start, also after you have gone back. Then check again, and reload this run’s mounts there."
                                .formatted(nodes)));
    }
}
