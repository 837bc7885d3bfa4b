package dev.reseat.ui.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanPlacesTest {
    private final ReloadPlan plan =
            Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1);
    private final PlannedNode active = plan.nodes().getFirst();
    private final PlanPlaces places = PlanPlaces.of(plan);

    @Test
    void aStandbyThatPassesRequestsOnHasNoResults() {
        assertEquals(Optional.of(0), places.node(active.name(), active.asked()));
        assertEquals(Optional.empty(), places.node("standby", active.asked()));
    }

    @Test
    void aNodeWhoseNameIsNoLongerKnownIsFoundByItsAddress() {
        assertEquals(Optional.of(0), places.node(active.asked().value(), active.asked()));
    }
}
