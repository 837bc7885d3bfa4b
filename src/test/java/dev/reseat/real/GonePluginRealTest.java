package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A mount whose plugin the server no longer has, as after moving from Vault to OpenBao.
@SharedCluster
class GonePluginRealTest {
    private static final MountPath MOUNT = new MountPath("gone/");

    @Test
    void aMountThatLostItsPluginIsDownAndMovesToTheSuccessor(RaftCluster cluster) {
        PluginFile lab = LabPlugins.engineWithoutSharing("v1.0.0");
        PluginFile builtin =
                new PluginFile(lab.type(), "nomad", "", LabPlugins.engineWithoutSharing("").file());
        PluginFile successor = new PluginFile(lab.type(), "nomad", lab.version(), lab.file());

        cluster.install(builtin);
        cluster.mount("gone", builtin);
        cluster.api().delete("sys/plugins/catalog/secret/nomad").ok();
        try (Operator operator = Operator.at(cluster)) {
            // as after an upgrade or a failover, the server can't start it
            cluster.api()
                    .post(
                            "sys/plugins/reload/backend",
                            Map.of("mounts", List.of("gone/"), "scope", "global"));
            cluster.setUp().register(successor);
            cluster.settled();

            Assessment now = Assessment.of(operator.read());
            Assessed gone = now.mount(MOUNT).orElseThrow();
            assertTrue(gone.down(), gone.state()::toString);
            NextStep step =
                    (NextStep)
                            Plans.advice(now, List.of(MOUNT))
                                    .steps()
                                    .recommended()
                                    .orElseThrow()
                                    .step();
            assertEquals(successor.version(), step.version());
            ReloadRun run = operator.run(operator.plan(Plans.choice(step)));
            new Findings(run).is(Verdict.Word.VERIFIED);
        } finally {
            cluster.nodes().forEach(n -> builtin.removeFrom(n.pluginDirectory()));
            cluster.api().delete("sys/mounts/gone").ok();
            cluster.api().delete("sys/plugins/catalog/secret/nomad?version=v1.0.0").ok();
        }
    }
}
