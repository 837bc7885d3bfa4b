package dev.reseat.ui.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// A search that takes its time.
@Headless
class PaletteViewTest {
    private final QueuedTasks background = new QueuedTasks();
    private final Threads threads = new Threads(Runnable::run, background);
    private final List<String> done = new ArrayList<>();
    private final PaletteModel model =
            new PaletteModel(
                    new CurrentSnapshot(threads),
                    FakeServices.of(threads, Clock.systemUTC()),
                    _ -> {});

    private PaletteView opened() {
        model.command(
                Stream.of("Disconnect", "Refresh", "Show changes")
                        .map(title ->
                                new Command(
                                        title,
                                        "ALL",
                                        Icon.KEY,
                                        title,
                                        List.of(),
                                        new Command.Doing(() -> true, () -> done.add(title))))
                        .toList());
        PaletteView view = new PaletteView(model, () -> {});
        view.open();
        background.runAll();
        return view;
    }

    private static void press(PaletteView view, KeyCode key) {
        Events.press(view.lookup("#palette-query"), key);
    }

    @Test
    void nothingIsSaidToBeMissingBeforeTheFirstSearchHasEnded() {
        Toolkit.run(() -> {
            PaletteView view = new PaletteView(model, () -> {});
            view.open();
            Node none = ((ListView<?>) view.lookup("#palette-entries")).getPlaceholder();
            assertFalse(none.isVisible());
            model.queryProperty().set("no such thing");
            background.runAll();
            assertTrue(none.isVisible());
        });
    }

    @Test
    void enterWaitsForTheResultsOfWhatWasTyped() {
        Toolkit.run(() -> {
            PaletteView view = opened();
            model.queryProperty().set("refresh");
            press(view, KeyCode.ENTER);
            assertEquals(List.of(), done);
            background.runAll();
            assertEquals(List.of("Refresh"), done);
        });
    }

    @Test
    void closingTheSearchCancelsWhatWaits() {
        Toolkit.run(() -> {
            PaletteView view = opened();
            model.queryProperty().set("refresh");
            press(view, KeyCode.ENTER);
            view.close();
            background.runAll();
            assertEquals(List.of(), done);
        });
    }

    /// Past runs are read while the search is open already.
    @Test
    void resultsThatComeLaterLeaveTheSelectedOne() {
        Toolkit.run(() -> {
            PaletteView view = opened();
            press(view, KeyCode.DOWN);
            model.offer(Section.RUNS, List.of());
            background.runAll();
            press(view, KeyCode.ENTER);
            assertEquals(List.of("Refresh"), done);
        });
    }
}
