package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.BAO_2_7_1;
import static dev.reseat.reload.plan.CheckedPlans.global;
import static dev.reseat.reload.plan.CheckedPlans.local;
import static dev.reseat.reload.plan.CheckedPlans.tuned;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ScopeText;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import org.junit.jupiter.api.Test;

class RisksAndScopeTest {
    private static Check check(ReloadPlan plan, Code code) {
        return plan.checks().stream().filter(c -> c.code() == code).findFirst().orElseThrow();
    }

    @Test
    void whatHoldsForEveryPlanIsANote() {
        Check spreads = check(local(tuned(BAO_2_7_1)), Code.RELOAD_SPREADS);
        assertEquals(Check.Level.NOTE, spreads.level());
    }

    @Test
    void aNewProgramThatStandbysMayLackIsARisk() {
        assertTrue(check(local(tuned(Example.VAULT_1_20)), Code.NEEDS_FILE).warns());
    }

    @Test
    void aGlobalScopeCountsTheNodeThatIsDown() {
        ClusterSnapshot whole = tuned(BAO_2_7);
        assertEquals("Global (all 3 nodes)", ScopeText.of(global(whole)));
        ClusterSnapshot sealed =
                whole.withNodes(
                        whole.nodes()
                                .map(all -> List.of(all.get(0), all.get(1), sealed(all.get(2)))));
        assertEquals("Global (2 of 3 nodes)", ScopeText.of(global(sealed)));
    }

    @Test
    void aGlobalScopeDoesNotSayAllIfNodesCannotBeListed() {
        ClusterSnapshot blind = tuned(BAO_2_7).withNodes(Example.denied("read on sys/ha-status"));
        assertEquals("Global (at least 1 node)", ScopeText.of(global(blind)));
    }

    private static Node sealed(Node node) {
        return node.answered(node.asked(), node.role(), SealStatus.SEALED, node.version());
    }
}
