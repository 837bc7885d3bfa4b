package dev.reseat.client.nodes;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import dev.reseat.wave.Lanes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Checks if standbys that could answer for themselves do so. An administrator can disable it, and a standby whose setup
/// failed never starts to. Both then forward everything (recorded as "forwarding-standby-mounts-no-forwarding"), and only
/// the active node runs plugins.
public final class StandbyReads {
    private final ReadClient client;
    private final Map<NodeAddress, Boolean> forwarding = new ConcurrentHashMap<>();

    /// Creates it for one reading of the nodes.
    public StandbyReads(ReadClient client) {
        this.client = client;
    }

    /// Asks standbys while their health is still being read, so that [#correct] needs no round trip.
    public void askAhead(ServerTraits byVersion, List<NodeAddress> standbys) {
        if (byVersion.standbys() == Standbys.ANSWER_FOR_THEMSELVES) {
            new Lanes().each(standbys, at -> forwarding.put(at, forwards(at)));
        }
    }

    /// Returns the corrected traits. Changes them only if all reachable standbys forward requests. Without a standby there
    /// is no evidence.
    public ServerTraits correct(ServerTraits byVersion, List<Node> nodes, NodeAddress entry) {
        if (byVersion.standbys() != Standbys.ANSWER_FOR_THEMSELVES) {
            return byVersion;
        }
        List<Node> standbys =
                nodes.stream()
                        .filter(n ->
                                n.role() == NodeRole.STANDBY && n.seal() == SealStatus.UNSEALED)
                        .toList();
        // Without a route to any node, Reseat reads through a standby whose name is unknown.
        boolean unnamed =
                !nodes.isEmpty() && nodes.stream().allMatch(Node::unrouted) && isStandby(entry);
        List<Boolean> passOn =
                new Lanes()
                        .map(
                                unnamed
                                        ? List.of(entry)
                                        : standbys.stream().map(Node::asked).toList(),
                                at ->
                                        Optional.ofNullable(forwarding.get(at))
                                                .orElseGet(() -> forwards(at)));
        boolean all = !passOn.isEmpty() && passOn.stream().allMatch(b -> b);
        return all ? byVersion.withStandbys(Standbys.RUN_NO_PLUGINS) : byVersion;
    }

    private boolean isStandby(NodeAddress at) {
        try {
            return ServerFacts.role(client.health(at)) == NodeRole.STANDBY;
        } catch (RequestFailedException _) {
            return false;
        }
    }

    /// Returns true if the standby would forward a request. Sends no token, because a standby redirects before it checks
    /// one.
    private boolean forwards(NodeAddress standby) {
        try {
            ReadRequest q = ReadRequest.get(standby, "sys/internal/ui/mounts").unforwarded();
            return client.askWithoutToken(q).status() == 307;
        } catch (RequestFailedException u) {
            return false;
        }
    }
}
