package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// A mount without a clear answer, and one that no reload cures.
@Tag("pictures")
class UnknownPicturesTest {
    private static final DetailsTarget.OfMount ACME =
            new DetailsTarget.OfMount(MountPath.secret("acme"));

    @TestFactory
    Stream<DynamicTest> pictures() {
        return Stream.of(
                picture(
                        "unknown-details",
                        UnknownPicturesTest::limited,
                        w -> w.model.detailsHistory().open(ACME),
                        "can’t tell whether it responds on bao-1: the server’s rate limit",
                        "v1.5.0 · unknown"),
                small("unknown-board", UnknownPicturesTest::limited, w -> w.model.go(Screen.BOARD)),
                picture(
                        "unknown-board",
                        UnknownPicturesTest::limited,
                        w -> w.model.go(Screen.BOARD)),
                small(
                        "unknown-mounts",
                        UnknownPicturesTest::limited,
                        w -> w.model.go(Screen.MOUNTS),
                        "unknown on bao-1"),
                picture(
                        "tainted-details",
                        () ->
                                atOneNode(row ->
                                        row.withDown(
                                                "no handler for route \"acme/\". route entry is tainted.")),
                        w -> w.model.detailsHistory().open(ACME),
                        "No reload cures it."));
    }

    private static SampleWindow limited() {
        return atOneNode(row -> row.withUnanswered(VaultFailure.RATE_LIMITED));
    }

    private static SampleWindow atOneNode(UnaryOperator<Row> probed) {
        ClusterSnapshot sample = SampleCluster.reachable();
        List<Row> rows = new ArrayList<>();
        for (Node node : sample.nodes().known().orElseThrow()) {
            for (Mount m : sample.mounts().stream().filter(Mount::external).toList()) {
                Row row =
                        new Row(
                                node.asked(),
                                new MountLocation(sample.namespace(), m.path()),
                                m.plugin(),
                                Objects.requireNonNull(m.running()));
                boolean hit = node.name().equals("bao-1") && m.plugin().startsWith("acme");
                rows.add(hit ? probed.apply(row) : row);
            }
        }
        return SampleWindow.staging(
                sample.withExternal(Example.known(new ExternalMounts(rows, List.of()))));
    }
}
