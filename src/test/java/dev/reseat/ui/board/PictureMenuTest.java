package dev.reseat.ui.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.MenuButton;
import javafx.scene.image.Image;
import javafx.scene.input.Clipboard;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Headless
class PictureMenuTest {
    private final List<Image> written = new ArrayList<>();
    private final UiServices services =
            FakeServices.of(
                    Boards.HERE,
                    Clock.fixed(SampleCluster.READ, ZoneOffset.UTC),
                    FakeServices.preferences(),
                    (_, content, _) -> {
                        written.add(new Image(new ByteArrayInputStream(content)));
                        return written.size() == 1 ? "" : "Not saved: the disk is full.";
                    });

    private BoardView shown() {
        CurrentSnapshot snapshots = new CurrentSnapshot(Boards.HERE);
        BoardModel model =
                new BoardModel(new Selection(), snapshots, services, new DetailsHistory());
        snapshots.publish(SampleCluster.full());
        BoardView view = new BoardView(model, () -> {}, () -> {}, new SimpleBooleanProperty());
        Pictures.scene(view, Theme.DARK, 900, 500);
        return view;
    }

    private static void choose(BoardView view, String item) {
        ((MenuButton) view.lookup("#board-view"))
                .getItems().stream()
                        .filter(i -> item.equals(i.getId()))
                        .findFirst()
                        .orElseThrow()
                        .fire();
    }

    private String said() {
        return services.notifications().textProperty().get();
    }

    private static void assertShows(BoardView view, Image image) {
        Region surface = (Region) view.lookup("#board-surface");
        assertEquals(surface.getWidth(), image.getWidth(), 1);
        assertEquals(surface.getHeight(), image.getHeight(), 1);
        assertTrue(image.getPixelReader().getColor(1, 1).getBrightness() < 0.3, "it is dark");
    }

    @Test
    @Tag("layout")
    void whatIsVisibleIsCopiedAsItLooks() {
        Toolkit.run(() -> {
            BoardView view = shown();
            Clipboard.getSystemClipboard().clear();
            choose(view, "board-picture-copy");
            assertShows(view, Clipboard.getSystemClipboard().getImage());
        });
    }

    @Test
    void whatIsVisibleIsSavedUnderItsTimeAndWhatBecameOfItIsOneSentence() {
        Toolkit.run(() -> {
            BoardView view = shown();
            List<String> proposed = new ArrayList<>();
            view.addEventHandler(
                    FileQuestion.ASKED,
                    q -> {
                        proposed.add(q.asked().proposed());
                        q.answer(Path.of("x.png"), 0);
                    });
            choose(view, "board-picture-save");
            assertEquals(List.of("reseat-board-2026-11-24-1402.png"), proposed);
            assertShows(view, written.getFirst());
            assertEquals("Saved as x.png.", said());
            choose(view, "board-picture-save");
            assertEquals("Not saved: the disk is full.", said());
        });
    }
}
