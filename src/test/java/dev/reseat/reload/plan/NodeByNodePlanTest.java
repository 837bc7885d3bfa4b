package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.BAO_2_7_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The order in which nodes are reloaded one after the other. `bao-0` is active.
class NodeByNodePlanTest {
    private static final PluginBuild AGAIN = Example.build("v1.0.0", "beef");

    /// A mount whose version was registered again with another binary.
    private static ReloadPlan sameVersion(ServerTraits traits, List<Node> nodes) {
        Mount mount = Example.mount("docs/", "docs", Plans.OLD.version(), Plans.OLD);
        return Plans.atNodes(
                Example.snapshot(
                        traits, List.of(mount), List.of(Example.row("docs/", "docs", AGAIN))),
                nodes);
    }

    /// Each step as the node that is asked and the roles of its mounts.
    private static List<String> steps(ReloadPlan plan) {
        return plan.steps().stream()
                .map(s -> plan.nodes().get(plan.askedNode(s)).name() + " " + s.mounts())
                .toList();
    }

    private static boolean has(ReloadPlan plan, Check.Code code, String value) {
        return plan.checks().stream().anyMatch(c -> c.code() == code && c.text().contains(value));
    }

    @Test
    void eachBatchReachesTheActiveNodeAndThenAllOthers() {
        ReloadPlan plan = Plans.nodeByNode(BAO_2_7, 3);

        assertEquals(
                List.of(
                        "bao-0 [0]",
                        "bao-1 [0]",
                        "bao-2 [0]",
                        "bao-0 [1, 2]",
                        "bao-1 [1, 2]",
                        "bao-2 [1, 2]"),
                steps(plan));
        assertEquals(
                List.of(false, true, true, false, true, true),
                plan.steps().stream().map(s -> s.wire().forbidsForwarding()).toList());
        assertTrue(plan.steps().stream().noneMatch(s -> s.wire().body().contains("scope")));
        assertTrue(plan.sendable());
    }

    @Test
    void theActiveNodeComesFirstWhereAStandbyWouldReloadIt() {
        for (ServerTraits traits : List.of(BAO_2_6, BAO_2_7_1)) {
            ReloadPlan plan = sameVersion(traits, Example.threeNodes());

            assertEquals(List.of("bao-0 [0]", "bao-1 [0]", "bao-2 [0]"), steps(plan));
            assertEquals(
                    !traits.changeRestartsStandbys(),
                    has(plan, Check.Code.STANDBY_RELOADS_ACTIVE, ""),
                    "standbys that follow the active node run the binary before their turn");
            assertTrue(plan.steps().stream().noneMatch(s -> s.wire().forbidsForwarding()));
        }
    }

    @Test
    void aStandbyThatNeverLearnsTheVersionIsRestartedInstead() {
        ReloadPlan plan = Plans.nodeByNode(BAO_2_6, 1);

        assertEquals(List.of("bao-0 [0]"), steps(plan));
        assertEquals(3, plan.nodes().size());
        assertTrue(has(plan, Check.Code.NEEDS_RESTART, "bao-1, bao-2"));
        assertTrue(plan.sendable());
    }

    @Test
    void nothingCanBeSentWhereOnlyARestartHelps() {
        Mount mount = Example.mount("docs/", "docs", Plans.NEW.version(), Plans.OLD);
        ReloadPlan plan =
                Plans.atNodes(
                        Example.snapshot(
                                BAO_2_6,
                                List.of(mount),
                                List.of(Example.row("docs/", "docs", Plans.NEW))),
                        Example.threeNodes().subList(1, 3));

        assertEquals(List.of(), steps(plan));
        assertFalse(plan.sendable());
        assertFalse(has(plan, Check.Code.UNSEEN_NODES, ""));
    }

    @Test
    void onlyTheChosenNodesAreAsked() {
        ReloadPlan plan =
                sameVersion(
                        BAO_2_7, List.of(Example.threeNodes().get(0), Example.threeNodes().get(2)));

        assertEquals(List.of("bao-0 [0]", "bao-2 [0]"), steps(plan));
        assertTrue(has(plan, Check.Code.OTHER_NODES_KEEP, "bao-1"));
    }

    @Test
    void aRepairWarnsOfTheOtherNodesOnlyIfTheyNeedOneToo() {
        assertFalse(warnsOfOthers(row(1, Plans.NEW), row(2, Plans.NEW).withDown("nil")));
        assertFalse(warnsOfOthers(row(1, Plans.NEW), row(2, Plans.OLD)));
        assertTrue(warnsOfOthers(row(1, Plans.OLD), row(2, Plans.NEW).withDown("nil")));
        assertTrue(warnsOfOthers(row(1, Plans.NEW).withDown("nil"), row(2, Plans.OLD)));
        assertTrue(warnsOfOthers(row(1, Plans.NEW).withUnanswered("slow"), row(2, Plans.OLD)));
        assertTrue(warnsOfOthers(row(1, Plans.NEW), row(2, Plans.NEW)), "it is no repair");
    }

    private static ExternalMounts.Row row(int node, PluginBuild running) {
        return new ExternalMounts.Row(
                Example.threeNodes().get(node).asked(),
                new MountLocation(Namespace.ROOT, new MountPath("docs/")),
                "docs",
                running);
    }

    /// Plans a reload at the third node alone.
    private static boolean warnsOfOthers(ExternalMounts.Row second, ExternalMounts.Row third) {
        ExternalMounts rows =
                new ExternalMounts(List.of(row(0, Plans.NEW), second, third), List.of());
        ClusterSnapshot cluster =
                Plans.snapshot(BAO_2_7, List.of(Example.mount("docs/", "docs", Plans.NEW)))
                        .withExternal(Example.known(rows));
        return Plans.atNodes(cluster, Example.threeNodes().subList(2, 3)).checks().stream()
                .anyMatch(check -> check.code() == Check.Code.OTHER_NODES_KEEP && check.warns());
    }
}
