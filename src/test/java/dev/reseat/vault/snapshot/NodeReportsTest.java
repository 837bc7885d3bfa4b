package dev.reseat.vault.snapshot;

import static dev.reseat.fakes.Example.BAO_2_4;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.build;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeReportsTest {
    private static final PluginBuild V1 = build("v1.0.0");
    private static final PluginBuild V2 = build("v2.0.0");

    private static NodeReport own(int node, PluginBuild runs) {
        return new NodeReport(
                Example.node("bao-" + node, node == 0 ? NodeRole.ACTIVE : NodeRole.STANDBY),
                new NodeReport.Said.Read(
                        new MountReading.Own(runs, runs.version(), ""), Example.START));
    }

    private static NodeReport awaited(int node) {
        return new NodeReport(own(node, V1).node(), new NodeReport.Said.Awaited());
    }

    private static NodeReports words(NodeReport... all) {
        return new NodeReports(List.of(all));
    }

    @Test
    void agreementIsSaidOfThoseThatSpokeOnly() {
        assertEquals("All 2 nodes run v1.0.0.", words(own(0, V1), own(1, V1)).sentence());
        assertEquals(
                "2 nodes report v1.0.0.", words(own(0, V1), own(1, V1), awaited(2)).sentence());
        assertEquals("bao-0 runs v1.0.0.", words(own(0, V1), awaited(1)).sentence());
        assertEquals("", words(awaited(0)).sentence());
    }

    @Test
    void driftNamesTheNodes() {
        NodeReports drift = words(own(0, V2), own(1, V1), own(2, V2));
        assertTrue(drift.drift());
        assertEquals("bao-0 and bao-2 run v2.0.0, bao-1 runs v1.0.0.", drift.sentence());
    }

    @Test
    void theHashTellsBuildsOfOneVersionApart() {
        PluginBuild other = build("v1.0.0", "abcdef0123456789");
        assertEquals(
                "bao-0 runs v1.0.0 with sha256 "
                        + V1.shortSha()
                        + "…, bao-1 runs v1.0.0 with sha256 abcdef01….",
                words(own(0, V1), own(1, other)).sentence());
    }

    @Test
    void aFailedReloadIsNotPassedOffAsARunningVersion() {
        assertEquals(
                "bao-0 runs v1.0.0 with sha256 "
                        + V1.shortSha()
                        + "…, bao-1 runs v1.0.0 without a sha256.",
                words(own(0, V1), own(1, build("v1.0.0", ""))).sentence());
    }

    @Test
    void manyNodesAreCountedAfterTheFirst() {
        NodeReport[] all =
                IntStream.range(0, 9)
                        .mapToObj(i -> own(i, i == 8 ? V2 : V1))
                        .toArray(NodeReport[]::new);
        assertEquals(
                "bao-0, bao-1, bao-2 and 5 more run v1.0.0, bao-8 runs v2.0.0.",
                words(all).sentence());
    }

    @Test
    void nobodyIsAskedWhoseAnswerWouldProveNothing() {
        Node active = Example.node("bao-0", NodeRole.ACTIVE);
        Node standby = Example.node("bao-1", NodeRole.STANDBY);
        assertEquals(Optional.empty(), noWord(BAO_2_7, standby, Example.threeNodes()));
        assertEquals(Optional.empty(), noWord(BAO_2_4, active, Example.threeNodes()));
        assertEquals(
                Optional.of("standbys of this server don’t run plugins"),
                noWord(BAO_2_4, standby, Example.threeNodes()));
        assertEquals(Optional.empty(), noWord(ENTERPRISE, active, Example.threeNodes()));
        assertTrue(
                noWord(ENTERPRISE, standby, Example.threeNodes())
                        .orElseThrow()
                        .contains("replicated"));
        Node sealed =
                Example.node("bao-2", NodeRole.STANDBY)
                        .answered(
                                Example.address("bao-2"),
                                NodeRole.STANDBY,
                                SealStatus.SEALED,
                                "2.7.2");
        assertEquals(
                Optional.of("it is sealed and runs no plugins"),
                noWord(BAO_2_7, sealed, List.of(active, sealed)));
        Node behindTheSame = standby.named("bao-9");
        assertTrue(
                noWord(BAO_2_7, standby, List.of(standby, behindTheSame))
                        .orElseThrow()
                        .contains("several nodes"));
    }

    private static Optional<String> noWord(ServerTraits traits, Node node, List<Node> nodes) {
        ClusterSnapshot snapshot =
                Example.snapshot(traits, List.of(), List.of()).withNodes(Example.known(nodes));
        return NodeReport.noWord(node, snapshot);
    }
}
