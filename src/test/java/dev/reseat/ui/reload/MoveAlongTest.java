package dev.reseat.ui.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A plan in the window that would take a neighbor down.
class MoveAlongTest {

    @Test
    void itsButtonPlansTheMoveOfBothMounts() {
        Mount billing = Example.mount("billing/", "docs", Plans.NEW.version(), Plans.OLD);
        Mount crm = Example.mount("crm/", "docs", Plans.OLD);
        PlanningDesk desk = new PlanningDesk();
        desk.connect(Environment.LOCAL);
        desk.snapshots.publish(
                Example.snapshot(
                        Example.BAO_2_7, List.of(billing, crm), List.of(Plans.ROWS.getLast())));
        desk.selection.set(List.of(billing.path()));
        assertTrue(desk.model.alarming(desk.planned()));

        desk.model.moveAlong().orElseThrow().run();
        assertEquals(2, desk.planned().mounts().size());
        assertEquals(Plans.NEW.version(), desk.planned().choice().version());
        assertFalse(desk.model.alarming(desk.planned()));
        assertEquals(List.of(), desk.runs.started());
    }
}
