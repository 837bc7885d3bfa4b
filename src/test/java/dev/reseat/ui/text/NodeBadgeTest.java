package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeBadgeTest {
    private static final PluginBuild BUILD = Example.build("v1.0.0");

    private static BadgeText badge(int down) {
        List<Mount> mounts =
                IntStream.range(0, down)
                        .mapToObj(i -> Example.mount("docs-%04d/".formatted(i), "docs", BUILD))
                        .toList();
        Node node = Example.threeNodes().getLast();
        List<Row> rows =
                mounts.stream()
                        .map(m ->
                                new Row(
                                        node.asked(),
                                        new MountLocation(Namespace.ROOT, m.path()),
                                        "docs",
                                        BUILD,
                                        "backend is nil",
                                        false))
                        .toList();
        ClusterSnapshot snapshot =
                Example.snapshot(
                                Example.BAO_2_7,
                                mounts,
                                List.of(Example.row("docs/", "docs", BUILD)))
                        .withExternal(Example.known(new ExternalMounts(rows, List.of())));
        return NodeBadge.of(node, Assessment.of(snapshot));
    }

    @Test
    void itNamesWhatIsDown() {
        assertEquals("Not responding on this node: docs-0000/, docs-0001/.", badge(2).why());
    }

    @Test
    void aNodeThatReseatDoesNotAskNeedsAttentionOnceTheClusterMissesIt() {
        NodeAddress shared = Example.address("vault");
        Node dropped =
                Node.listed("bao-3", shared, NodeRole.STANDBY, "", null, "")
                        .failed(new VaultFailure.AddressShared(Example.tried()));
        List<Node> nodes =
                Stream.concat(Example.threeNodes().stream(), Stream.of(dropped)).toList();
        ClusterSnapshot snapshot =
                Example.snapshot(Example.BAO_2_7, List.of(), List.of())
                        .withNodes(Example.known(nodes));

        assertEquals(Tone.ATTENTION, NodeBadge.of(dropped, Assessment.of(snapshot)).tone());
    }

    @Test
    void aHeartbeatIsLateByItsAgeWhateverThisComputersClockSays() {
        Instant behind = Example.START.minusSeconds(20);
        Instant ahead = Example.START.plusSeconds(20);

        assertEquals(Tone.SUCCESS, echoed(behind, 4).tone());
        assertEquals(
                new BadgeText("late heartbeat", Tone.ATTENTION, "16 s ago"), echoed(ahead, 16));
    }

    private static BadgeText echoed(Instant stamp, int age) {
        return NodeBadge.of(
                Example.threeNodes()
                        .getLast()
                        .echoed(new ServerTime(stamp, Duration.ofSeconds(age))));
    }

    /// A tooltip with thousands of paths would block the window while it is laid out.
    @Test
    void ofManyMountsItNamesTheFirst() {
        BadgeText badge = badge(2000);
        assertEquals("2,000 mounts down", badge.word());
        assertTrue(badge.why().endsWith("docs-0009/ and 1,990 more."), badge::why);
    }

    @Test
    void aNodeWhoseCertificateIsRejectedIsUncheckedWhileTheClusterHearsFromIt() {
        VaultFailure other =
                new VaultFailure.TlsFailed(
                        Example.tried(),
                        "it shows another certificate",
                        "",
                        "",
                        TlsCause.UNKNOWN_AUTHORITY);
        Node silent =
                Node.listed("bao-1", Example.tried().address(), NodeRole.STANDBY, "", null, "")
                        .failed(other);
        BadgeText heard =
                NodeBadge.of(silent.echoed(new ServerTime(Example.START, Duration.ofSeconds(2))));
        assertEquals(Tone.NEUTRAL, heard.tone());
        assertTrue(heard.why().contains("another certificate"), heard::why);
        assertTrue(NodeBadge.of(silent).bad());
    }
}
