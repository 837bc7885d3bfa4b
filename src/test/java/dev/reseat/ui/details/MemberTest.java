package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Raft members that are missing from the list of nodes.
class MemberTest extends DetailsSetup {
    private static final DetailsTarget BAO_4 =
            new DetailsTarget.OfNode(new NodeAddress("bao-4.eu.example.com:8201"));

    private DetailsContent open(ClusterSnapshot snapshot) {
        snapshots.publish(snapshot);
        return open(BAO_4);
    }

    @Test
    void whatRaftSaysOfItIsShownAsRaftsWordNotAsGone() {
        MemberFacts bao4 = assertInstanceOf(MemberFacts.class, open(SampleCluster.fourNodes()));
        assertEquals("bao-4", bao4.name());
        assertEquals("not in the list of nodes", bao4.badge().word());
        assertTrue(bao4.why().contains("not from the node itself"), bao4.why());
        assertEquals(
                List.of(
                        "Raft ID: bao-4",
                        "Raft: follower, voter",
                        "Behind by: 292 entries",
                        "Autopilot: not healthy",
                        "Last contact: 38 s before the leader’s last check",
                        "Cluster address: bao-4.eu.example.com:8201",
                        "Last checked: " + SampleCluster.READ),
                bao4.facts().stream().map(f -> f.name() + ": " + f.value()).toList());
        assertEquals(List.of(), bao4.topics());
    }

    @Test
    void itIsANodeAgainOnceTheListHasIt() {
        open(SampleCluster.fourNodes());
        NodeFacts node = assertInstanceOf(NodeFacts.class, open(SampleCluster.full()));
        assertEquals("bao-4", node.node().name());
    }

    @Test
    void whereTheListMayNotBeReadItIsNotCalledMissingFromIt() {
        VaultFailure why =
                new VaultFailure.Denied(
                        new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/ha-status"),
                        new RequiredRight("read", "sys/ha-status"));
        ClusterSnapshot denied = SampleCluster.full().withNodes(new Part.Unreadable<>(why));
        MemberFacts bao4 = assertInstanceOf(MemberFacts.class, open(denied));
        assertEquals("unknown", bao4.badge().word());
        assertTrue(bao4.why().contains("Reseat can’t tell"), bao4.why());
        assertTrue(bao4.why().contains("lacks read on sys/ha-status"), bao4.why());
    }

    @Test
    void whatNeitherNamesIsGone() {
        snapshots.publish(SampleCluster.fourNodes());
        DetailsContent content =
                open(new DetailsTarget.OfNode(new NodeAddress("bao-9.eu.example.com:8201")));
        assertEquals("gone", assertInstanceOf(MissingItem.class, content).badge().word());
    }
}
