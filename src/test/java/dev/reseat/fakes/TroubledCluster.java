package dev.reseat.fakes;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.List;

/// The sample cluster with three kinds of trouble: `auth/corp-ci/` is down on one standby, `acme/` runs its old version on
/// another, and a third node is gone.
public final class TroubledCluster {
    private static final String NO_BACKEND =
            "no handler for route \"auth/corp-ci/login\". route entry found, but backend is nil.";

    private TroubledCluster() {}

    public static ClusterSnapshot snapshot() {
        ClusterSnapshot sample = SampleCluster.full();
        List<Row> rows = new ArrayList<>();
        for (Node node : sample.nodes().known().orElseThrow()) {
            if (node.failure().isEmpty()) {
                sample.mounts().stream()
                        .filter(Mount::external)
                        .forEach(m -> rows.add(row(sample, node, m)));
            }
        }
        return sample.withExternal(
                new Part.Known<>(new ExternalMounts(rows, List.of()), SampleCluster.READ));
    }

    private static Row row(ClusterSnapshot sample, Node node, Mount mount) {
        PluginBuild running = mount.running();
        boolean old = node.name().equals("bao-1") && mount.path().value().equals("acme/");
        boolean down = node.name().equals("bao-3") && mount.path().value().equals("auth/corp-ci/");
        return new Row(
                node.asked(),
                new MountLocation(sample.namespace(), mount.path()),
                mount.plugin(),
                old || running == null ? SampleCluster.ACME_OLD : running,
                down ? NO_BACKEND : "",
                false,
                "",
                mount.configuredVersion());
    }
}
