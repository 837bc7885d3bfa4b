package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.Steering;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Returns to the old version after a new one failed.
@SharedCluster
class GoBackRealTest {
    @Test
    void aMountThatANewVersionTookDownRunsTheOldOneAgain(RaftCluster cluster) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        cluster.mount("returning", LabPlugins.engineWithoutSharing("v1.0.0"));
        cluster.setUp().tune("returning", "v1.1.0");
        cluster.nodes().forEach(n -> next.steer(n.pluginDirectory(), Steering.asBuilt().exits(7)));
        try (Operator operator = Operator.at(cluster)) {
            ReloadRun failed =
                    operator.run(operator.plan(Operator.mounts("returning/"), ReloadScope.GLOBAL));
            assertEquals(Verdict.Word.FAILED, failed.verdict().orElseThrow().word());
            cluster.settled();
            NextStep back = EndedRuns.nextSteps(failed, operator.read()).getLast();
            assertEquals(NextStep.Kind.GO_BACK, back.kind());
            assertEquals("v1.0.0", back.version());

            operator.cluster().clearCaches();
            ReloadRun healed = operator.run(operator.plan(Plans.choice(back)));

            // A standby that never tried the new version restarts the same binary, which leaves no
            // trace.
            for (int node = 0; node < 3; node++) {
                CellState state = healed.cells().at(0, node).state();
                assertTrue(
                        state instanceof CellState.Verified
                                || state.detail().startsWith("was already running v1.0.0")
                                || state.detail().startsWith("same binary"),
                        state::toString);
            }
            for (ServerNode node : cluster.nodes()) {
                assertEquals(
                        "v1.0.0",
                        cluster.api(node)
                                .get("returning/info")
                                .ok()
                                .data()
                                .path("version")
                                .asString());
            }
        } finally {
            cluster.nodes().forEach(n -> next.unsteer(n.pluginDirectory()));
        }
    }

    /// The path for auth methods that needs no `sudo`.
    @Test
    void theVersionOfAnAuthMethodIsSetByTheSamePath(RaftCluster cluster) {
        cluster.mount("crew", LabPlugins.auth("v1.0.0"));
        cluster.install(LabPlugins.auth("v1.1.0"));
        try (Operator operator = Operator.at(cluster)) {
            ReloadRun run =
                    operator.run(
                            operator.plan(
                                    new ReloadChoice(
                                            Operator.mounts("auth/crew/"),
                                            ReloadScope.GLOBAL,
                                            Pace.CAREFUL,
                                            List.of(),
                                            "v1.1.0")));

            assertEquals(
                    "1 mount now runs v1.1.0 on 3 nodes.", run.verdict().orElseThrow().sentence());
        } finally {
            // It would be down once another test removes this version from the catalog.
            cluster.api().delete("sys/auth/crew").ok();
        }
    }
}
