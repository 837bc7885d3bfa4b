package dev.reseat.ui.board.model;

import dev.reseat.reload.Check;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.runstate.CellBadge;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.DownConnections;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.StatusCounts;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// The state of a reload on the cards and cables of the board.
record RunOnBoard(RunView view, RunRows rows) {
    private ReloadRun run() {
        return view.run();
    }

    /// Returns an element's state; empty if it isn't part of the reload. While a node is hovered, mounts show their state at
    /// that node. While a mount is hovered, nodes show the state of that mount.
    ///
    /// Also empty if it would say *done* of an engine whose connection is still marked as failed. The card then shows the present.
    Optional<RunBadge> runBadge(Element element, Optional<Element> pointed) {
        return switch (element) {
            case Element.OfMount m when unmended(m) -> Optional.empty();
            case Element.OfMount m ->
                    placeOfMount(m).map(at -> mountBadge(at, pointed)).or(() -> engine(m, pointed));
            case Element.OfNode n ->
                    nodeBadge(n, pointed)
                            .filter(badge -> !(badge.standing().green() && unmended(n, pointed)))
                            .or(() -> needsFile(n.card()));
            case Element.OfPlugin p when p.card().database() -> Optional.empty();
            case Element.OfConnection c ->
                    view.connections()
                            .ofConnection(c.engine().mount().path(), c.connection().name())
                            .map(badge -> new RunBadge(CellStatus.DOWN, badge));
            case Element e when e.part() -> Optional.empty();
            case Element e -> group(e, e.plugin());
        };
    }

    private boolean unmended(Element mount) {
        return rows.anyUnmended(mount.mounts(), Optional.empty());
    }

    private boolean unmended(Element.OfNode node, Optional<Element> pointed) {
        return node.card().hasFailedConnection()
                && pointed.filter(mount -> placeOfMount(mount).isPresent())
                        .map(this::unmended)
                        .orElseGet(() -> rows.anyUnmended(Range.ALL, Optional.empty()));
    }

    private RunBadge mountBadge(int mount, Optional<Element> pointed) {
        Optional<Integer> node = pointed.flatMap(this::placeOfNode);
        return node.isPresent() ? cell(mount, node.get()) : mount(mount);
    }

    /// Counts the connections that are down below an engine that isn't reloaded.
    private Optional<RunBadge> engine(Element.OfMount engine, Optional<Element> pointed) {
        if (!engine.mount().selectable()) {
            return Optional.empty();
        }
        MountPath path = engine.mount().path();
        Optional<BadgeText> down =
                pointed.orElse(null) instanceof Element.OfNode node
                        ? view.connections().ofEngine(path, nameInRun(node))
                        : view.connections().ofEngine(path);
        return down.map(badge -> new RunBadge(CellStatus.FAILED, badge));
    }

    private String nameInRun(Element.OfNode node) {
        return placeOfNode(node).map(n -> run().nodes().get(n).name()).orElse(node.label());
    }

    private Optional<RunBadge> nodeBadge(Element.OfNode node, Optional<Element> pointed) {
        Optional<Integer> place = placeOfNode(node);
        Optional<Integer> mount = pointed.flatMap(this::placeOfMount);
        if (place.isPresent() && mount.isPresent()) {
            return Optional.of(cell(mount.get(), place.get()));
        }
        if (place.isPresent()) {
            return node(place.get());
        }
        return view.nodes().stream()
                .filter(n -> n.number() >= run().nodes().size() && n.name().equals(node.label()))
                .findFirst()
                .map(this::badge);
    }

    /// Marks a node that isn't reloaded, but starts the new program once it leads or returns.
    private Optional<RunBadge> needsFile(NodeCard node) {
        return run().lasting().stream()
                .filter(c -> c.code() == Check.Code.NEEDS_FILE && c.nodes().contains(node.name()))
                .findFirst()
                .map(c ->
                        new RunBadge(
                                CellStatus.UNKNOWN,
                                new BadgeText(
                                        Messages.text("board.stage.file"),
                                        Tone.ATTENTION,
                                        c.text())));
    }

    /// Returns the state of the cable between an element and a plugin.
    Optional<CellStatus> standing(Element element, PluginName plugin, Optional<Element> pointed) {
        return element.mounts().size() == 1
                ? runBadge(element, pointed).map(RunBadge::standing)
                : group(element, Optional.of(plugin)).map(RunBadge::standing);
    }

    /// Returns the place of a mount in the plan; empty for other elements. Another namespace may have a mount with the same path.
    private Optional<Integer> placeOfMount(Element element) {
        return element instanceof Element.OfMount m && m.mount().selectable()
                ? Optional.ofNullable(view.places().mounts().get(m.mount().path()))
                : Optional.empty();
    }

    Optional<Integer> placeOfNode(Element element) {
        return element instanceof Element.OfNode(NodeCard card)
                ? view.places().node(card.name(), card.address())
                : Optional.empty();
    }

    /// Summarizes the mounts of an element, or only those of one plugin. Empty if none is reloaded.
    private Optional<RunBadge> group(Element element, Optional<PluginName> plugin) {
        Range range = element instanceof Element.OfPlugin ? Range.ALL : element.mounts();
        return Optional.of(rows.count(range, plugin))
                .filter(counts -> counts.all() > 0)
                .filter(counts -> !(counts.together().done() && rows.anyUnmended(range, plugin)))
                .map(counts -> RunBadge.of(counts, rows.anyUnfinished(range, plugin)));
    }

    RunBadge cell(int mount, int node) {
        return view.byConnections(mount, node)
                .map(RunBadge::ofEngine)
                .orElseGet(() ->
                        new RunBadge(CellStatus.of(run(), mount, node), view.cell(mount, node)));
    }

    RunBadge mount(int mount) {
        return view.byConnections(mount).map(RunBadge::ofEngine).orElseGet(() -> cells(mount));
    }

    /// Sums up the cells of a mount. If they differ, names the worst state and where it occurred.
    private RunBadge cells(int mount) {
        StatusCounts cells = StatusCounts.ofMount(run(), mount);
        CellStatus standing = cells.together();
        String all = cells.sentence("board.stage.rest");
        if (!standing.begun() || standing == CellStatus.RELOADING) {

            String word = standing.begun() ? standing.word() : cells.words();
            return new RunBadge(standing, new BadgeText(word, standing.tone(), all));
        }
        int nodes = cells.all();
        OptionalInt worst =
                IntStream.range(0, nodes)
                        .filter(n -> CellStatus.of(run(), mount, n) == standing)
                        .findFirst();
        if (worst.isEmpty()) {
            // A report of Vault Enterprise can fail a mount without naming a node.
            String word = CellBadge.ofMount(run(), mount);
            return new RunBadge(standing, new BadgeText(word, standing.tone(), all));
        }
        int node = worst.getAsInt();
        BadgeText cell = CellBadge.of(run(), mount, node);
        boolean alike =
                nodes > 1
                        && IntStream.range(0, nodes)
                                .allMatch(n ->
                                        CellBadge.of(run(), mount, n).why().equals(cell.why()));
        String name =
                alike ? Messages.text("board.stage.allNodes") : run().nodes().get(node).name();
        String word =
                cells.count(standing) == nodes ? cell.word() : CellBadge.ofMount(run(), mount);
        String why = Messages.text("board.stage.why", name, cell.why());
        return new RunBadge(standing, new BadgeText(word, cell.tone(), sentences(why, all)));
    }

    /// Returns the state of a node as its bar has it. Empty if the run knows nothing about the node.
    Optional<RunBadge> node(int node) {
        return view.nodes().stream().filter(n -> n.number() == node).findFirst().map(this::badge);
    }

    /// A card has room for a longer word than a bar: the new version, or that the node reloads.
    private RunBadge badge(NodeFact node) {
        StatusCounts counts = node.counts();
        CellStatus standing = counts.together();
        String word = node.word();
        if (standing == CellStatus.RELOADING) {
            word = counts.words();
        } else if (standing == CellStatus.VERIFIED && counts.all() == 1) {
            word = view.cell(0, node.number()).word();
        }
        return new RunBadge(standing, new BadgeText(word, node.tone(), why(node)));
    }

    /// Gives the first reason for a node's state, and counts its mounts.
    private String why(NodeFact node) {
        Optional<String> connection =
                view.connections().at(node.name()).stream().findFirst().map(DownConnections::why);
        if (connection.isPresent() || view.mounts().isEmpty()) {
            return connection.orElse("");
        }
        int number = node.number();
        if (number >= run().nodes().size()) {
            return "";
        }
        StatusCounts cells = StatusCounts.ofNode(run(), number);
        if (node.counts().together() == CellStatus.UNCONFIRMED) {
            Optional<String> engine = view.engines().unconfirmed().why(node.name());
            if (engine.isPresent()) {
                return engine.get();
            }
            cells.unconfirmed();
        }
        CellStatus worst = cells.together();
        boolean awaits = !view.engines().awaited().at(number).isEmpty();
        String all = (awaits ? node.counts() : cells).sentence("board.stage.node");
        if (worst == CellStatus.VERIFIED || !worst.begun() || (awaits && worst.done())) {
            return all;
        }
        return IntStream.range(0, view.mounts().size())
                .filter(m -> CellStatus.of(run(), m, number) == worst)
                .mapToObj(m -> sentences(why(m, number), all))
                .findFirst()
                .orElse(all);
    }

    private String why(int mount, int node) {
        String path = run().plan().mounts().get(mount).path().value();
        return Messages.text("board.stage.why", path, CellBadge.of(run(), mount, node).why());
    }

    /// Joins a reason and a count. A reason can be a clause, or a server's text without a period.
    private static String sentences(String reason, String count) {
        String first = reason.strip();
        return (first + (first.isEmpty() || first.matches("(?s).*[.?!:]") ? " " : ". ") + count)
                .strip();
    }
}
