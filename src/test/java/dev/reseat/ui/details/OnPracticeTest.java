package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeServices;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The details over real HTTP, on the practice cluster.
class OnPracticeTest {
    @Test
    void everyNodeGivesItsOwnWordAndTheReasoningTakesItIn() {
        Threads here = new Threads(Runnable::run, Runnable::run);
        try (PracticeCluster practice =
                        PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
                Operator operator = Operator.at(practice.activeAddress(), practice.token())) {
            CurrentSnapshot snapshots = new CurrentSnapshot(here);
            DetailsHistory opening = new DetailsHistory();
            UiServices services = FakeServices.of(here, Clock.systemUTC());
            DetailsModel model = new DetailsModel(new Selection(), snapshots, opening, services);
            model.connectionProperty()
                    .set(
                            Optional.of(
                                    Example.connection(
                                            operator.cluster(),
                                            "practice",
                                            Environment.PRACTICE,
                                            new NodeAddress(practice.activeAddress().toString()))));
            operator.cluster().read(snapshots::publish);
            opening.open(new DetailsTarget.OfMount(MountPath.auth("corp")));
            MountFacts corp =
                    assertInstanceOf(
                            MountFacts.class, model.shownProperty().get().orElseThrow().content());
            assertEquals("All 5 nodes run v0.9.1.", corp.words().sentence());
            assertEquals("Why is it still v0.9.1?", corp.reasoning().question());
        }
    }
}
