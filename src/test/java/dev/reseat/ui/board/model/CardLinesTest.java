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

    private static CardLines room(double width) {
        return new CardLines(width, 1, (_, text) -> text.length());
    }

    private static List<String> fit(double width, CardLine name) {
        return room(width).name(name, 0).stream().map(CardLine::text).toList();
    }

    /// Returns a line with its details in brackets.
    private static String said(CardLine line) {
        return line.text()
                + line.details().stream().map(CardLinesTest::text).collect(Collectors.joining());
    }

    private static String text(CardLine.Detail detail) {
        return detail instanceof CardLine.Pill p ? "[" + p.text() + "]" : "[x]";
    }

    @Test
    void aBadgeWithoutRoomBecomesBriefAndThenLosesItsEnd() {
        CardLine path = line("auth/corp/");
        CardLine.Pill down = pill("down on bao-3");

        assertEquals("auth/corp/[down on bao-3]", said(room(45).withBadge(path, down, "down")));
        assertEquals("auth/corp/[down]", said(room(44).withBadge(path, down, "down")));
        assertEquals("auth/corp/[do…]", said(room(35).withBadge(path, down, "down")));
    }

    @Test
    void aMarkWithoutRoomIsLeftOut() {
        CardLine down = line("auth/corp/", pill("down"));

        assertEquals("auth/corp/[x][down]", said(room(52).withFitting(down, List.of(ICON))));
        assertEquals("auth/corp/[down]", said(room(51).withFitting(down, List.of(ICON))));
    }

    @Test
    void onlyTheFirstLineOfANameLeavesRoomForTheBadge() {
        assertEquals(
                List.of("tenants/", "europe/payments/"),
                room(16).name(line("tenants/europe/payments/"), 6).stream()
                        .map(CardLine::text)
                        .toList());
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
    void aStateInTwoLinesHasThemWhateverItsLength() {
        for (String state : List.of("done", "not reachable from here at all")) {
            assertEquals(2, room(14).stateInTwo(line(state)).size());
        }
        assertEquals(
                List.of("not reachable", "from here"),
                room(14).stateInTwo(line("not reachable from here")).stream()
                        .map(CardLine::text)
                        .toList());
    }

    /// Without this limit, a loop would never end.
    @Test
    void aCardNarrowerThanALetterStillShowsIt() {
        assertEquals(List.of("a", "b"), fit(0.5, line("ab")));
    }
}
