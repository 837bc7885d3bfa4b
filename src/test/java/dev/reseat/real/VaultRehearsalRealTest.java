package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.reload.rehearsal.StartText;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedVault;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tries a new version on HashiCorp Vault, where only the active node runs plugins.
@SharedVault
class VaultRehearsalRealTest {
    private static final PluginFile NEW = LabPlugins.engine("v1.1.0");

    private final MemoryTemporaryMounts kept = new MemoryTemporaryMounts();

    @BeforeEach
    void mount(RaftCluster cluster) {
        // A busy machine can cost a node its lead.
        cluster.settled();
        cluster.setUp().mount("rehearsed", LabPlugins.engine("v1.0.0"));
        cluster.install(NEW);
        cluster.setUp().tune("rehearsed", "v1.1.0");
    }

    @AfterEach
    void unmount(RaftCluster cluster) {
        cluster.api().delete("sys/mounts/rehearsed").ok();
    }

    /// Returns the only outcome and the first check of a plan that knows it.
    private Check rehearse(RaftCluster cluster, Class<? extends Outcome> expected) {
        long process = cluster.setUp().info("rehearsed").pid();
        try (Operator operator = Operator.at(cluster)) {
            ReloadPlan plan = operator.plan(Operator.mounts("rehearsed/"), ReloadScope.LOCAL);
            RehearsalResult result = operator.rehearse(plan, kept);
            assertEquals("", result.left());
            assertEquals(1, result.findings().size());
            assertInstanceOf(expected, result.findings().getFirst().outcome());
            assertEquals(List.of(), kept.all());
            assertEquals(process, cluster.setUp().info("rehearsed").pid());
            return StartText.evidence(plan, StartText.known(plan, result, RehearsalResult.NONE))
                    .checks()
                    .getFirst();
        }
    }

    @Test
    void aVersionThatStartsNamesTheOnlyNodeThatWasTried(RaftCluster cluster) {
        Check check = rehearse(cluster, Starts.class);

        assertEquals(Check.Level.PASS, check.level());
        assertTrue(check.text().startsWith("v1.1.0 starts on "), check::text);
        assertTrue(!check.text().contains("all"), check::text);
    }

    @Test
    void aMissingProgramIsFound(RaftCluster cluster) {
        NEW.removeFrom(cluster.active().pluginDirectory());
        try {
            Check check = rehearse(cluster, WouldFail.class);

            assertTrue(check.fails());
            assertTrue(check.text().contains("didn’t find the program"), check::text);
        } finally {
            NEW.installInto(cluster.active().pluginDirectory());
        }
    }
}
