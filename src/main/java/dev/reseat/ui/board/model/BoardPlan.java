package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.BoardConnection;
import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.BoardPicture;
import dev.reseat.ui.board.content.CollapsibleRows;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.board.content.PluginCard;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// The layout of the three columns, except for their widths. In pixels at the default text size.
public final class BoardPlan {
    private final MountIndex all;
    private final Sizes sizes;
    private final ExpandedGroups opened;
    private final List<NodeCard> nodeCards;
    private final ToDoubleFunction<Element> height;
    private final BoardColumn plugins = new BoardColumn();
    private final BoardColumn mounts = new BoardColumn();
    private final BoardColumn nodes = new BoardColumn();

    /// @param age remark below the mounts about older data; may be empty
    BoardPlan(
            BoardPicture picture,
            String age,
            List<NodeCard> nodeCards,
            ExpandedGroups opened,
            Sizes sizes,
            ToDoubleFunction<Element> height) {
        this.all = picture.all();
        this.sizes = sizes;
        this.opened = opened;
        this.nodeCards = nodeCards;
        this.height = height;
        for (PluginCard card : picture.plugins()) {
            addHeading(plugins, word(card.name().type()));
            add(plugins, new Element.OfPlugin(card));
        }
        for (BoardGroup group : all.groups()) {
            addHeading(mounts, heading(group));
            addGroup(group);
        }
        if (picture.parts() > 0 && all.size() > 0) {
            addQuiet(Messages.text("board.parts", picture.parts()));
        }
        addQuiet(age);
        if (!all.unread().isEmpty()) {
            int unread = all.rows() - all.size();
            addHeading(mounts, Messages.text("board.gaps", unread, picture.namespaces()));
        }
        all.unread().forEach(this::addGroup);
        if (!nodeCards.isEmpty()) {
            addHeading(nodes, Messages.text("board.nodes"));
        }
        nodeCards.forEach(n -> add(nodes, new Element.OfNode(n), sizes.gap() * 2));
    }

    private void add(BoardColumn lane, Element element, double gap) {
        lane.add(element, height.applyAsDouble(element), gap);
    }

    private void add(BoardColumn lane, Element element) {
        add(lane, element, sizes.gap());
    }

    /// Adds a heading, unless the column already has it.
    private void addHeading(BoardColumn lane, String text) {
        Element heading = new Element.Heading(text, false);
        if (lane.slot(heading.key()).isEmpty()) {
            add(lane, heading);
        }
    }

    private void addQuiet(String text) {
        if (!text.isEmpty()) {
            add(mounts, new Element.Heading(text, true));
        }
    }

    private void addGroup(CollapsibleRows group) {
        Optional<Range> shown = opened.rows(group);
        if (group.folds()) {
            add(mounts, new Element.OfGroup(group, shown.isPresent()));
        }
        shown.ifPresent(rows -> {
            addMore(group, new Range(0, rows.from()));
            for (int i = rows.from(); i < rows.to(); i++) {
                Element row = group.row(i);
                add(mounts, row);
                if (row instanceof Element.OfMount mount) {
                    addConnections(mount);
                }
            }
            addMore(group, new Range(rows.to(), group.size()));
        });
    }

    private void addMore(CollapsibleRows group, Range hidden) {
        if (hidden.size() > 0) {
            add(mounts, new Element.OfMore(group, hidden));
        }
    }

    private void addConnections(Element.OfMount engine) {
        List<BoardConnection> all = engine.mount().connections();
        int shown = opened.connections(engine.mount());
        all.subList(0, shown).forEach(c -> addBelow(new Element.OfConnection(engine, c)));
        if (shown < all.size() || opened.all(engine.mount())) {
            addBelow(new Element.OfRest(engine, all.subList(shown, all.size())));
        }
    }

    private void addBelow(Element element) {
        add(mounts, element, Math.rint(sizes.gap() * 0.75));
    }

    private static String word(PluginType type) {
        return switch (type) {
            case AUTH -> Messages.text("board.auth");
            case SECRET -> Messages.text("board.secret");
            case DATABASE -> Messages.text("board.database");
        };
    }

    private static String heading(BoardGroup group) {
        if (group.key().by() == Grouping.NAMESPACE) {
            return group.folds() ? Messages.text("board.namespaces") : group.name();
        }
        return group.key().type() == PluginType.AUTH
                ? Messages.text("board.auths")
                : Messages.text("board.secrets");
    }

    public BoardColumn plugins() {
        return plugins;
    }

    public BoardColumn mounts() {
        return mounts;
    }

    public BoardColumn nodes() {
        return nodes;
    }

    public List<NodeCard> nodeCards() {
        return nodeCards;
    }

    public List<BoardColumn> lanes() {
        return List.of(plugins, mounts, nodes);
    }

    public Sizes sizes() {
        return sizes;
    }

    public MountIndex all() {
        return all;
    }

    /// Finds an element by its identity; empty if it isn't on the board or is in a collapsed group.
    public Optional<BoardColumn.Slot> slot(Object key) {
        return laneOf(key).slot(key);
    }

    /// Returns the row for a number: the mount or unreadable namespace itself, or the collapsed group that contains it.
    public BoardColumn.Slot slotOf(int number) {
        return mounts.slots().filter(s -> s.element().own().has(number)).findFirst().orElseThrow();
    }

    /// Returns the column of an identity; the mounts column if it isn't on the board.
    public BoardColumn laneOf(Object key) {
        return lanes().stream().filter(l -> l.slot(key).isPresent()).findFirst().orElse(mounts);
    }
}
