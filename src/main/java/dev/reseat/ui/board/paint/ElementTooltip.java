package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.content.AccessibleText;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.UnreadableGroup;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.CardStatus;
import dev.reseat.ui.board.model.RunBadge;
import dev.reseat.ui.text.Messages;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds tooltips that explain an element's state, one reason per line.
public record ElementTooltip(BoardState board) {
    /// Lists the reload's state first, then the element's own, then recent changes.
    public String of(Element element) {
        CardStatus status = board.status(element);
        // connections may be older than the rest
        String age = element.part() ? board.model().connectionsAge() : "";
        // the card may show a shorter name
        String name =
                element instanceof Element.OfNode
                        ? board.model().names().wholeIn(element.label())
                        : "";
        String run = status.run().map(RunBadge::sentence).orElse("");
        String reasons = run + element.tooltip();
        String omitted =
                board.omitted(element).stream()
                        .filter(text -> !reasons.contains(text))
                        .collect(Collectors.joining("\n"));
        return Stream.of(name, omitted, run, element.tooltip(), age, changed(element))
                .filter(s -> !s.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    /// Adds the description for screen readers in front.
    public String accessibleText(Element element) {
        String said = AccessibleText.of(element, board.selection().selected(element));
        return (said + " " + of(element)).strip();
    }

    /// Explains an unreadable part of the minimap; empty elsewhere.
    public String of(Minimap strip, double y) {
        return strip.all().groupOf(strip.number(y)) instanceof UnreadableGroup g
                ? Messages.text("board.flag.sentence", g.name(), g.why())
                : "";
    }

    private String changed(Element element) {
        int count = board.recentChanges().of(element);
        if (count == 0) {
            return "";
        }
        boolean one = count == 1 && !(element.mounts().size() > 1);
        return one
                ? board.model().whatChanged(element)
                : Messages.text("board.changed.some", count);
    }
}
