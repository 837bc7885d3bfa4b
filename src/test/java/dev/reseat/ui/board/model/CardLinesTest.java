package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Line breaks, with letters that are one pixel wide.
class CardLinesTest {
    private static final CardLine.Icon ICON = CardLine.Icon.of(Glyph.BROKEN, Tone.DANGER);

    private static CardLine line(String text, CardLine.Detail... details) {
        return new CardLine(FontFace.CODE, text, BoardColor.TEXT).with(List.of(details));
    }

    private static CardLine.Pill pill(String text) {
        return new CardLine.Pill(text, Tone.DANGER);
    }

    /// Returns the lines, with their details in brackets.
    private static List<String> fit(double room, CardLine... lines) {
        return new CardLines(room, 1, (_, text) -> text.length())
                .fit(List.of(lines)).stream()
                        .map(l ->
                                l.text()
                                        + l.details().stream()
                                                .map(CardLinesTest::text)
                                                .collect(Collectors.joining()))
                        .toList();
    }

    private static String text(CardLine.Detail detail) {
        return detail instanceof CardLine.Pill p ? "[" + p.text() + "]" : "[x]";
    }

    @Test
    void whatFitsStaysOnOneLine() {
        assertEquals(List.of("auth/corp/[down]"), fit(36, line("auth/corp/", pill("down"))));
    }

    @Test
    void aBadgeWithoutRoomStandsBelowThePath() {
        assertEquals(List.of("auth/corp/", "[down]"), fit(35, line("auth/corp/", pill("down"))));
        assertEquals(
                List.of("auth/corp/[x]", "[down]"),
                fit(35, line("auth/corp/", ICON, pill("down"))));
    }

    @Test
    void aDetailWithoutRoomMovesToTheNextLineOfTheCard() {
        assertEquals(
                List.of("postgresql-plugin", "2 mounts[v1]"),
                fit(33, line("postgresql-plugin", pill("v1")), line("2 mounts")));
    }

    @Test
    void aLongPathBreaksAfterASeparatorAndLosesNothing() {
        assertEquals(
                List.of("tenants/europe/", "payments-", "service-a/"),
                fit(16, line("tenants/europe/payments-service-a/")));
        assertEquals(List.of("internal:", "8200"), fit(11, line("internal:8200")));
        assertEquals(List.of("abcdefgh", "ij"), fit(8, line("abcdefghij")));
        assertEquals(List.of("OpenBao", "2.7.2"), fit(11, line("OpenBao 2.7.2")));
    }

    /// Nodes that share a host name have such names.
    @Test
    void anAddressGetsALineOfItsOwnBeforeItIsBroken() {
        for (int width = 14; width < 20; width++) {
            assertEquals(
                    List.of("vm at", "127.0.0.1:8200"), fit(width, line("vm at 127.0.0.1:8200")));
        }
    }

    @Test
    void aWordThatIsBrokenAnywayBeginsWhereItStands() {
        assertEquals(List.of("sum 012345", "6789ab"), fit(10, line("sum 0123456789ab")));
        assertEquals(List.of("01234567", "89"), fit(10, line("  0123456789")));
    }

    @Test
    void wordsBetweenDotsNeedNoDotAtTheEndOfALine() {
        for (int width = 8; width < 18; width++) {
            assertEquals(List.of("standby", "unsealed"), fit(width, line("standby · unsealed")));
        }
    }

    @Test
    void aBadgeWiderThanTheCardBreaksToo() {
        assertEquals(
                List.of("a/", "[v1.2.3]", "[down on]", "[bao-3]"),
                fit(25, line("a/", pill("v1.2.3 · down on bao-3"))));
    }

    /// Without this limit, a loop would never end.
    @Test
    void aCardNarrowerThanALetterStillShowsIt() {
        assertEquals(List.of("a", "b", "[c]"), fit(0.5, line("ab", pill("c"))));
    }
}
