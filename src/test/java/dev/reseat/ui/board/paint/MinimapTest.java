package dev.reseat.ui.board.paint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SpreadCluster;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.board.content.UnreadableGroup;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.vault.snapshot.AllNamespaces;
import org.junit.jupiter.api.Test;

/// The minimap of a board on which most namespaces are unreadable.
class MinimapTest {
    private static final Columns COLUMNS = Columns.of(900, 1);

    private BoardState board = Boards.ofAll(SpreadCluster.all(), _ -> {});

    private void show(AllNamespaces read) {
        board = Boards.ofAll(read, _ -> {});
        board.resize(500, board.widths());
        board.renew();
    }

    /// Shows 2,400 mounts, and 9,200 namespaces that are unreadable for five reasons.
    private void showTorn() {
        show(SpreadCluster.torn(10_000));
    }

    private Minimap strip() {
        return Minimap.of(board, COLUMNS).orElseThrow();
    }

    @Test
    void downTheStripTheNumbersNeverGoBackAndReachFromTheFirstToTheLast() {
        showTorn();
        Minimap strip = strip();
        int before = 0;
        for (double y = strip.top(); y <= strip.top() + strip.height(); y += 0.5) {
            int number = strip.number(y);
            assertTrue(number >= before, () -> number + " stands at " + strip.y(number));
            before = number;
        }
        assertEquals(0, strip.number(0));
        assertEquals(2_400 + 9_200 - 1, before);
        assertEquals(2_400 + 9_200 - 1, strip.number(10_000));
    }

    @Test
    void aClickOnTheMarkOfAReasonLeadsToItAndTheFrameLiesAroundIt() {
        showTorn();
        for (UnreadableGroup reason : board.model().picture().all().unread()) {
            double middle = strip().y(reason.first() + reason.size() / 2);
            int number = strip().number(middle);
            assertTrue(reason.range().has(number), () -> number + " " + reason.name());
            board.center(number);
            Range seen = board.scrolled().seen();
            assertTrue(seen.from() <= number && number < seen.to(), () -> number + " " + seen);
            assertTrue(strip().frameTop() <= middle + 1);
            assertTrue(strip().frameTop() + strip().frameHeight() >= middle - 1);
        }
    }

    @Test
    void amongTheRowsOfAReasonTheFrameLiesWhereTheyStand() {
        showTorn();
        UnreadableGroup denied = board.model().picture().all().unread().get(1);
        board.fold(denied, true);
        for (int i = 0; i < 3; i++) {
            board.more(new Element.OfMore(denied, new Range(10, denied.size())), denied);
        }
        int number = denied.first() + 200;
        board.center(number);
        Range seen = board.scrolled().seen();
        assertTrue(seen.from() > denied.first(), seen::toString);
        assertTrue(seen.to() - seen.from() < 20, seen::toString);
        BoardColumn.Slot slot = board.scrolled().plan().slotOf(number);
        assertEquals(denied.namespaces().get(200).namespace().label(), slot.element().label());
    }

    @Test
    void whereNoMountsCouldBeReadTheStripShowsWhatWasNot() {
        AllNamespaces torn = SpreadCluster.torn(10_000);
        show(
                new AllNamespaces(
                        torn.tree(),
                        torn.namespaces().stream().filter(n -> !n.read()).toList(),
                        true));
        assertEquals(9_199, strip().number(10_000));
    }

    @Test
    void whatIsOutOfSightIsCountedWithoutWhatCouldNotBeRead() {
        showTorn();
        board.scroll(board.scrolled().range());
        Range seen = board.scrolled().seen();
        assertEquals(2_400 + 9_200, seen.to());
        assertEquals(2_400, seen.below(2_400).to());
    }

    @Test
    void aTickOfWhatCouldNotBeReadSaysInWordsWhatItIs() {
        showTorn();
        ElementTooltip tooltip = new ElementTooltip(board);
        for (UnreadableGroup reason : board.model().picture().all().unread()) {
            String said = tooltip.of(strip(), strip().y(reason.first() + reason.size() / 2));
            assertTrue(said.startsWith(reason.badge().word() + ": "), said);
            assertTrue(said.contains("namespaces were not read"), said);
            assertTrue(said.endsWith(reason.why()), said);
        }
        assertEquals("", tooltip.of(strip(), strip().y(5)), "mounts");
    }
}
