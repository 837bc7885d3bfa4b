package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Forwards;
import dev.reseat.real.fixtures.LabMove;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// OpenBao behind forwards that the user has opened by hand.
@SharedCluster
class ForwardRealTest {
    private final RaftCluster cluster;
    private final ServerNode active;
    private final ServerNode standby;
    @AutoClose private final LabMove move;
    @AutoClose private final Forwards forwards;

    ForwardRealTest(RaftCluster cluster) {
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

    private static int verified(Findings found, int column) {
        return found.run().cells().countsOf(column).verified();
    }

    @Test
    void aForwardToTheActiveNodeShowsItsResults() {
        try (Operator operator = forwards.signIn(forwards.to(active))) {
            Findings found =
                    new Findings(
                            operator.run(move.plan(operator, ReloadScope.GLOBAL, Pace.TOGETHER)));

            assertFalse(found.verdict().confirmed(), found::whole);
            assertEquals(3, verified(found, 0), found::whole);
            assertEquals(6, found.run().cells().counts().unknown(), found::whole);
        }
    }

    @Test
    void withoutAScopeAStandbyReloadsItselfAndThePlanSaysSo() {
        try (Operator operator = forwards.signIn(forwards.to(standby))) {
            ReloadPlan plan = move.plan(operator, ReloadScope.LOCAL, Pace.TOGETHER);
            assertTrue(
                    plan.checks().stream().anyMatch(c -> c.code() == Check.Code.REACHES_STANDBY),
                    plan.checks()::toString);

            Findings found = new Findings(operator.run(plan));

            assertEquals(3, verified(found, 0), found::whole);
            assertEquals(LabMove.NEW.version(), runsAt(standby));
            assertEquals(LabMove.OLD.version(), runsAt(active));
        }
    }

    @Test
    void aStandbyPassesAGlobalReloadOnAndShowsItsOwnResults() {
        try (Operator operator = forwards.signIn(forwards.to(standby))) {
            Findings found =
                    new Findings(
                            operator.run(move.plan(operator, ReloadScope.GLOBAL, Pace.TOGETHER)));

            assertFalse(found.verdict().confirmed(), found::whole);
            assertEquals(0, verified(found, 0), found::whole);
            assertEquals(3, verified(found, 1), found::whole);
            assertEquals(6, found.run().cells().counts().unknown(), found::whole);
            assertTrue(found.run().finished(), found::whole);
            assertEquals(
                    List.of(LabMove.NEW.version()),
                    cluster.nodes().stream().map(this::runsAt).distinct().toList());
        }
    }

    @Test
    void aForwardForEachNodeEndsVerified() {
        ServerNode third = cluster.standbys().getLast();
        NodeAddress first = forwards.to(standby);
        try (Operator operator = forwards.signIn(first, forwards.to(active))) {
            // All nodes have this computer's host name, so only the active one can identify itself.
            operator.cluster().route(Forwards.listed(operator, standby).name(), first);
            operator.cluster().route(Forwards.listed(operator, third).name(), forwards.to(third));

            Findings found =
                    new Findings(
                            operator.run(move.plan(operator, ReloadScope.GLOBAL, Pace.TOGETHER)));

            assertEquals(9, found.is(Verdict.Word.VERIFIED).run().cells().counts().verified());
        }
    }

    @Test
    void anAddressThatLeadsToAnotherNodeIsRefused() {
        try (Operator operator = forwards.signIn(forwards.to(active))) {
            operator.cluster()
                    .route(Forwards.listed(operator, standby).name(), forwards.to(active));

            Node wrong = Forwards.listed(operator, standby);

            assertInstanceOf(VaultFailure.RouteFailed.class, wrong.trouble());
            assertFalse(wrong.active());
        }
    }
}
