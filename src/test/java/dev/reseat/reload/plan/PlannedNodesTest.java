package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_4;
import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.VAULT_1_15;
import static dev.reseat.fakes.Example.snapshot;
import static dev.reseat.reload.plan.CheckedPlans.global;
import static dev.reseat.reload.plan.CheckedPlans.plan;
import static dev.reseat.reload.plan.CheckedPlans.rows;
import static dev.reseat.reload.plan.CheckedPlans.tuned;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The columns of a plan, the nodes that can be read, and the one that gets the requests.
class PlannedNodesTest {
    private static final String BEHIND = "a node behind " + Example.address("lb") + " unseen";

    private static List<String> columns(ReloadPlan plan) {
        return plan.nodes().stream()
                .map(n -> n.name() + (n.unseen() == null ? "" : " unseen"))
                .toList();
    }

    @Test
    void columnsAreTheNodesThatTheReloadShouldReach() {
        List<Mount> mounts = tuned("docs", 1);
        List<Plugin> rows = rows("docs");

        assertEquals(
                List.of("bao-0"), columns(plan(snapshot(BAO_2_7, mounts, rows), Pace.CAREFUL)));
        assertEquals(
                List.of("bao-0", "bao-1", "bao-2"),
                columns(global(snapshot(BAO_2_7, mounts, rows))));
        assertEquals(List.of("bao-0"), columns(global(snapshot(VAULT_1_15, mounts, rows))));
        assertEquals(List.of("bao-0"), columns(global(snapshot(BAO_2_4, mounts, rows))));
        assertEquals(
                List.of("bao-0", "bao-1 unseen", "bao-2 unseen"),
                columns(global(snapshot(ENTERPRISE, mounts, rows))));
    }

    @Test
    void nodesThatAnIgnoredGlobalScopeNeverReachesAreNotJudgedByTheirReadings() {
        ReloadPlan plan = global(snapshot(BAO_2_6, tuned("docs", 1), rows("docs")));

        assertEquals(List.of("bao-0", "bao-1 unseen", "bao-2 unseen"), columns(plan));
    }

    /// The node is asked at a load balancer.
    private static Node behind(Node node) {
        return node.answered(Example.address("lb"), node.role(), node.seal(), node.version());
    }

    @Test
    void nodesBehindOneAddressAreAllUnseenTheActiveToo() {
        List<Node> nodes = new ArrayList<>();
        for (Node n : Example.threeNodes()) {
            nodes.add(n.name().equals("bao-2") ? n : behind(n));
        }
        ClusterSnapshot shared =
                snapshot(BAO_2_7, tuned("docs", 1), rows("docs")).withNodes(Example.known(nodes));

        assertEquals(List.of(BEHIND, "bao-1 unseen", "bao-2"), columns(global(shared)));
        assertEquals(List.of(BEHIND), columns(plan(shared, Pace.CAREFUL)));
        // If standbys forward everything, a shared address doesn't matter.
        ClusterSnapshot forwarding =
                snapshot(VAULT_1_15, tuned("docs", 1), rows("docs"))
                        .withNodes(Example.known(nodes));
        assertEquals(List.of("bao-0"), columns(plan(forwarding, Pace.CAREFUL)));
    }

    @Test
    void activeNodeThatIsAskedAtAnAddressNotItsOwnMayBeAnother() {
        List<Node> nodes = new ArrayList<>(Example.threeNodes());
        nodes.set(0, behind(nodes.getFirst()));
        ClusterSnapshot snapshot =
                snapshot(BAO_2_7, tuned("docs", 1), rows("docs")).withNodes(Example.known(nodes));
        ReloadPlan plan = plan(snapshot, Pace.CAREFUL);
        assertEquals(List.of(BEHIND), columns(plan));
        assertTrue(plan.checks().stream().anyMatch(c -> c.code() == Code.ASKED_ELSEWHERE));
        assertEquals(
                List.of("bao-0"),
                columns(plan(snapshot.withNodes(Example.known(nodes.subList(0, 1))), Pace.CAREFUL)),
                "where there is only one node nobody else can answer");
    }

    @Test
    void requestGoesToTheActiveNodesOwnAddressElseToTheConnection() {
        ClusterSnapshot snapshot = snapshot(BAO_2_7, tuned("docs", 1), rows("docs"));
        ClusterSnapshot unknown = snapshot.withNodes(Example.denied("read on sys/ha-status"));
        ClusterSnapshot moved =
                snapshot.withNodes(
                        Example.known(
                                List.of(
                                        Example.node("bao-0", NodeRole.STANDBY),
                                        Example.node("bao-1", NodeRole.ACTIVE))));

        assertEquals(
                Example.address("bao-0"), plan(snapshot, Pace.CAREFUL).steps().getFirst().asked());
        assertEquals(
                Example.address("bao-1"), plan(moved, Pace.CAREFUL).steps().getFirst().asked());
        assertEquals(
                Plans.CONNECTION.address(), plan(unknown, Pace.CAREFUL).steps().getFirst().asked());
    }
}
