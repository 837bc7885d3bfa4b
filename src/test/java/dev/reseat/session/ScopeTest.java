package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScopeTest {
    /// The last of its five nodes doesn't answer.
    private final ClusterSnapshot snapshot = SampleCluster.full();

    private static List<NodeAddress> nodes(int... places) {
        return IntStream.of(places).mapToObj(i -> SampleNodes.node(i).asked()).toList();
    }

    @Test
    void nodeByNodeTakesTheNamedNodesOrElseAllInService() {
        assertEquals(nodes(0, 1, 2, 3), Scope.NODE_BY_NODE.nodes(nodes(), snapshot));
        assertEquals(nodes(2, 4), Scope.NODE_BY_NODE.nodes(nodes(2, 4), snapshot));
        assertEquals(nodes(), Scope.THIS_NODE.nodes(nodes(), snapshot));
        assertEquals(nodes(), Scope.GLOBAL.nodes(nodes(2), snapshot));
    }

    @Test
    void standbysThatForwardAreNotBlamedOnTheServersVersion() {
        ServerTraits forwarding =
                Example.BAO_2_7.withStandbys(ServerTraits.Standbys.RUN_NO_PLUGINS);
        assertEquals(
                Optional.of(
                        "The standbys of this cluster run no plugins, as with disable_standby_reads."),
                Scope.NODE_BY_NODE.objection(forwarding));
        assertEquals(
                Optional.of("Vault Community runs plugins on the active node only."),
                Scope.NODE_BY_NODE.objection(Example.VAULT_1_20));
    }
}
