package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.vault.snapshot.ClusterSnapshot;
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
}
