package dev.reseat.ui.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnWidthTest {
    @Test
    void aColumnIsAsWideAsUsualWhileItsTextsFit() {
        assertEquals(190, ColumnWidth.width(190, 23, false));
        assertEquals(190, ColumnWidth.width(190, 23, true));
        assertEquals(82, ColumnWidth.width(82, "unversioned".length(), true));
    }

    @Test
    void aLongTextMakesItWiderOrGetsTwoLines() {
        double one = ColumnWidth.width(190, 60, false);
        assertTrue(one > 60 * 7.2, () -> one + " px");
        assertTrue(ColumnWidth.needsTwoLines(190, one));
        double two = ColumnWidth.width(190, 60, true);
        assertTrue(two < one && two * 2 > 60 * 7.2, () -> two + " px");
    }

    @Test
    void oneHugeTextDoesNotHideTheOtherColumns() {
        assertEquals(480, ColumnWidth.width(190, 1000, true));
    }

    @Test
    void aColumnWithoutAnyTextLeavesItsRoomToOthers() {
        assertEquals(90, ColumnWidth.width(142, DistinctLetters.of(List.of("", "")).all(), false));
        assertEquals(
                142, ColumnWidth.width(142, DistinctLetters.of(List.of("", "down")).most(), false));
    }
}
