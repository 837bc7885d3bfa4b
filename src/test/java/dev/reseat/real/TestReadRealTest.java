package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.Steering;
import org.junit.jupiter.api.Test;

/// Compares a read that the user named before and after a reload, on each node.
@SharedCluster
class TestReadRealTest {
    /// Standbys of OpenBao 2.7.2 start a version as soon as a mount is set to it. So only the active node can show a read that
    /// worked before this reload.
    @Test
    void aVersionThatRunsButNoLongerWorksIsAFailure(RaftCluster cluster) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        ServerNode active = cluster.active();
        cluster.mount("proof", LabPlugins.engineWithoutSharing("v1.0.0"));
        cluster.setUp().tune("proof", "v1.1.0");
        next.steer(active.pluginDirectory(), Steering.asBuilt().failsToAnswer("no key"));
        try (Operator operator = Operator.at(active.address(), cluster.rootToken())) {
            ReloadRun broken = run(operator);

            Verdict verdict = broken.verdict().orElseThrow();
            assertEquals(Verdict.Word.PARTIAL, verdict.word(), verdict.sentence());
            assertEquals(
                    new CellState.Failed("proof/info worked before and now fails: no key"),
                    broken.cells().at(0, 0).state());
            assertEquals(1, broken.cells().counts().failed());
            assertTrue(
                    verdict.beside().contains("Still works: proof/info on 2 nodes."),
                    verdict.beside());

            next.unsteer(active.pluginDirectory());
            String healed = run(operator).verdict().orElseThrow().beside();
            assertTrue(healed.contains("Still works: proof/info on 3 nodes."), healed);
        } finally {
            next.unsteer(active.pluginDirectory());
        }
    }

    private static ReloadRun run(Operator operator) {
        return operator.run(operator.planWithTests(Operator.mounts("proof/"), ReloadScope.GLOBAL));
    }
}
