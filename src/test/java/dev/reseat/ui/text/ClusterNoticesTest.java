package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterNoticesTest {
    private static List<String> said(ClusterSnapshot snapshot) {
        return ClusterNotices.of(snapshot).stream().map(Notice::sentence).toList();
    }

    @Test
    void whatMayNotBeReadIsSaidWithTheMissingRight() {
        List<String> said = said(SampleCluster.denied());
        assertEquals(
                "The catalog can’t be read: the token lacks read on sys/plugins/catalog.",
                said.getFirst());
        assertTrue(
                said.contains("Auth mounts can’t be read: the token lacks read on sys/auth."),
                said::toString);
    }

    @Test
    void whatIsKnownOrAwaitedNeedsNoMessage() {
        assertEquals(List.of(), said(SampleCluster.full()));
        assertEquals(List.of(), said(SampleCluster.awaited()));
    }

    @Test
    void aMemberThatTheListOfNodesLacksIsSaid() {
        assertEquals(
                List.of(
                        "bao-4 (bao-4.eu.example.com:8201) is a raft member but is missing from the cluster’s"
                                + " node list."),
                said(SampleCluster.fourNodes()));
    }

    @Test
    void aListThatTheTokenMayNotReadLacksNoMember() {
        ClusterSnapshot four = SampleCluster.fourNodes();
        List<Node> active = four.active().stream().toList();

        List<String> said = said(four.withNodes(Example.partial(active, "read on sys/ha-status")));

        assertEquals(1, said.size(), said::toString);
        assertTrue(said.getFirst().contains("the token lacks read"), said::toString);
    }

    private static Optional<String> noActive(Part<List<Node>> nodes) {
        return ClusterNotices.noActiveNode(Assessment.of(SampleCluster.full().withNodes(nodes)))
                .map(Notice::sentence);
    }

    @Test
    void aClusterOfStandbysIsSaidToHaveNoActiveNode() {
        Node one = Example.node("bao-0", NodeRole.STANDBY);
        Node two = Example.node("bao-1", NodeRole.STANDBY);
        assertEquals(
                Optional.of("No node is active, so the cluster saves nothing."),
                noActive(Example.known(List.of(one, two))));
        assertEquals(
                Optional.of("None of the nodes that answer is active."),
                noActive(Example.known(List.of(one, two.failed(Example.refused())))));
    }

    @Test
    void noActiveNodeIsMissedWithoutEvidence() {
        Node standby = Example.node("bao-1", NodeRole.STANDBY);
        Node hidden = Example.node("bao-0", NodeRole.ACTIVE).failed(Example.refused());
        assertEquals(Optional.empty(), noActive(Example.known(List.of(hidden, standby))));
        assertEquals(
                Optional.empty(),
                noActive(Example.partial(List.of(standby), "read on sys/ha-status")));
        assertEquals(
                Optional.empty(),
                noActive(Example.known(List.of(standby.failed(Example.refused())))));
        assertEquals(
                Optional.empty(),
                noActive(Example.known(List.of(Example.node("alone", NodeRole.UNKNOWN)))));
        assertEquals(Optional.empty(), noActive(Example.known(List.of())));
    }
}
