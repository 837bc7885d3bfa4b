package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// OpenBao behind a forward to one standby.
@Tag("pictures")
class RoutePicturesTest {
    private static final NodeAddress FORWARD = new NodeAddress("https://localhost:8200");

    static ClusterSnapshot behindForward() {
        ClusterSnapshot whole = new LivingCluster(Example.BAO_2_7, 8, new FakeClock()).snapshot();
        return whole.withNodes(
                whole.nodes()
                        .map(nodes ->
                                nodes.stream()
                                        .map(n ->
                                                n.name().equals("bao-1")
                                                        ? n.routed(FORWARD, Node.Way.OWN)
                                                        : Node.listed(
                                                                        n.name(),
                                                                        n.apiAddress(),
                                                                        n.role(),
                                                                        n.version(),
                                                                        n.active()
                                                                                ? null
                                                                                : SampleNodes.echo(
                                                                                        0),
                                                                        n.clusterAddress())
                                                                .routed(
                                                                        n.apiAddress(),
                                                                        Node.Way.NONE)
                                                                .failed(
                                                                        new VaultFailure
                                                                                .Unreachable(
                                                                                new FailedRequest(
                                                                                        "GET",
                                                                                        n
                                                                                                .apiAddress(),
                                                                                        "/v1/sys/health"),
                                                                                "no such host")))
                                        .toList()));
    }

    private static SampleWindow window() {
        return SampleWindow.staging(behindForward()).go(Screen.BOARD);
    }

    private static void choose(SampleWindow window) {
        window.choose(behindForward().mounts().stream().map(Mount::path).limit(2).toList());
    }

    @TestFactory
    Stream<DynamicTest> pictures() {
        return Stream.of(
                picture(
                        "route-details",
                        RoutePicturesTest::window,
                        w -> w.press("#window-routes-open"),
                        "bao-0, bao-2 aren’t reachable from here",
                        "Why is it not reachable from here?",
                        "Use Kubernetes or SSH…"),
                small(
                        "route-given",
                        RoutePicturesTest::window,
                        w -> {
                            w.press("#window-routes-open")
                                    .write("#details-route-address", "https://localhost:8201")
                                    .press("#details-route-use");
                            assertEquals(
                                    Map.of("bao-0", new NodeAddress("https://localhost:8201")),
                                    w.cluster.routes());
                        }),
                picture(
                        "route-refused",
                        RoutePicturesTest::window,
                        w -> {
                            w.press("#window-routes-open")
                                    .write(
                                            "#details-route-address",
                                            "http://bao-0.example.com:8200")
                                    .press("#details-route-use");
                            assertEquals(Map.of(), w.cluster.routes());
                        },
                        "Use https, because your token goes to this address too."),
                picture(
                        "route-nodes",
                        RoutePicturesTest::window,
                        w -> w.go(Screen.NODES),
                        "no route"),
                picture(
                        "route-plan",
                        RoutePicturesTest::window,
                        RoutePicturesTest::choose,
                        "Reseat can’t check bao-0, bao-2 (not reachable from here)"));
    }
}
