package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.MountNote;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.board.content.PluginCard;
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

/// The lines of a card. Each kind of card has fixed places for its name, its state and its version. Pure.
///
/// @param byNamespace true if the mounts stand below their namespaces, so that their names don't repeat it
record CardContent(boolean dense, boolean byNamespace, NodeNames names, CardLines lines) {
    /// Space for the icon before a group's name, in layout units.
    private static final double FOLD_ICON = 17;

    /// Space for the lamp before a node's name, in layout units.
    private static final double LAMP = 15;

    /// Space that a path leaves for its badge, in layout units. *needs reload* fits.
    private static final double BADGE = 94;

    /// Space for a group's count or a key cap, in layout units.
    private static final double COUNT = 40;

    /// Below these widths, a badge or a state gets a line of its own. In layout units.
    private static final double NARROW_ROW = 180;

    private static final double NARROW_PLUGIN = 112;
    private static final double NARROW_NODE = 100;

    private static final CardLine BLANK = new CardLine(FontFace.SMALL, "", BoardColor.MUTED);

    List<CardLine> of(Element element, CardStatus status) {
        return switch (element) {
            case Element.Heading h when h.quiet() ->
                    lines.name(new CardLine(FontFace.SMALL, h.text(), BoardColor.SUBTLE), 0);
            case Element.Heading h ->
                    lines.name(new CardLine(FontFace.HEADING, h.text(), BoardColor.MUTED), 0);
            case Element.OfPlugin p -> plugin(p.card(), status);
            case Element.OfNode n -> node(n.card(), status.run());
            case Element.OfMore r -> others(FontFace.NAME, r, r.before());
            case Element.OfRest r -> others(FontFace.SMALL, r, r.open());
            case Element e -> row(e, status);
        };
    }

    /// Returns the lines of a row that represents hidden rows.
    ///
    /// @param up true if they are above it
    private List<CardLine> others(FontFace face, Element element, boolean up) {
        CardLine label = new CardLine(face, element.label(), BoardColor.MUTED);
        List<CardLine> all = new ArrayList<>(lines.name(label, CardLine.Cap.SIDE + CardLine.GAP));
        all.set(0, all.getFirst().with(List.of(new CardLine.Cap(up))));
        return all;
    }

    /// Returns the lines of a mount, a group or a similar row.
    private List<CardLine> row(Element e, CardStatus status) {
        boolean folds = e.folds().isPresent();
        BoardColor color = e.part() ? BoardColor.MUTED : BoardColor.TEXT;
        CardLine name =
                new CardLine(FontFace.CODE, shown(e), color).indented(folds ? FOLD_ICON : 0);
        boolean narrow = lines.narrowerThan(NARROW_ROW);
        double reserved = folds ? BADGE + COUNT : BADGE;
        List<CardLine> all = new ArrayList<>(lines.name(name, narrow ? 0 : reserved));
        if (narrow) {
            all.add(BLANK);
        }
        int place = narrow ? all.size() - 1 : 0;
        CardLine line = lines.withFitting(all.get(place), count(e));
        String word = status.badge().map(BadgeText::word).orElse("");
        if (status.badge().isPresent()) {
            Pill badge = new Pill(names.shorten(word), status.badge().get().tone());
            line = lines.withBadge(line, badge, status.brief());
        }
        all.set(place, lines.withFitting(line, marks(e.notes(), word, status)));
        return all;
    }

    private static List<Words> count(Element e) {
        return e.folds().stream()
                .map(group -> Messages.text("board.count", group.size()))
                .map(count -> new Words(FontFace.BADGE, count, BoardColor.MUTED))
                .toList();
    }

    /// Returns the name without the engine or namespace if the row stands below it.
    private String shown(Element e) {
        return switch (e) {
            case Element.OfConnection c -> c.connection().name();
            case Element.OfMount m when byNamespace -> m.mount().path().value();
            case Element _ -> e.label();
        };
    }

    /// Returns the marks, the most urgent last. Omits those that would repeat the badge.
    private static List<Icon> marks(List<MountNote> notes, String badge, CardStatus status) {
        boolean begun = status.run().filter(r -> r.standing().begun()).isPresent();
        List<Icon> marks = new ArrayList<>();
        for (MountNote note : notes.reversed()) {
            Glyph glyph = note.glyph();
            if (glyph != null
                    && !badge.contains(note.badge().word())
                    && !(glyph == Glyph.DUE && begun)) {
                marks.add(Icon.of(glyph, note.badge().tone()));
            }
        }
        return marks;
    }

    /// Puts the name and the marks first, then the state at the left and the version at the right.
    private List<CardLine> plugin(PluginCard card, CardStatus status) {
        String word = card.badge().word();
        Pill version =
                new Pill(
                        card.available().isEmpty() ? word : Messages.text("board.newer", word),
                        card.badge().tone());
        Optional<BadgeText> state =
                status.run()
                        .map(RunBadge::badge)
                        .or(() -> card.trouble().badge(card.mounts().size()));
        CardLine name = new CardLine(FontFace.NAME, card.name().name(), BoardColor.TEXT);
        boolean narrow = lines.narrowerThan(NARROW_PLUGIN);
        if (dense && !narrow) {
            return densePlugin(
                    name,
                    state.map(Pill::of).orElse(version),
                    state.map(_ -> brief(card, status)).orElse(word));
        }
        List<CardLine> all = new ArrayList<>(lines.name(name, 0));
        all.set(0, lines.withFitting(all.getFirst(), marks(card.flags(), word, status)));
        CardLines below = lines.widened(CardWidths.INFO);
        CardLine said =
                state.map(s -> new CardLine(FontFace.SMALL, s.word(), color(s)))
                        .orElseGet(() ->
                                new CardLine(FontFace.SMALL, card.detail(), BoardColor.SUBTLE));
        String brief = state.isPresent() ? brief(card, status) : said.text();
        if (narrow) {
            all.add(below.state(said, brief));
            all.add(below.withBadge(BLANK, version, word));
        } else if (state.isPresent()) {
            List<String> states = List.of(said.text(), brief, briefest(card, status));
            all.add(stateAndVersion(below, said, states, List.of(version, Pill.of(card.badge()))));
        } else {
            all.add(below.withBadge(below.before(version, said), version, word));
        }
        return all;
    }

    /// Returns the fullest texts that fit side by side. If none do, the version loses its end.
    private static CardLine stateAndVersion(
            CardLines room, CardLine line, List<String> states, List<Pill> versions) {
        for (String state : states) {
            for (Pill version : versions) {
                if (room.fits(line.withText(state), version)) {
                    return line.withText(state).with(List.of(version));
                }
            }
        }
        Pill version = versions.getLast();
        return room.withBadge(room.state(line.withText(states.getLast())), version, version.text());
    }

    /// One line has room for the state or the version.
    private List<CardLine> densePlugin(CardLine name, Pill badge, String brief) {
        List<CardLine> all = new ArrayList<>(lines.name(name, BADGE * 2 / 3));
        all.set(0, lines.withBadge(all.getFirst(), badge, brief));
        return all;
    }

    private static String brief(PluginCard card, CardStatus status) {
        return status.run().isPresent()
                ? status.brief()
                : card.trouble().badge(0).map(BadgeText::word).orElse("");
    }

    /// Counts the mounts that need a reload as the row of a group does: `▲ 37`.
    private static String briefest(PluginCard card, CardStatus status) {
        return status.run().isPresent() || card.trouble().serious()
                ? brief(card, status)
                : card.trouble().brief().map(BadgeText::word).orElse("");
    }

    private static BoardColor color(BadgeText text) {
        return BoardCanvas.strong(text.tone());
    }

    private List<CardLine> node(NodeCard card, Optional<RunBadge> run) {
        boolean healthy = card.seen().tone() == Tone.SUCCESS;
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
                                .orElse(healthy ? BoardColor.MUTED : color(card.seen())));
        List<CardLine> all = new ArrayList<>(lines.name(name, 0));
        if (dense) {
            all.add(
                    run.isEmpty() && healthy
                            ? lines.state(last.withText(card.role()), card.briefRole())
                            : lines.state(last));
            return all;
        }
        // the reload takes the last line, so the node's own problem moves here
        boolean lastLineWarns =
                mountsDown || progress.filter(m -> m.tone() == Tone.DANGER).isPresent();
        if (run.isEmpty() || lastLineWarns || healthy) {
            all.add(lines.state(BLANK.withText(card.role()), card.briefRole()));
        } else {
            String problem = card.seen().word();
            all.add(
                    lines.state(
                            BLANK.withText(Messages.text("board.pair", card.briefRole(), problem)),
                            problem));
        }
        all.addAll(
                lines.narrowerThan(NARROW_NODE)
                        ? lines.stateInTwo(last)
                        : List.of(
                                lines.state(
                                        last,
                                        progress.isPresent()
                                                ? run.orElseThrow().brief()
                                                : card.seen().word())));
        return all;
    }
}
