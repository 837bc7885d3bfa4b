package dev.reseat.ui.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Check;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// A plan in the window right after a failover.
class NodeListWaitTest {

    @Test
    void itCannotBeSentUntilTheNodesHaveBeenReadAgain() {
        PlanningDesk desk = new PlanningDesk();
        ClusterSnapshot young =
                Plans.snapshot(Example.BAO_2_7, List.of(Example.mount("docs/", "docs", Plans.OLD)))
                        .withNodes(
                                new Part.Known<>(
                                        Example.threeNodes().subList(0, 1), SampleCluster.READ));
        FakeCluster cluster = new FakeCluster(young);
        cluster.leads(() -> Example.known(ServerTime.of(Example.START, Example.START)));
        AtomicInteger readings = new AtomicInteger();
        desk.model.nodeList().thenRead(readings::incrementAndGet);
        desk.snapshots.publish(young);
        desk.connection.set(Optional.of(cluster.connection(Environment.LOCAL)));
        desk.selection.set(List.of(new MountPath("docs/")));
        assertTrue(desk.planned().says(Check.Code.NODES_UNSETTLED) && !desk.planned().sendable());
        assertEquals(1, readings.get());

        desk.snapshots.publish(
                young.withNodes(
                        new Part.Known<>(
                                Example.threeNodes(), SampleCluster.READ.plusSeconds(15))));
        assertTrue(desk.planned().sendable() && desk.planned().walksAllNodes());
    }
}
