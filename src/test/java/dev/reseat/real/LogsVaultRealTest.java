package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Policies;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedVault;
import org.junit.jupiter.api.Test;

@SharedVault
class LogsVaultRealTest extends ReadingLogs {
    @Test
    void theDocumentedRightIsEnoughAndWithoutItNothingChanges(RaftCluster cluster) {
        cluster.setUp().mountBuiltin("plain", "kv");
        try {
            assertEquals(
                    Verdict.Word.VERIFIED,
                    reload(cluster, Policies.of("Read and reload", "Read the nodes' logs"))
                            .verdict()
                            .orElseThrow()
                            .word());

            ReloadRun without = reload(cluster, Policies.of("Read and reload"));
            assertEquals(Verdict.Word.ACCEPTED, without.verdict().orElseThrow().word());
            assertTrue(
                    without.logs()
                            .gaps()
                            .getFirst()
                            .endsWith("the token lacks read on sys/monitor."));
        } finally {
            cluster.api().delete("sys/mounts/plain").ok();
        }
    }

    private static ReloadRun reload(RaftCluster cluster, String policy) {
        try (Operator operator =
                Operator.at(
                        cluster.active().address(), Tokens.with(cluster.api(), "logs", policy))) {
            operator.cluster().allowLogs(true);
            return operator.run(operator.plan(Operator.mounts("plain/"), ReloadScope.LOCAL));
        }
    }
}
