package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.vault.plugins.MountPath;
import java.time.Clock;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BoardModelTest {
    private final QueuedTasks later = new QueuedTasks();
    private final Threads threads = new Threads(Runnable::run, later);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(threads);
    private final Selection selection = new Selection();
    private final BoardModel model =
            new BoardModel(
                    selection,
                    snapshots,
                    FakeServices.of(threads, Clock.systemUTC()),
                    new DetailsHistory());

    @Test
    void choosingAllWaitsForTheFilterThatWasJustTyped() {
        snapshots.publish(SampleCluster.full());
        later.runAll();
        model.filterProperty().set("partners");
        model.selectShown();
        assertEquals(Set.of(), selection.mounts());
        later.runAll();
        assertEquals(Set.of(MountPath.auth("corp-partners")), selection.mounts());
    }

    @Test
    void anotherConnectionBeginsWithAllMounts() {
        model.filterProperty().set("partners");
        model.show(MountFilter.DUE);
        model.showAll();
        assertEquals("", model.filterProperty().get());
        assertEquals(MountFilter.ALL, model.facet());
    }

    @Test
    void choosingAllIsForgottenIfTheFilterChangesFirst() {
        snapshots.publish(SampleCluster.full());
        later.runAll();
        model.filterProperty().set("partners");
        model.selectShown();
        model.filterProperty().set("");
        later.runAll();
        assertEquals(Set.of(), selection.mounts());
    }
}
