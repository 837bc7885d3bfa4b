package dev.reseat.ui.board.model;

import dev.reseat.reload.Check;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.CellBadge;
import dev.reseat.ui.text.CellStatus;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.StatusCounts;
import dev.reseat.ui.text.Tone;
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
    Optional<RunBadge> runBadge(Element element, Optional<Element> pointed) {
        return switch (element) {
            case Element.OfMount _ -> placeOfMount(element).map(m -> mountBadge(m, pointed));
            case Element.OfNode(NodeCard card) ->
                    placeOfNode(element).map(n -> nodeBadge(n, pointed)).or(() -> needsFile(card));
            case Element.OfPlugin p when p.card().database() -> Optional.empty();
            case Element e when e.part() -> Optional.empty();
            case Element e -> group(e, e.plugin()).map(RunBadge::of);
        };
    }

    private RunBadge mountBadge(int mount, Optional<Element> pointed) {
        Optional<Integer> node = pointed.flatMap(this::placeOfNode);
        return node.isPresent() ? cell(mount, node.get()) : mount(mount);
    }

    private RunBadge nodeBadge(int node, Optional<Element> pointed) {
        Optional<Integer> mount = pointed.flatMap(this::placeOfMount);
        return mount.isPresent() ? cell(mount.get(), node) : node(node);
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
                : group(element, Optional.of(plugin)).map(StatusCounts::together);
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
    private Optional<StatusCounts> group(Element element, Optional<PluginName> plugin) {
        Range range = element instanceof Element.OfPlugin ? Range.ALL : element.mounts();
        return Optional.of(rows.count(range, plugin)).filter(counts -> counts.all() > 0);
    }

    RunBadge cell(int mount, int node) {
        return new RunBadge(CellStatus.of(run(), mount, node), CellBadge.of(run(), mount, node));
    }

    /// Returns the state of a mount. If its cells differ, names the worst state and where it occurred.
    RunBadge mount(int mount) {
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
        String name = run().nodes().get(node).name();
        String word =
                cells.count(standing) == nodes ? cell.word() : CellBadge.ofMount(run(), mount);
        String why = Messages.text("board.stage.why", name, cell.why());
        return new RunBadge(standing, new BadgeText(word, cell.tone(), why + " " + all));
    }

    /// Returns the state of a node  over all mounts.
    RunBadge node(int node) {
        StatusCounts cells = StatusCounts.ofNode(run(), node);
        String name = run().nodes().get(node).name();
        if (view.unconfirmed().contains(name) && cells.together().done()) {
            cells.unconfirmed();
        }
        CellStatus standing = cells.together();
        String all = cells.sentence("board.stage.node");
        String why =
                standing == CellStatus.VERIFIED || !standing.begun()
                        ? all
                        : IntStream.range(0, view.mounts().size())
                                .filter(m -> CellStatus.of(run(), m, node) == standing)
                                .mapToObj(m -> why(m, node) + " " + all)
                                .findFirst()
                                .orElse(all);
        int down = view.damage().at(name);
        if (down > 0) {
            BadgeText badge =
                    new BadgeText(
                            Messages.text("board.stage.some", down, CellStatus.DOWN.word()),
                            CellStatus.DOWN.tone(),
                            why);
            return new RunBadge(CellStatus.DOWN, badge);
        }
        String word =
                cells.all() == 1 && standing == CellStatus.VERIFIED
                        ? CellBadge.of(run(), 0, node).word()
                        : cells.words();
        return new RunBadge(standing, new BadgeText(word, standing.tone(), why));
    }

    private String why(int mount, int node) {
        String path = run().plan().mounts().get(mount).path().value();
        return Messages.text("board.stage.why", path, CellBadge.of(run(), mount, node).why());
    }
}
