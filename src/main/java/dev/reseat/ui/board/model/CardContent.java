package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.MountNote;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.board.content.PluginCard;
import dev.reseat.ui.board.model.CardLine.Detail;
import dev.reseat.ui.board.model.CardLine.Icon;
import dev.reseat.ui.board.model.CardLine.Pill;
import dev.reseat.ui.board.model.CardLine.Words;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The texts on a card, before they are fitted into its width. Pure.
///
/// @param byNamespace true if the mounts stand below their namespaces, so that their names don't repeat it
record CardContent(boolean dense, boolean byNamespace, NodeNames names) {
    /// Space for the icon before a group's name, in layout units.
    private static final double FOLD_ICON = 17;

    /// Space for the lamp before a node's name, in layout units.
    private static final double LAMP = 15;

    List<CardLine> of(Element element, CardStatus status) {
        return switch (element) {
            case Element.Heading h ->
                    List.of(
                            h.quiet()
                                    ? new CardLine(FontFace.SMALL, h.text(), BoardColor.SUBTLE)
                                    : new CardLine(FontFace.HEADING, h.text(), BoardColor.MUTED));
            case Element.OfPlugin p -> plugin(p.card(), status);
            case Element.OfNode n -> node(n.card(), status.run());
            case Element.OfMore r -> List.of(others(FontFace.NAME, r, r.before()));
            case Element.OfRest r -> List.of(others(FontFace.SMALL, r, r.open()));
            case Element e -> List.of(row(e, status));
        };
    }

    /// Returns the line of a row that represents hidden rows.
    ///
    /// @param up true if they are above it
    private static CardLine others(FontFace face, Element element, boolean up) {
        return new CardLine(face, element.label(), BoardColor.MUTED)
                .with(List.of(new CardLine.Cap(up)));
    }

    /// Returns the line of a mount, a group or a similar row.
    private CardLine row(Element e, CardStatus status) {
        List<Detail> details = icons(e.notes(), status);
        status.badge()
                .map(b -> new Pill(names.shorten(b.word()), b.tone()))
                .ifPresent(details::add);
        e.folds()
                .map(group -> Messages.text("board.count", group.size()))
                .map(count -> new Words(FontFace.BADGE, count, BoardColor.MUTED))
                .ifPresent(details::add);
        BoardColor color = e.part() ? BoardColor.MUTED : BoardColor.TEXT;
        return new CardLine(
                FontFace.CODE, shown(e), color, e.folds().isPresent() ? FOLD_ICON : 0, details);
    }

    /// Returns the name without the engine or namespace if the row stands below it.
    private String shown(Element e) {
        return switch (e) {
            case Element.OfConnection c -> c.connection().name();
            case Element.OfMount m when byNamespace -> m.mount().path().value();
            case Element _ -> e.label();
        };
    }

    /// Returns the icons, the most urgent last. Omits what the badge says already, except that something is broken.
    private static List<Detail> icons(List<MountNote> notes, CardStatus status) {
        String said = status.badge().map(BadgeText::word).orElse("");
        boolean begun = status.run().filter(r -> r.standing().begun()).isPresent();
        List<Detail> icons = new ArrayList<>();
        for (MountNote note : notes.reversed()) {
            Glyph glyph = note.glyph();
            if (glyph != null
                    && (glyph == Glyph.BROKEN || !said.contains(note.badge().word()))
                    && !(glyph == Glyph.DUE && begun)) {
                icons.add(Icon.of(glyph, note.badge().tone()));
            }
        }
        return icons;
    }

    private List<CardLine> plugin(PluginCard card, CardStatus status) {
        BadgeText badge = card.badge();
        CardLine name = new CardLine(FontFace.NAME, card.name().name(), BoardColor.TEXT);
        Optional<BadgeText> state =
                status.run()
                        .map(RunBadge::badge)
                        .or(() -> card.trouble().badge(card.mounts().size()));
        List<Detail> icons = icons(card.flags(), status);
        if (status.run().isEmpty() && !card.trouble().none()) {
            icons.add(
                    card.trouble().serious()
                            ? Icon.of(Glyph.BROKEN, Tone.DANGER)
                            : card.trouble().due() > 0
                                    ? Icon.of(Glyph.DUE, Tone.ATTENTION)
                                    : Icon.of(Glyph.UNKNOWN, Tone.NEUTRAL));
        }
        if (dense) {
            Stream<Detail> words =
                    state.stream().map(s -> new Words(FontFace.SMALL, s.word(), color(s)));
            return List.of(name.with(Stream.concat(words, Stream.of(Pill.of(badge))).toList()));
        }
        CardLine second =
                state.map(s -> new CardLine(FontFace.SMALL, s.word(), color(s)))
                        .orElseGet(() ->
                                new CardLine(FontFace.SMALL, card.detail(), BoardColor.SUBTLE));
        CardLine first = name.with(List.of(Pill.of(badge)));
        return status.run().isPresent() || card.available().isEmpty()
                ? List.of(first, second.with(icons))
                : List.of(
                        first,
                        second.with(icons),
                        new CardLine(FontFace.SMALL, card.available(), BoardColor.MUTED));
    }

    private static BoardColor color(BadgeText text) {
        return BoardCanvas.strong(text.tone());
    }

    private List<CardLine> node(NodeCard card, Optional<RunBadge> run) {
        boolean healthy = card.seen().tone() == Tone.SUCCESS;
        BoardColor health = color(card.seen());
        CardLine name =
                new CardLine(FontFace.NAME, names.shorten(card.name()), BoardColor.TEXT)
                        .indented(LAMP);
        // mounts that are down matter more than the progress of a reload
        boolean mountsDown = card.seen().tone() == Tone.DANGER;
        Optional<BadgeText> progress =
                run.map(RunBadge::badge).filter(m -> !mountsDown || m.tone() == Tone.DANGER);
        CardLine last =
                new CardLine(
                        FontFace.SMALL,
                        progress.map(BadgeText::word).orElse(card.detail()),
                        progress.map(CardContent::color)
                                .orElse(healthy ? BoardColor.MUTED : health));
        if (dense) {
            return List.of(name, run.isEmpty() && healthy ? last.withText(card.role()) : last);
        }
        // the reload takes the last line, so the node's own problem moves here
        boolean lastLineWarns =
                mountsDown || progress.filter(m -> m.tone() == Tone.DANGER).isPresent();
        String role =
                run.isEmpty()
                                || lastLineWarns
                                || healthy
                                || card.role().contains(card.seen().word())
                        ? card.role()
                        : Messages.text("board.pair", card.role(), card.seen().word());
        return List.of(name, new CardLine(FontFace.SMALL, role, BoardColor.MUTED), last);
    }
}
