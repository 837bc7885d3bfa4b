package dev.reseat.ui.board.content;

import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountTrouble;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Texts of the board for screen readers.
public final class AccessibleText {
    private AccessibleText() {}

    public static String role(Element element) {
        return switch (element) {
            case Element.Heading _ -> "";
            case Element.OfPlugin _ -> Messages.text("board.role.plugin");
            case Element.OfGroup(UnreadableGroup _, _) -> Messages.text("board.role.gap");
            case Element.OfGroup _ -> Messages.text("board.role.group");
            case Element.OfMore _ -> Messages.text("board.role.more");
            case Element.OfMount _ -> Messages.text("board.role.mount");
            case Element.OfConnection _ -> Messages.text("board.role.connection");
            case Element.OfRest _ -> Messages.text("board.role.rest");
            case Element.OfUnread _ -> Messages.text("board.role.gap");
            case Element.OfNode _ -> Messages.text("board.role.node");
        };
    }

    /// Describes an element, and whether all of its mounts are selected.
    public static String of(Element element, boolean selected) {
        String selection = Messages.text(selected ? "table.chosen" : "table.notChosen");
        String fold = Messages.text(element.open() ? "board.say.open" : "board.say.folded");
        return switch (element) {
            case Element.Heading h -> h.text();
            case Element.OfPlugin p ->
                    Messages.text(
                            "board.say.plugin",
                            element.label(),
                            p.card().available().isEmpty()
                                    ? p.card().badge().word()
                                    : p.card().badge().word() + ", " + p.card().available(),
                            p.card().database()
                                    ? p.card().detail()
                                    : counted(p.card().mounts().size(), p.card().trouble()),
                            selection);
            case Element.OfGroup(UnreadableGroup g, _) ->
                    Messages.text("board.say.gap", element.label(), g.size(), fold);
            case Element.OfGroup g ->
                    Messages.text(
                            "board.say.group",
                            element.label(),
                            counted(g.group().size(), g.group().trouble()),
                            fold,
                            selection);
            case Element.OfMore _, Element.OfRest _ ->
                    Messages.text("board.say.more", element.label(), fold);
            case Element.OfMount m ->
                    Messages.text(
                            "board.say.mount",
                            element.label(),
                            m.mount().plugin().name(),
                            m.mount()
                                    .shownBadge()
                                    .map(BadgeText::word)
                                    .orElse(Messages.text("mounts.state.inOrder")),
                            selection);
            case Element.OfConnection(Element.OfMount engine, BoardConnection c) ->
                    Messages.text(
                            "board.say.connection", c.name(), engine.label(), pluginAndBadge(c));
            case Element.OfUnread u ->
                    Messages.text("board.say.unread", element.label(), u.group().badge().word());
            case Element.OfNode n ->
                    Messages.text(
                            "board.say.node", element.label(), n.card().role(), n.card().detail());
        };
    }

    private static String pluginAndBadge(BoardConnection connection) {
        return Stream.of(
                        connection.asksFor().map(PluginName::name),
                        connection.badge().map(BadgeText::word))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" · "));
    }

    private static String counted(int mounts, MountTrouble trouble) {
        String all = Messages.text("shell.mounts", mounts);
        return trouble.none() ? all : all + ", " + trouble.sentence();
    }
}
