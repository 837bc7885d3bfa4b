package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Reads a single mount, as for the open one.
@SharedCluster
class SingleMountsRealTest {
    private static final List<MountPath> MOUNTS =
            List.of(
                    new MountPath("single/docs/"),
                    new MountPath("auth/single/staff/"),
                    new MountPath("single/kv/"));

    @BeforeAll
    static void mount(RaftCluster cluster) {
        cluster.mount("single/docs", LabPlugins.engine("v1.0.0"));
        cluster.mount("single/staff", LabPlugins.auth("v1.0.0"));
        cluster.setUp().mountBuiltin("single/kv", "kv");
        cluster.setUp().tune("single/docs", "v1.1.0");
    }

    @Test
    void eachSaysWhatTheWholeTableSays(RaftCluster cluster) {
        try (Operator operator = Operator.at(cluster)) {
            int compared = 0;
            for (Mount m : operator.read().mounts()) {
                if (m.running() != null && MOUNTS.contains(m.path())) {
                    assertEquals(
                            new MountReading.Own(m.running(), m.configuredVersion(), m.accessor()),
                            operator.cluster().readMount(operator.cluster().entry(), m.path()));
                    compared++;
                }
            }
            assertEquals(MOUNTS.size(), compared);
            MountReading.Own tuned =
                    assertInstanceOf(
                            MountReading.Own.class,
                            operator.cluster()
                                    .readMount(operator.cluster().entry(), MOUNTS.getFirst()));
            assertEquals(
                    new PluginBuild("v1.0.0", LabPlugins.engine("v1.0.0").sha256()),
                    tuned.running());
            assertEquals("v1.1.0", tuned.configuredVersion());
        }
    }
}
