package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Forwards;
import dev.reseat.real.fixtures.LabMove;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedVault;
import dev.reseat.session.Approval;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// HashiCorp Vault behind one forward that the user has opened by hand.
@SharedVault
class ForwardOnVaultRealTest {
    private final RaftCluster cluster;
    private final ServerNode active;
    private final ServerNode standby;
    @AutoClose private final LabMove move;
    @AutoClose private final Forwards forwards;

    ForwardOnVaultRealTest(RaftCluster cluster) {
        cluster.settled();
        this.cluster = cluster;
        this.active = cluster.active();
        this.standby = cluster.standbys().getFirst();
        this.move = new LabMove(cluster);
        this.forwards = new Forwards(cluster);
    }

    private String runsAt(ServerNode node) {
        return new ServerSetUp(cluster.api(node)).info(LabMove.bare(LabMove.THIRD)).version();
    }

    @Test
    void aForwardToAStandbyVerifiesTheActiveNode() {
        try (Operator operator = forwards.signIn(forwards.to(standby))) {
            ReloadPlan plan = move.plan(operator, ReloadScope.LOCAL, Pace.TOGETHER);
            assertEquals(List.of(), Approval.risks(plan));

            Findings found = new Findings(operator.run(plan)).is(Verdict.Word.VERIFIED);

            assertEquals(
                    Forwards.listed(operator, active).name(),
                    found.run().nodes().getFirst().name());
            assertEquals(LabMove.NEW.version(), runsAt(active));
        }
    }

    @Test
    void aStepDownThroughAForwardNamesTheNewActiveNode() {
        try (Operator operator = forwards.signIn(forwards.to(standby))) {
            ReloadPlan stale = move.plan(operator, ReloadScope.LOCAL, Pace.TOGETHER);

            ReloadRun run =
                    operator.run(operator.plan(new ReloadTarget.ActiveNode(), ReloadScope.LOCAL));

            assertNotEquals(active, cluster.active());
            assertEquals(
                    Forwards.listed(operator, cluster.active()).name(),
                    run.takenOver().orElseThrow().node());
            assertEquals(
                    Stop.Code.NODES_CHANGED, operator.run(stale).stopped().orElseThrow().code());
        }
    }
}
