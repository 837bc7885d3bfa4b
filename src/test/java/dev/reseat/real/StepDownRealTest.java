package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// On OpenBao 2.6, a mount that was dead at unsealing answers after a reload, but saves nothing until another node is active.
@RealServer
@RealPlugins
@Order(1) // starts first, because it takes longest
class StepDownRealTest {
    @Test
    void anotherActiveNodeLetsTheMountSaveAgain() {
        PluginFile program = LabPlugins.engineWithoutSharing("v1.0.0");
        try (RaftCluster cluster =
                RaftCluster.start("step-down-test", BaoBinary.version("2.6.2"), "")) {
            cluster.install(program);
            cluster.mount("stuck", program);
            deadAtUnsealing(cluster, program);
            ServerNode before = cluster.active();
            try (Operator operator = Operator.at(before.address(), cluster.rootToken())) {
                ReloadRun run =
                        operator.run(operator.plan(Operator.mounts("stuck/"), ReloadScope.LOCAL));
                assertTrue(
                        run.verdict().orElseThrow().sentence().contains("can’t save anything"),
                        run.verdict()::toString);
                assertNotEquals(200, put(cluster) / 100 * 100);
                NextStep next = EndedRuns.nextSteps(run).getFirst();
                assertEquals(NextStep.Kind.STEP_DOWN, next.kind());

                ReloadRun cured =
                        operator.run(
                                operator.plan(new ReloadTarget.ActiveNode(), ReloadScope.LOCAL));

                String sentence = cured.verdict().orElseThrow().sentence();
                assertTrue(sentence.contains(" is active now"), sentence);
                assertNotEquals(before, cluster.active());
                assertEquals(200, put(cluster) / 100 * 100);
            }
        }
    }

    private static int put(RaftCluster cluster) {
        return cluster.api().put("stuck/put/word", Map.of("v", "hello")).status();
    }

    private static void deadAtUnsealing(RaftCluster cluster, PluginFile program) {
        cluster.nodes()
                .forEach(n -> program.steer(n.pluginDirectory(), Steering.asBuilt().exits(7)));
        ServerNode led = cluster.active();
        cluster.stop(led);
        cluster.active();
        cluster.start(led);
        cluster.settled();
        cluster.nodes().forEach(n -> program.unsteer(n.pluginDirectory()));
    }
}
