package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.state.Preferences;
import javafx.beans.property.SimpleBooleanProperty;
import org.junit.jupiter.api.Test;

class BoardSettingsTest {
    private final Preferences remembered = FakeServices.preferences();
    private final SimpleBooleanProperty all = new SimpleBooleanProperty();

    @Test
    void howAPersonLikesToLookIsKept() {
        BoardSettings settings = new BoardSettings(remembered, all);
        settings.groupingProperty().set(Grouping.PATH.place());
        settings.denseProperty().set(true);
        settings.zoom(20);

        BoardSettings next = new BoardSettings(remembered, all);
        assertEquals(Grouping.PATH, next.by());
        assertTrue(next.denseProperty().get());
        assertEquals(120, next.zoomProperty().get());
    }

    @Test
    void theMountsOfAllNamespacesStandByNamespaceUntilAPersonWantsThemOtherwise() {
        BoardSettings settings = new BoardSettings(remembered, all);
        settings.groupingProperty().set(Grouping.PATH.place());
        all.set(true);
        assertEquals(Grouping.NAMESPACE, settings.by());
        settings.groupingProperty().set(Grouping.PLUGIN.place());
        all.set(false);
        assertEquals(Grouping.PATH, settings.by());
        all.set(true);
        assertEquals(Grouping.PLUGIN, settings.by());
    }

    @Test
    void whatIsNoLongerUnderstoodIsAsGoodAsNothing() {
        remembered.keep("board.grouping", "by moon");
        remembered.keep("board.dense", "perhaps");
        remembered.keep("board.zoom", "99999999999");
        BoardSettings settings = new BoardSettings(remembered, all);
        assertEquals(Grouping.PLUGIN, settings.by());
        assertFalse(settings.denseProperty().get());
        assertEquals(100, settings.zoomProperty().get());
    }

    @Test
    void itIsDrawnNeitherTooSmallToReadNorTooLargeToUse() {
        BoardSettings settings = new BoardSettings(remembered, all);
        settings.zoom(-1_000);
        assertEquals(BoardSettings.SMALLEST, settings.zoomProperty().get());
        settings.zoom(1_000);
        assertEquals(BoardSettings.LARGEST, settings.zoomProperty().get());
        settings.usual();
        assertEquals(100, settings.zoomProperty().get());
        settings.fit(600, 800);
        assertEquals(75, settings.zoomProperty().get());
        settings.fit(600, 90_000);
        assertEquals(BoardSettings.SMALLEST, settings.zoomProperty().get());
    }

    @Test
    void itGrowsAndShrinksFromWhatIsSeenAndNeverUnseen() {
        BoardSettings settings = new BoardSettings(remembered, all);
        settings.limitZoom(80);
        settings.zoom(10);
        assertEquals(100, settings.zoomProperty().get(), "no room to be larger");
        settings.zoom(-10);
        assertEquals(70, settings.zoomProperty().get(), "ten less than is seen");
        settings.zoom(10);
        assertEquals(80, settings.zoomProperty().get());
        settings.limitZoom(50);
        settings.zoom(-10);
        assertEquals(80, settings.zoomProperty().get(), "kept for a larger window");
    }

    @Test
    void aDenseBoardHoldsMoreInTheSameHeightAndKeepsWhatIsUnfolded() {
        BoardState board = Boards.of(LargeCluster.of(14_000));
        board.fold(Boards.group(board, "corp-sso"), true);
        double usual = board.scrolled().plan().mounts().height();
        int elements = board.scrolled().plan().mounts().size();
        board.model().settings().denseProperty().set(true);
        assertEquals(elements, board.scrolled().plan().mounts().size());
        assertTrue(board.scrolled().plan().mounts().height() < usual * 0.7);
    }
}
