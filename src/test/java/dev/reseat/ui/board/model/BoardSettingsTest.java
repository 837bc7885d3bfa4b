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
        BoardSettings look = new BoardSettings(remembered, all);
        look.groupingProperty().set(Grouping.PATH.place());
        look.denseProperty().set(true);
        look.zoom(20);

        BoardSettings next = new BoardSettings(remembered, all);
        assertEquals(Grouping.PATH, next.by());
        assertTrue(next.denseProperty().get());
        assertEquals(120, next.zoomProperty().get());
    }

    @Test
    void theMountsOfAllNamespacesStandByNamespaceUntilAPersonWantsThemOtherwise() {
        BoardSettings look = new BoardSettings(remembered, all);
        look.groupingProperty().set(Grouping.PATH.place());
        all.set(true);
        assertEquals(Grouping.NAMESPACE, look.by());
        look.groupingProperty().set(Grouping.PLUGIN.place());
        all.set(false);
        assertEquals(Grouping.PATH, look.by());
        all.set(true);
        assertEquals(Grouping.PLUGIN, look.by());
    }

    @Test
    void whatIsNoLongerUnderstoodIsAsGoodAsNothing() {
        remembered.keep("board.grouping", "by moon");
        remembered.keep("board.dense", "perhaps");
        remembered.keep("board.zoom", "99999999999");
        BoardSettings look = new BoardSettings(remembered, all);
        assertEquals(Grouping.PLUGIN, look.by());
        assertFalse(look.denseProperty().get());
        assertEquals(100, look.zoomProperty().get());
    }

    @Test
    void itIsDrawnNeitherTooSmallToReadNorTooLargeToUse() {
        BoardSettings look = new BoardSettings(remembered, all);
        look.zoom(-1_000);
        assertEquals(BoardSettings.SMALLEST, look.zoomProperty().get());
        look.zoom(1_000);
        assertEquals(BoardSettings.LARGEST, look.zoomProperty().get());
        look.usual();
        assertEquals(100, look.zoomProperty().get());
        look.fit(600, 800);
        assertEquals(75, look.zoomProperty().get());
        look.fit(600, 90_000);
        assertEquals(BoardSettings.SMALLEST, look.zoomProperty().get());
    }

    @Test
    void itGrowsAndShrinksFromWhatIsSeenAndNeverUnseen() {
        BoardSettings look = new BoardSettings(remembered, all);
        look.room(80);
        look.zoom(10);
        assertEquals(100, look.zoomProperty().get(), "no room to be larger");
        look.zoom(-10);
        assertEquals(70, look.zoomProperty().get(), "ten less than is seen");
        look.zoom(10);
        assertEquals(80, look.zoomProperty().get());
        look.room(50);
        look.zoom(-10);
        assertEquals(80, look.zoomProperty().get(), "kept for a larger window");
    }

    @Test
    void aDenseBoardHoldsMoreInTheSameHeightAndKeepsWhatIsUnfolded() {
        BoardState board = Boards.of(LargeCluster.of(14_000));
        board.fold(Boards.group(board, "corp-sso"), true);
        double usual = board.scrolled().plan().mounts().height();
        int elements = board.scrolled().plan().mounts().size();
        board.model().look().denseProperty().set(true);
        assertEquals(elements, board.scrolled().plan().mounts().size());
        assertTrue(board.scrolled().plan().mounts().height() < usual * 0.7);
    }
}
