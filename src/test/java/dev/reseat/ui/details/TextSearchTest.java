package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TextSearchTest {
    private final TextSearch finder = new TextSearch();

    private int begin() {
        return finder.match().orElseThrow().start();
    }

    @Test
    void itGoesFromPlaceToPlaceAndRound() {
        finder.find("sha256 and SHA256 and sha", "sha");
        assertEquals(3, finder.count());
        assertEquals(0, finder.number());
        finder.go(1);
        assertEquals(0, begin());
        assertEquals(3, finder.match().orElseThrow().end());
        finder.go(1);
        assertEquals(11, begin());
        finder.go(2);
        assertEquals(1, finder.number());
        finder.go(-1);
        assertEquals(3, finder.number());
    }

    @Test
    void nothingIsFoundForNothingAndSignsStandForThemselves() {
        finder.find("a.b", "");
        finder.go(1);
        assertTrue(finder.match().isEmpty());
        finder.find("axb a.b", "a.b");
        finder.go(1);
        assertEquals(4, begin());
        assertEquals(1, finder.count());
        finder.find("a.b", "(");
        assertEquals(0, finder.count());
    }
}
