package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.practice.state.Fault;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Runs the same plan on a real cluster and on its copy. No other test may change the cluster in between.
@RealServer
@RealPlugins
class CopyRealTest {
    private static final PluginFile OLD = LabPlugins.engineWithoutSharing("v1.0.0");
    private static final PluginFile NEW = LabPlugins.engineWithoutSharing("v1.1.0");
    private static final List<MountPath> MOUNTS =
            List.of(new MountPath("copied-a/"), new MountPath("copied-b/"));

    @Test
    void theCopyPredictsWhatTheRealClusterDoesAlsoWithoutAProgram() {
        try (RaftCluster cluster = RaftCluster.start("copy-test")) {
            cluster.install(OLD, NEW);
            compare(cluster, Optional.empty(), "VERIFIED: 2 mounts now run v1.1.0 on 3 nodes.");
            ServerNode lacking = cluster.standbys().getLast();
            NEW.removeFrom(lacking.pluginDirectory());
            compare(cluster, Optional.of(lacking), "PARTIAL: ");
        }
    }

    /// @param begins what both ends begin with
    private static void compare(RaftCluster cluster, Optional<ServerNode> lacking, String begins) {
        for (MountPath mount : MOUNTS) {
            String path = mount.value().replace("/", "");
            cluster.mount(path, OLD);
            cluster.setUp().tune(path, NEW.version());
        }
        try (PracticeHost practice = new PracticeHost();
                Operator real = Operator.at(cluster)) {
            Assessment before = Assessment.of(real.read());
            Map<String, String> faults =
                    lacking.map(n -> Map.of(name(before, n), Fault.LACKS_NEW_FILES.id()))
                            .orElse(Map.of());
            Practice.Started.At copy =
                    assertInstanceOf(
                            Practice.Started.At.class,
                            practice.start(
                                    new PracticeStart(
                                            "", practice.copy(before), faults, Optional.empty())));
            try (Operator predicted =
                    Operator.at(
                            URI.create(copy.server().address().value()), copy.token().reveal())) {
                List<String> happened = outcome(real);
                assertEquals(outcome(predicted), happened);
                assertTrue(happened.getFirst().startsWith(begins), happened::toString);
            }
        } finally {
            MOUNTS.forEach(
                    m -> cluster.api().delete("sys/mounts/" + m.value().replace("/", "")).ok());
        }
    }

    private static String name(Assessment cluster, ServerNode node) {
        return cluster.snapshot().nodes().known().orElseThrow().stream()
                .filter(n -> n.asked().value().equals(node.address().toString()))
                .findFirst()
                .orElseThrow()
                .name();
    }

    /// Everything that the window says about the end of the run.
    private static List<String> outcome(Operator operator) {
        ReloadRun run =
                operator.run(
                        operator.plan(
                                new ReloadTarget.OfMounts(MOUNTS),
                                ReloadScope.GLOBAL,
                                Pace.CAREFUL));
        List<String> said = new ArrayList<>();
        Verdict verdict = run.verdict().orElseThrow();
        said.add(verdict.word() + ": " + verdict.sentence() + " " + verdict.beside());
        run.placedCells()
                .map(p ->
                        "%s %s %s"
                                .formatted(
                                        p.mount().path(),
                                        p.node().name(),
                                        p.cell().state().getClass().getSimpleName()))
                .forEach(said::add);
        operator.cluster().clearCaches();
        EndedRuns.nextSteps(run, operator.read())
                .forEach(s -> said.add(s.kind() + " " + s.mounts() + " " + s.version()));
        return said;
    }
}
