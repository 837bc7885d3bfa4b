package dev.reseat.ui.reload.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A step for the whole cluster was made while a new active node listed only some nodes.
class StepsForAllNodesTest {

    private static final MountPath DOCS = new MountPath("docs/");
    private static final ClusterSnapshot WHOLE =
            Plans.snapshot(Example.BAO_2_7, List.of(Example.mount("docs/", "docs", Plans.NEW)));

    private static PlanInput goingBackWith(int listed) {
        ClusterSnapshot early =
                WHOLE.withNodes(Example.known(Example.threeNodes().subList(0, listed)));
        NextStep back =
                NextStep.back(
                        List.of(DOCS), new WayBack.To(Plans.OLD.version(), Pinning.KEEP), early);
        PlanOptions options = new PlanOptions(() -> {});
        options.follow(back.mounts(), Plans.choice(back));
        options.reachAll(back, Assessment.of(early));
        return options.wanted(Set.of(DOCS), WHOLE);
    }

    @Test
    void aNodeThatIsListedLaterJoinsIt() {
        assertEquals(
                Example.threeNodes().stream().map(Node::asked).toList(), goingBackWith(2).nodes());
    }

    @Test
    void aListWithoutStandbysDoesNotMakeItGlobal() {
        assertEquals(Optional.empty(), goingBackWith(1).scope());
    }
}
