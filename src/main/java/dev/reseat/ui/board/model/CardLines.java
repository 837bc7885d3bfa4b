package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.TextSizes;
import dev.reseat.ui.board.model.CardLine.Detail;
import dev.reseat.ui.board.model.CardLine.Pill;
import dev.reseat.ui.text.LineBreaks;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// Fits texts into the width of a card. Only the name and the width decide the number of lines, so no state changes a card's size.
/// A long name breaks, because its end tells it apart. A long state is shortened. Pure.
///
/// @param available in screen pixels
/// @param unit screen pixels per layout unit
record CardLines(double available, double unit, TextSizes sizes) {
    /// Longest text that is shown as a whole. No server accepts a longer path.
    private static final int LONGEST = 400;

    /// A shortened text with less room says nothing, in layout units.
    private static final double LEAST_TEXT = 36;

    private static final String CUT = "…";

    /// Returns true if the card has less room than this, in layout units.
    boolean narrowerThan(double width) {
        return available < width * unit;
    }

    /// Returns the lines with more room at the right, in layout units.
    CardLines widened(double by) {
        return new CardLines(available + by * unit, unit, sizes);
    }

    /// Breaks a name into lines.
    ///
    /// @param reserved stays free at the end of the first line, in layout units
    List<CardLine> name(CardLine line, double reserved) {
        String text = line.text();
        String shown =
                text.length() <= LONGEST
                        ? text
                        : text.substring(0, LONGEST / 2)
                                + CUT
                                + text.substring(text.length() - LONGEST / 2);
        double width = available - line.indent() * unit;
        ToIntFunction<String> fitting =
                rest ->
                        fitting(
                                line.face(),
                                rest,
                                rest.equals(shown) ? width - reserved * unit : width);
        // the end of a line separates as well as a dot does
        return LineBreaks.of(shown, fitting).stream()
                .map(part -> line.withText(part.strip().replaceFirst(" ·$", "")))
                .toList();
    }

    /// Returns one line with the first of these texts that fits, or else with the beginning of the last.
    CardLine state(CardLine line, String... briefer) {
        List<String> texts = Stream.concat(Stream.of(line.text()), Stream.of(briefer)).toList();
        return line.withText(shortened(line.face(), texts, available));
    }

    /// Returns a state in exactly two lines.
    List<CardLine> stateInTwo(CardLine line) {
        String first = name(line, 0).getFirst().text();
        String rest = line.text().substring(first.length()).replaceFirst("^[ ·]+", "");
        return List.of(line.withText(first), state(line.withText(rest)));
    }

    /// Adds a badge at the right of a line, with its brief text if the whole one has no room.
    CardLine withBadge(CardLine line, Pill badge, String brief) {
        double room = Math.floor(free(line)) - Pill.ENDS * unit;
        String text = shortened(FontFace.BADGE, List.of(badge.text(), brief), room);
        return withFitting(line, List.of(new Pill(text, badge.tone())));
    }

    /// Adds details to the left of those that a line has, the last one first, as long as there is room.
    CardLine withFitting(CardLine line, List<? extends Detail> details) {
        CardLine fitted = line;
        for (Detail detail : details.reversed()) {
            if (fits(fitted, detail)) {
                fitted =
                        fitted.with(
                                Stream.concat(Stream.of(detail), fitted.details().stream())
                                        .toList());
            }
        }
        return fitted;
    }

    /// Shortens a line, so that a detail has room after it.
    CardLine before(Detail detail, CardLine line) {
        double room = available - detail.width(sizes, unit) - CardLine.GAP * unit;
        return room < LEAST_TEXT * unit
                ? line.withText("")
                : new CardLines(room, unit, sizes).state(line);
    }

    boolean fits(CardLine line, Detail detail) {
        return detail.width(sizes, unit) <= free(line);
    }

    private double free(CardLine line) {
        double text =
                line.text().isEmpty()
                        ? 0
                        : sizes.width(line.face(), line.text())
                                + (line.indent() + CardLine.GAP) * unit;
        return available
                - text
                - line.details().stream()
                        .mapToDouble(d -> d.width(sizes, unit) + CardLine.GAP * unit)
                        .sum();
    }

    private String shortened(FontFace face, List<String> texts, double width) {
        for (String text : texts) {
            if (sizes.width(face, text) <= width) {
                return text;
            }
        }
        String last = texts.getLast();
        return last.substring(0, fitting(face, last, width - sizes.width(face, CUT))).strip() + CUT;
    }

    /// Returns how many characters fit, at least one.
    private int fitting(FontFace face, String text, double width) {
        if (sizes.width(face, text) <= width) {
            return text.length();
        }
        int low = 1;
        int high = text.length() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (sizes.width(face, text.substring(0, middle)) <= width) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
