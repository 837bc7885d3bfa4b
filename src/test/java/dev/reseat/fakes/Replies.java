package dev.reseat.fakes;

import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Host;
import dev.reseat.vault.snapshot.ExternalMounts.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Snapshots in which a standby reports its health, but doesn't list its mounts.
public final class Replies {
    private Replies() {}

    public static ClusterSnapshot silent(ClusterSnapshot now, String node) {
        return with(now, new Host(node, Example.address(node), "no answer in 5 s", Reply.SILENCE));
    }

    public static ClusterSnapshot forwarding(ClusterSnapshot now, String node) {
        return with(now, new Host(node, Example.address(node), "it forwards", Reply.NOT_OWN));
    }

    private static ClusterSnapshot with(ClusterSnapshot now, Host host) {
        List<Host> hosts = new ArrayList<>(now.external().hosts());
        hosts.add(host);
        return now.withExternal(
                Example.known(
                        new ExternalMounts(
                                now.external().rows(), List.of(), Map.of(), 0, Set.of(), hosts)));
    }
}
