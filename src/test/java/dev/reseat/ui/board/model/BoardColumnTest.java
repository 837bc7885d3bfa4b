package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.content.Element;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BoardColumnTest {
    private static final double TALL = 30;
    private static final double GAP = 10;
    private static final double HEADING = 20;

    /// A heading, a thousand rows of height 30 with gaps of 10, and a heading.
    private static BoardColumn lane() {
        BoardColumn lane = new BoardColumn();
        lane.add(heading("top"), HEADING, GAP);
        IntStream.range(0, 1_000).forEach(i -> lane.add(heading("row " + i), TALL, GAP));
        lane.add(heading("end"), HEADING, GAP);
        return lane;
    }

    private static Element heading(String text) {
        return new Element.Heading(text, false);
    }

    @Test
    void rowsStandWhereTheyWouldStandOneByOne() {
        BoardColumn lane = lane();
        assertEquals(1_002, lane.size());
        assertEquals(30 + 1_000 * 40 + 30, lane.height());
        assertEquals("row 7", lane.get(8).element().label());
        assertEquals(30 + 7 * 40, lane.get(8).y());
        assertEquals("end", lane.get(1_001).element().label());
    }

    @Test
    void whatIsAtAHeightIsFoundAndNothingInAGap() {
        BoardColumn lane = lane();
        assertEquals("row 0", name(lane.at(30)));
        assertEquals("row 0", name(lane.at(59.9)));
        assertEquals("nothing", name(lane.at(65)));
        assertEquals("row 999", name(lane.at(30 + 999 * 40 + 1)));
        assertEquals("end", name(lane.at(30 + 1_000 * 40 + 1)));
        assertEquals("nothing", name(lane.at(1_000_000)));
    }

    private static String name(Optional<BoardColumn.Slot> slot) {
        return slot.map(s -> s.element().label()).orElse("nothing");
    }

    @Test
    void betweenTwoHeightsAreTheElementsThatReachIntoIt() {
        BoardColumn lane = lane();
        assertEquals(3, lane.between(30 + 40 * 500 + 1, 30 + 40 * 502 + 1).size());
        assertEquals(2, lane.between(0, 31).size());
        assertTrue(lane.between(60, 70).isEmpty(), "a gap");
    }

    @Test
    void aWalkStopsAtTheLastThatCanBeReached() {
        BoardColumn lane = new BoardColumn();
        lane.add(heading("top"), HEADING, GAP);
        BoardState board = Boards.of(dev.reseat.fakes.SampleCluster.full());
        BoardColumn mounts = board.scrolled().plan().mounts();
        BoardColumn.Slot first = mounts.from(-1, 1).orElseThrow();
        assertEquals(first.place(), mounts.walk(first.place(), -5).orElseThrow().place());
        assertEquals(first.place() + 3, mounts.walk(first.place(), 3).orElseThrow().place());
        assertTrue(lane.walk(0, 1).isEmpty(), "nothing but headings");
    }
}
