package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeNamesTest {
    private static final NodeNames NAMES =
            NodeNames.of(List.of("bao-1.eu.example.com", "bao-11.eu.example.com"));

    private static List<String> shortened(String... nodes) {
        return Stream.of(nodes).map(NodeNames.of(List.of(nodes))::shorten).toList();
    }

    @Test
    void onlyWholeLabelsThatAllNodesShareAreDropped() {
        assertEquals(List.of("a", "b"), shortened("a.eu.example.com", "b.eu.example.com"));
        assertEquals(List.of("a.eu", "a.us"), shortened("a.eu.example.com", "a.us.example.com"));
        assertEquals(List.of("a.west", "a.northwest"), shortened("a.west.net", "a.northwest.net"));
        assertEquals(List.of("vault"), shortened("vault.example.com"));
    }

    @Test
    void twoNodesNeverGetOneName() {
        assertEquals(List.of("a", "a.example.com"), shortened("a", "a.example.com"));
        assertEquals(List.of("a.example", "example"), shortened("a.example.com", "example.com"));
    }

    @Test
    void addressesStayWholeAndDoNotKeepNamesLong() {
        assertEquals(List.of("10.0.1.5", "10.1.1.5"), shortened("10.0.1.5", "10.1.1.5"));
        assertEquals(
                List.of("a", "10.0.1.5", "https://b.example.com:8200", "::1"),
                shortened("a.example.com", "10.0.1.5", "https://b.example.com:8200", "::1"));
    }

    @Test
    void namesInSentencesAreShortenedAndListedForTheTooltip() {
        String sentence = "Down on bao-11.eu.example.com, bao-1.eu.example.com.";
        assertEquals("Down on bao-11, bao-1.", NAMES.shorten(sentence));
        assertEquals("bao-11.eu.example.com\nbao-1.eu.example.com", NAMES.wholeIn(sentence));
    }

    @Test
    void otherHostsAddressesAndPathsStayWhole() {
        String text =
                "lb.eu.example.com, old-bao-1.eu.example.com, https://bao-1.eu.example.com, bao-1.eu.example.com:8200, me@bao-1.eu.example.com, bao-1.eu.example.com/, bao-1.eu.example.com.au";
        assertEquals(text, NAMES.shorten(text));
        assertEquals("", NAMES.wholeIn(text));
    }

    @Test
    void nodesAreInTheOrderOfTheirNamesWhicheverIsActive() {
        List<Node> listed =
                List.of(
                        SampleNodes.node(0).named("bao-10"),
                        SampleNodes.node(1).named("bao-2"),
                        SampleNodes.node(2).named("bao-1"));
        Assessment cluster = Assessment.of(SampleCluster.full().withNodes(Example.known(listed)));

        assertEquals(
                List.of("bao-1", "bao-2", "bao-10"),
                NodeNames.inOrder(cluster).stream().map(Node::name).toList());
    }
}
