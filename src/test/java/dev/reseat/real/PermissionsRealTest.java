package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.DocumentedPolicy;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Policies;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Each policy of `permissions.md` is enough for its task, and each line of the first is needed.
@SharedCluster
class PermissionsRealTest {
    private static final String FIRST = "Read and reload";

    private static Operator operator(RaftCluster cluster, String name, String policy) {
        return Operator.at(cluster.active().address(), Tokens.onAllNodes(cluster, name, policy));
    }

    @Test
    void theFirstPolicyReadsAndReloads(RaftCluster cluster) {
        cluster.mount("permitted", LabPlugins.engineWithoutSharing("v1.0.0"));
        try (Operator operator = operator(cluster, "first", Policies.of(FIRST))) {
            ClusterSnapshot read = operator.read();
            assertInstanceOf(Part.Known.class, read.catalog());
            assertInstanceOf(Part.Known.class, read.secrets());
            assertInstanceOf(Part.Known.class, read.auths());
            assertInstanceOf(Part.Known.class, read.nodes());

            assertNotEquals(Verdict.Word.REFUSED, word(reload(operator)));
        } finally {
            cluster.api().delete("sys/mounts/permitted").ok();
        }
    }

    @Test
    void theFirstPolicyVerifiesAReload(RaftCluster cluster) {
        DocumentedPolicy.reloadsAndVerifies(cluster, Policies.of(FIRST));
    }

    @Test
    void eachLineOfItIsNeeded(RaftCluster cluster) {
        cluster.mount("permitted", LabPlugins.engineWithoutSharing("v1.0.0"));
        for (String path : List.of("catalog", "mounts", "auth", "ha-status")) {
            try (Operator operator = operator(cluster, "no-" + path, without(path))) {
                ClusterSnapshot read = operator.read();
                Part<?> part =
                        switch (path) {
                            case "catalog" -> read.catalog();
                            case "mounts" -> read.secrets();
                            case "auth" -> read.auths();
                            default -> read.nodes();
                        };
                assertFalse(part instanceof Part.Known<?>, () -> path + ": " + part);
            }
        }
        try (Operator operator = operator(cluster, "no-reload", without("backend"))) {
            assertEquals(Verdict.Word.REFUSED, word(reload(operator)));
        }
        try (Operator operator = operator(cluster, "no-single", without("mounts/*"))) {
            assertInstanceOf(CellState.Unknown.class, reload(operator).cells().at(0, 0).state());
        } finally {
            cluster.api().delete("sys/mounts/permitted").ok();
        }
    }

    private static String without(String end) {
        return Policies.of(FIRST)
                .lines()
                .filter(line -> !line.contains("/" + end + "\""))
                .collect(Collectors.joining("\n"));
    }

    private static ReloadRun reload(Operator operator) {
        return operator.run(operator.plan(Operator.mounts("permitted/"), ReloadScope.LOCAL));
    }

    private static Verdict.Word word(ReloadRun run) {
        return run.verdict().orElseThrow().word();
    }

    @Test
    void aVersionIsSetWithItsOwnPolicy(RaftCluster cluster) {
        cluster.mount("my-engine", LabPlugins.engineWithoutSharing("v1.0.0"));
        String policy = Policies.of(FIRST, "Move to another version");
        try (Operator operator = operator(cluster, "goes-back", policy)) {
            ReloadRun run =
                    operator.run(
                            operator.plan(
                                    new ReloadChoice(
                                            Operator.mounts("my-engine/"),
                                            ReloadScope.GLOBAL,
                                            Pace.CAREFUL,
                                            List.of(),
                                            "v1.1.0")));

            assertEquals(Verdict.Word.VERIFIED, word(run), run.verdict()::toString);
        } finally {
            cluster.api().delete("sys/mounts/my-engine").ok();
        }
    }

    @Test
    void theOptionalLinesShowMore(RaftCluster cluster) {
        cluster.setUp().mountBuiltin("my-database", "database");
        cluster.api()
                .post(
                        "my-database/config/ledger",
                        Map.of(
                                "plugin_name",
                                "postgresql-database-plugin",
                                "verify_connection",
                                false,
                                "connection_url",
                                "postgresql://127.0.0.1:1/ledger"))
                .ok();
        cluster.namespace("team");
        try (Operator operator = operator(cluster, "sees-more", Policies.of(FIRST, "See more"))) {
            ClusterSnapshot read = operator.read();

            assertInstanceOf(Part.Known.class, Operator.known(read.raft()).pulses());
            assertEquals(1, Operator.known(read.databases()).connections().size());
            assertEquals(List.of(), Operator.known(read.databases()).closed());
            assertTrue(
                    Operator.known(operator.cluster().namespaces()).below().stream()
                            .anyMatch(n -> n.namespace().path().equals("team")));
        } finally {
            cluster.api().delete("sys/namespaces/team").ok();
            cluster.api().delete("sys/mounts/my-database").ok();
        }
    }
}
