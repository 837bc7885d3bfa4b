package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.TextSizes;
import dev.reseat.ui.board.model.CardLine.Detail;
import dev.reseat.ui.text.LineBreaks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Fits the lines of a card into its width. Breaks long texts instead of cutting them, because their ends tell them apart. Pure.
///
/// @param available in screen pixels
/// @param unit screen pixels per layout unit
record CardLines(double available, double unit, TextSizes sizes) {
    /// Longest text that is shown as a whole. No server accepts a longer path.
    private static final int LONGEST = 400;

    /// Returns the lines, each of which fits. Details without room in their own line move to the next one.
    List<CardLine> fit(List<CardLine> lines) {
        List<CardLine> fitted = new ArrayList<>();
        Deque<Detail> carried = new ArrayDeque<>();
        for (CardLine line : lines) {
            line.details().forEach(carried::addLast);
            List<String> texts = wrap(line.face(), line.text(), available - line.indent() * unit);
            for (String text : texts) {
                CardLine one = line.withText(text);
                fitted.add(one.with(taken(carried, available - width(one))));
            }
        }
        while (!carried.isEmpty()) {
            List<Detail> some = taken(carried, available);
            if (some.isEmpty()) {
                List<Detail> parts = broken(carried.removeFirst());
                if (parts.size() > 1) {
                    parts.reversed().forEach(carried::addFirst);
                    continue;
                }
                some = parts;
            }
            fitted.add(new CardLine(FontFace.SMALL, "", BoardColor.MUTED).with(some));
        }
        return fitted;
    }

    private double width(CardLine line) {
        return line.text().isEmpty()
                ? 0
                : sizes.width(line.face(), line.text()) + (line.indent() + CardLine.GAP) * unit;
    }

    /// Removes and returns the details that fit side by side.
    private List<Detail> taken(Deque<Detail> carried, double free) {
        List<Detail> taken = new ArrayList<>();
        double left = free;
        while (!carried.isEmpty() && carried.getFirst().width(sizes, unit) <= left) {
            Detail detail = carried.removeFirst();
            left -= detail.width(sizes, unit) + CardLine.GAP * unit;
            taken.add(detail);
        }
        return taken;
    }

    /// Breaks a detail that is wider than the card.
    private List<Detail> broken(Detail wide) {
        return switch (wide) {
            case CardLine.Pill p ->
                    wrap(
                                    FontFace.BADGE,
                                    p.text(),
                                    Math.floor(available) - CardLine.Pill.ENDS * unit)
                            .stream()
                            .<Detail>map(t -> new CardLine.Pill(t, p.tone()))
                            .toList();
            case CardLine.Words w ->
                    wrap(w.face(), w.text(), available).stream()
                            .<Detail>map(t -> new CardLine.Words(w.face(), t, w.color()))
                            .toList();
            case CardLine.Icon _, CardLine.Cap _ -> List.of(wide);
        };
    }

    List<String> wrap(FontFace face, String text, double width) {
        String shown =
                text.length() <= LONGEST
                        ? text
                        : text.substring(0, LONGEST / 2)
                                + "…"
                                + text.substring(text.length() - LONGEST / 2);
        // the end of a line separates as well as a dot does
        return LineBreaks.of(shown, rest -> fitting(face, rest, width)).stream()
                .map(line -> line.strip().replaceFirst(" ·$", ""))
                .toList();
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
