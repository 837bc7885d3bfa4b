package dev.reseat.ui.board.content;

import dev.reseat.ui.board.content.BoardGroup.Share;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountTrouble;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An element in a column of the board. It knows its name, its tooltip, its mounts and what it opens.
public sealed interface Element {
    /// Limits the cables of a group. Plugins with smaller shares have none, because more cables would blur.
    int SHARES = 12;

    /// A heading above a part of a column, or a remark below it. It can't get the focus.
    record Heading(String text, boolean quiet) implements Element {}

    record OfPlugin(PluginCard card) implements Element {}

    /// The row of a group, collapsed or expanded.
    record OfGroup(CollapsibleRows group, boolean open) implements Element {}

    /// A mount at a place in its group.
    record OfMount(BoardGroup group, int row) implements Element {
        public BoardMount mount() {
            return group.mounts().get(row);
        }
    }

    /// Represents the hidden rows at the start or end of an expanded group.
    record OfMore(CollapsibleRows group, Range rows) implements Element {
        public boolean before() {
            return rows.from() == 0;
        }
    }

    /// A database connection, below its engine.
    record OfConnection(OfMount engine, BoardConnection connection) implements Element {}

    /// Represents the hidden connections of an engine, or collapses them again.
    ///
    /// @param rest the hidden connections; empty if all are visible
    record OfRest(OfMount engine, List<BoardConnection> rest) implements Element {}

    /// An unreadable namespace at a place in its group.
    record OfUnread(UnreadableGroup group, int row) implements Element {
        private Namespace namespace() {
            return group.namespaces().get(row).namespace();
        }
    }

    record OfNode(NodeCard card) implements Element {}

    /// The identity of a row that represents hidden ones of a group or engine.
    record MoreKey(Object of, boolean before) {}

    /// Identifies it across snapshots.
    default Object key() {
        return switch (this) {
            case Heading h -> h;
            case OfPlugin p -> p.card.name();
            case OfGroup g -> g.group.headKey();
            case OfMount m -> m.mount().key();
            case OfMore r -> new MoreKey(r.group.key(), r.before());
            case OfConnection c -> c.connection.key();
            case OfRest r -> new MoreKey(r.engine.key(), false);
            case OfUnread u -> u.namespace();
            case OfNode n -> n.card.address();
        };
    }

    /// The complete text. The card may truncate it.
    default String label() {
        return switch (this) {
            case Heading h -> h.text;
            case OfPlugin p -> p.card.name().name();
            case OfGroup g -> g.group.name();
            case OfMount m -> m.mount().name();
            case OfMore r ->
                    Messages.text(
                            r.before() ? "board.earlier" : "board.more",
                            r.rows.size(),
                            r.group.name());
            case OfConnection c -> c.connection.connection().label();
            case OfRest r when r.open() ->
                    Messages.text("board.rest.open", r.engine.mount().connections().size());
            case OfRest r -> Messages.text("board.rest", r.rest.size());
            case OfUnread u -> u.namespace().label();
            case OfNode n -> n.card.name();
        };
    }

    /// Explains its state; empty if there is nothing to explain.
    default String tooltip() {
        return switch (this) {
            case OfMount m -> m.mount().why();
            case OfConnection c -> c.connection.why();
            case OfGroup(UnreadableGroup g, _) -> g.why();
            case OfUnread u -> u.group.why(u.row);
            case OfNode n -> n.card.seen().why();
            case OfPlugin p -> (p.card.available() + "\n" + MountNote.sentences(notes())).strip();
            case Element _ -> MountNote.sentences(notes());
        };
    }

    default Optional<BadgeText> badge() {
        return switch (this) {
            case OfMount m -> m.mount().shownBadge();
            case OfGroup g -> g.group.trouble().brief();
            case OfConnection c -> c.connection.badge();
            case OfUnread u -> Optional.of(u.group.badge());
            case Element _ -> Optional.empty();
        };
    }

    /// Returns the text of its badge for a card with little room; empty without a badge.
    default String briefBadge() {
        return this instanceof OfMount m
                ? m.mount().briefBadge()
                : badge().map(BadgeText::word).orElse("");
    }

    /// Returns true if it is a mount that is down, or contains one.
    default boolean down() {
        return switch (this) {
            case OfMount m -> m.mount().assessed().down();
            case OfGroup g -> g.group.trouble().down() > 0;
            case OfPlugin p -> p.card.trouble().down() > 0;
            case Element _ -> false;
        };
    }

    /// Notes about it, most urgent first.
    default List<MountNote> notes() {
        return switch (this) {
            case OfPlugin p -> p.card.flags();
            case OfMount m -> m.mount().flags();
            case OfConnection c -> c.connection.flags();
            case Element _ -> List.of();
        };
    }

    /// The tone of its problem, if it has one.
    default Optional<Tone> problem() {
        return switch (this) {
            case OfMount m when m.mount().problem() -> badge().map(BadgeText::tone);
            case OfGroup _ -> badge().map(BadgeText::tone);
            case OfConnection c when c.connection.failed() -> badge().map(BadgeText::tone);
            case OfRest r when r.rest.stream().anyMatch(BoardConnection::failed) ->
                    Optional.of(Tone.DANGER);
            case OfPlugin p
                    when p.card.trouble().serious() || p.card.badge().tone() == Tone.DANGER ->
                    Optional.of(Tone.DANGER);
            case OfNode n -> Optional.of(n.card.seen().tone()).filter(t -> t == Tone.DANGER);
            case Element _ -> Optional.empty();
        };
    }

    /// The item whose details it opens.
    default Optional<DetailsTarget> target() {
        return switch (this) {
            case OfPlugin p ->
                    Optional.of(
                            new DetailsTarget.OfPlugin(p.card.name().type(), p.card.name().name()));
            case OfMount m -> m.paths().stream().findFirst().map(DetailsTarget.OfMount::new);
            case OfConnection c -> c.engine.target();
            case OfRest r -> r.engine.target();
            case OfNode n -> Optional.of(new DetailsTarget.OfNode(n.card.address()));
            case Heading _, OfGroup _, OfMore _, OfUnread _ -> Optional.empty();
        };
    }

    /// Returns true if its card has an icon that opens the details, because a click elsewhere selects it.
    default boolean hasInfo() {
        return this instanceof OfPlugin || (this instanceof OfMount m && m.mount().selectable());
    }

    /// The namespace to which it leads, if that is another one.
    default Optional<OtherNamespace> elsewhere() {
        return switch (this) {
            case OfMount m -> m.mount().elsewhere();
            case OfUnread u -> Optional.of(new OtherNamespace(u.namespace(), Optional.empty()));
            case Element _ -> Optional.empty();
        };
    }

    /// The numbers of its rows in [MountIndex]. Empty for a plugin, because its mounts may be scattered.
    default Range mounts() {
        return switch (this) {
            case OfGroup g -> g.group.range();
            case OfMount m -> m.group.range().part(new Range(m.row, m.row + 1));
            case OfMore r -> r.group.range().part(r.rows);
            case OfConnection c -> c.engine.mounts();
            case OfRest r -> r.engine.mounts();
            case OfUnread u -> u.group.range().part(new Range(u.row, u.row + 1));
            case Heading _, OfPlugin _, OfNode _ -> Range.NONE;
        };
    }

    /// Like [#mounts()], but without the mounts that have a visible row of their own.
    default Range own() {
        Range all = mounts();
        return open() && folds().isPresent() ? new Range(all.from(), all.from()) : all;
    }

    /// The mounts that are selected together with this element.
    default List<MountPath> paths() {
        return switch (this) {
            case OfPlugin p -> p.card.paths();
            case OfGroup g -> g.group.paths(new Range(0, g.group.size()));
            case OfMount m -> m.group.paths(new Range(m.row, m.row + 1));
            case OfMore r -> r.group.paths(r.rows);
            case Heading _, OfConnection _, OfRest _, OfUnread _, OfNode _ -> List.of();
        };
    }

    /// The common plugin of all its mounts, if there is one.
    default Optional<PluginName> plugin() {
        return switch (this) {
            case OfPlugin p -> Optional.of(p.card.name());
            case OfMount m -> Optional.of(m.mount().plugin());
            case OfGroup g -> g.group.plugin();
            case OfMore r -> r.group.plugin();
            case Heading _, OfConnection _, OfRest _, OfUnread _, OfNode _ -> Optional.empty();
        };
    }

    /// The plugins to which it has cables. In an expanded group, the connections have their own.
    default Stream<Share> shares(MountIndex all) {
        return switch (this) {
            case OfGroup(BoardGroup g, boolean open) ->
                    open ? g.shares().stream().limit(SHARES) : largest(g);
            case OfMount m -> Stream.of(new Share(m.mount().plugin(), 1, m.mount().trouble()));
            case OfMore(BoardGroup g, Range _) ->
                    largest(g).map(s -> ownShare(s.plugin(), all)).filter(s -> s.count() > 0);
            case OfConnection c -> Share.ofPlugins(c.connection.asksFor().stream()).stream();
            case OfRest r ->
                    Share.ofPlugins(r.rest.stream().flatMap(c -> c.asksFor().stream())).stream();
            case Element _ -> Stream.empty();
        };
    }

    private Share ownShare(PluginName plugin, MountIndex all) {
        return new Share(plugin, all.count(plugin, mounts()), MountTrouble.NONE);
    }

    private static Stream<Share> largest(BoardGroup group) {
        return Stream.of(group.shares(), group.below()).flatMap(l -> l.stream().limit(SHARES));
    }

    /// The rows that it expands and collapses, if any.
    default Optional<CollapsibleRows> folds() {
        return this instanceof OfGroup g ? Optional.of(g.group) : Optional.empty();
    }

    /// Returns true if Enter and a click show or hide rows.
    default boolean turns() {
        return this instanceof OfGroup || this instanceof OfMore || this instanceof OfRest;
    }

    default boolean open() {
        return this instanceof OfRest r && r.rest.isEmpty();
    }

    /// Returns true if it belongs to an engine above it.
    default boolean part() {
        return this instanceof OfConnection || this instanceof OfRest;
    }

    /// The identity of the element to the left, for the arrow key.
    default Optional<Object> left() {
        return switch (this) {
            case OfGroup(BoardGroup g, _) -> Optional.of(g.shares().getFirst().plugin());
            case OfMount m -> Optional.of(m.group.folds() ? m.group.headKey() : m.mount().plugin());
            case OfMore r -> Optional.of(r.group.headKey());
            case OfConnection c -> Optional.of(c.engine.key());
            case OfRest r -> Optional.of(r.engine.key());
            case OfUnread u -> Optional.of(u.group.headKey());
            case Element _ -> Optional.empty();
        };
    }

    /// Indentation from the edge of the column in layout units.
    default double indent() {
        return switch (this) {
            case OfMore _ -> 18;
            case OfMount m -> m.group.folds() ? 18 : 0;
            case OfConnection c -> c.engine.indent() + 26;
            case OfRest r -> r.engine.indent() + 26;
            case OfUnread u -> u.group.folds() ? 18 : 0;
            case Heading _, OfPlugin _, OfGroup _, OfNode _ -> 0;
        };
    }
}
