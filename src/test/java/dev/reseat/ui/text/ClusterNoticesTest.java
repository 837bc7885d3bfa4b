package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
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

        List<String> said = said(four.withNodes(Example.partial(active, "read")));

        assertEquals(1, said.size(), said::toString);
        assertTrue(said.getFirst().contains("the token lacks read"), said::toString);
    }
}
