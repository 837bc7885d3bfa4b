package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The practice cluster answers what Reseat asks about database connections.
class ConnectionsInPracticeTest {
    @ParameterizedTest
    @EnumSource(SimulatedServer.class)
    void anEngineIsReloadedAndAConnectionMoved(SimulatedServer server) {
        try (PracticeCluster practice = PracticeCluster.start(server, BadDay.ALL_WELL);
                Operator operator = Operator.at(practice.activeAddress(), practice.token())) {
            ReloadRun reloaded =
                    operator.run(operator.plan(Operator.mounts("db-ledger/"), ReloadScope.LOCAL));
            assertEquals(2, ConnectionResults.of(reloaded).all().size());
            assertFalse(AttentionNeeded.after(reloaded), new Findings(reloaded)::said);

            Connections.Config main =
                    new Connections.Config(new MountPath("db-ledger/"), "oracle-main");
            ReloadRun moved =
                    operator.run(
                            operator.plan(
                                    new Connections("oracle-db", "v0.11.0", List.of(main)),
                                    ReloadScope.LOCAL));
            assertFalse(AttentionNeeded.after(moved), new Findings(moved)::said);
        }
    }
}
