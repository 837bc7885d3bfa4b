package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.content.BoardConnection;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.SelectedParts;
import java.util.Optional;

/// Decides what is highlighted and what is dimmed. Highlights the hovered element and its connections, otherwise the selection.
/// Dims only while something is hovered.
///
/// @param pointed the hovered element, if it has cables
public record Highlighting(Optional<Element> pointed, SelectedParts selected, MountIndex all) {
    private static final double CARD_BACK = 0.6;
    private static final double CABLE_BACK = 0.22;

    public static Highlighting of(BoardState board) {
        MountIndex all = board.scrolled().plan().all();
        return new Highlighting(
                board.pointedAt()
                        .filter(e ->
                                e instanceof Element.OfPlugin
                                        || e.mounts().below(all.size()).size() > 0),
                board.shownSelection(),
                all);
    }

    /// Opacity of an element, 0 to 1.
    public double of(Element element) {
        if (element instanceof Element.Heading || element instanceof Element.OfNode) {
            return 1;
        }
        return pointed.isEmpty() || beside(element) ? 1 : CARD_BACK;
    }

    /// Returns true if an element is hovered or connected to the hovered one.
    boolean beside(Element element) {
        return pointed.filter(p ->
                        leads(p, element)
                                || leads(element, p)
                                || (element instanceof Element.OfPlugin e && asks(p, e))
                                || (p instanceof Element.OfPlugin e && asks(element, e)))
                .isPresent();
    }

    /// Returns true if one element is the other or contains it, as a group contains its rows.
    private static boolean leads(Element one, Element other) {
        return one.key().equals(other.key()) || (!one.part() && one.mounts().has(other.mounts()));
    }

    private boolean asks(Element element, Element.OfPlugin plugin) {
        PluginName name = plugin.card().name();
        return element instanceof Element.OfConnection(Element.OfMount engine, BoardConnection c)
                ? c.asksFor().filter(name::equals).isPresent()
                        || name.equals(engine.mount().plugin())
                : all.count(name, element.mounts()) > 0;
    }

    /// Returns true if the cable from a plugin to an element is highlighted.
    boolean lights(Element element, PluginName plugin) {
        return pointed.map(p -> p.key().equals(plugin) || leads(p, element))
                .orElseGet(() -> selected.count(plugin, element.mounts()) > 0);
    }

    /// Opacity of a cable, 0 to 1.
    double ofCable(boolean lights) {
        return lights || pointed.isEmpty() ? 1 : CABLE_BACK;
    }
}
