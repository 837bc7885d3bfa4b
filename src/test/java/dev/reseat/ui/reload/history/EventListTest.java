package dev.reseat.ui.reload.history;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FixedAppearance;
import dev.reseat.fakes.PastRun;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.time.ZoneOffset;
import javafx.geometry.Bounds;
import javafx.scene.Scene;
import javafx.scene.control.ListCell;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Headless
class EventListTest {
    /// The last event is the verdict.
    @Test
    @Tag("layout")
    void theNewestEventIsWhollyInSight() {
        Toolkit.run(() -> {
            Journal.Stored stored = PastRun.partial();
            EventList list = new EventList(ZoneOffset.UTC, "events");
            VBox room = new VBox(list);
            Scene scene = new Scene(room, 700, 190);
            FixedAppearance.of(Theme.LIGHT).applyTo(scene);
            list.show(
                    RunView.of(
                            new Progress(ReloadRun.of(stored.plan(), stored.events()), ""),
                            stored.events()),
                    NodeNames.WHOLE);
            for (int pulses = 0; pulses < 3; pulses++) {
                room.applyCss();
                room.layout();
            }
            Bounds inside = list.localToScene(list.getLayoutBounds());
            assertTrue(
                    list.lookupAll(".list-cell").stream()
                            .map(n -> (ListCell<?>) n)
                            .filter(c -> c.getIndex() == stored.events().size() - 1)
                            .map(c -> c.localToScene(c.getLayoutBounds()))
                            .anyMatch(b -> b.getMaxY() <= inside.getMaxY()));
        });
    }
}
