package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.known;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedNode;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Replication;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Standbys and replicated clusters of Vault Enterprise, as its documents describe them.
class EnterpriseChecksTest {
    private static final ClusterSnapshot TUNED = CheckedPlans.tuned(Example.ENTERPRISE);
    private static final ClusterSnapshot PRIMARY =
            TUNED.withReplication(known(new Replication(List.of("us-1", "ap-1"), List.of("dr-1"))));

    @Test
    void onlyStandbysThatRunNoPluginsGetTheNoteAboutTheFile() {
        ClusterSnapshot mixed =
                TUNED.withNodes(
                        known(
                                List.of(
                                        Example.node("v-0", NodeRole.ACTIVE),
                                        Example.node("v-1", NodeRole.PERFORMANCE_STANDBY),
                                        Example.node("v-2", NodeRole.STANDBY))));
        assertSays(CheckedPlans.global(mixed), WARNING, Code.NEEDS_FILE, "v-2");
        assertSilent(CheckedPlans.global(mixed), Code.NEEDS_FILE, "v-1");
        assertEquals(
                List.of("v-0", "v-1"),
                CheckedPlans.global(mixed).nodes().stream().map(PlannedNode::name).toList());
        assertSilent(CheckedPlans.global(mixed), Code.UNSEEN_NODES, "v-2");
        assertSays(Plans.stepDown(mixed), WARNING, Code.SUCCESSOR_NEEDS_FILES, "docs v2.0.0");
    }

    @Test
    void aGlobalReloadNamesTheClustersThatItReaches() {
        assertSays(CheckedPlans.global(PRIMARY), WARNING, Code.REACHES_REPLICAS, "us-1", "ap-1");
        assertSays(CheckedPlans.global(PRIMARY), WARNING, Code.NEEDS_FILE, "dr-1");
        assertSilent(CheckedPlans.local(PRIMARY), Code.REACHES_REPLICAS);
        assertSays(CheckedPlans.local(PRIMARY), WARNING, Code.NEEDS_FILE, "us-1", "dr-1");
    }

    @Test
    void unreadReplicationIsNotTakenForNone() {
        assertSays(
                CheckedPlans.global(
                        TUNED.withReplication(Example.denied("read on sys/replication/status"))),
                NOTE,
                Code.REPLICATION_UNREAD);
        assertSilent(
                CheckedPlans.global(
                        TUNED.withReplication(known(new Replication(List.of(), List.of())))),
                Code.REPLICATION_UNREAD);
    }
}
