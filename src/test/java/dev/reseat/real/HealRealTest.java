package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.plugins.MountPath;
import org.junit.jupiter.api.Test;

/// Repairs what a failed reload left behind, at the node where it is down.
@SharedCluster
class HealRealTest {
    private static final String RELOAD = "sys/plugins/reload/backend";

    @Test
    void aMountThatIsDownAtOneStandbyIsReloadedThereAlone(RaftCluster cluster) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        ServerNode standby = cluster.standbys().getFirst();
        cluster.mount("sick", LabPlugins.engineWithoutSharing("v1.0.0"));
        cluster.setUp().tune("sick", "v1.1.0");
        next.removeFrom(standby.pluginDirectory());
        try (Operator operator = Operator.at(cluster)) {
            ReloadRun failed =
                    operator.run(operator.plan(Operator.mounts("sick/"), ReloadScope.GLOBAL));
            assertEquals(Verdict.Word.PARTIAL, failed.verdict().orElseThrow().word());
            NextStep heal = EndedRuns.nextSteps(failed).getFirst();
            assertEquals(
                    standby.address().toString(),
                    heal.nodes().getFirst().asked().value(),
                    failed.verdict()::toString);

            next.installInto(standby.pluginDirectory());
            // The standby restarts its core after the failure. The window, too, reads everything
            // again.
            cluster.settled();
            operator.cluster().clearCaches();
            long audited = standby.audit().size();
            ReloadRun healed = operator.run(operator.plan(Plans.choice(heal)));

            // The restarted node also lost the mounts of other tests that are set to this version.
            String sentence = healed.verdict().orElseThrow().sentence();
            assertTrue(
                    sentence.matches("\\d+ mounts? now runs? v1\\.1\\.0 on 1 node\\."), sentence);
            // Tests that share the cluster may have left mounts down at other nodes.
            assertTrue(
                    EndedRuns.nextSteps(healed).stream()
                            .noneMatch(step -> step.mounts().contains(new MountPath("sick/"))));
            assertEquals(
                    healed.plan().steps().size(),
                    standby.audit().requestsSince(audited, RELOAD).size());
            assertEquals(
                    "v1.1.0",
                    cluster.api(standby).get("sick/info").ok().data().path("version").asString());
        } finally {
            next.installInto(standby.pluginDirectory());
        }
    }
}
