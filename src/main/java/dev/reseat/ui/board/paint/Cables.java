package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.CableLine;
import dev.reseat.ui.board.content.BoardGroup.Share;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardPlan;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.board.model.RunBadge;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.vault.snapshot.MountState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Chooses the cables to draw. Mounts outside the view are bundled, so the number depends on what is visible.
///
/// - Each visible mount or group has cables to its plugins.
/// - Each visible plugin has one bundle to all its mounts above the view, and one to those below.
/// - Mounts have cables to the nodes that run them, but only in a reload, or if hovered.
///
/// @param light decides what is highlighted
public record Cables(BoardState board, Columns columns, Highlighting light) {
    /// Distance beyond the edge at which a cable to a hidden element ends, in layout units.
    private static final double BEYOND = 14;

    static final double SINGLE = 1.2;

    /// A cable in screen pixels.
    public record Cable(double x1, double y1, double x2, double y2, Style style) {}

    /// The look of a cable.
    ///
    /// @param standing the state of its target in a reload; null if it isn't part of one
    public record Style(
            BoardColor color,
            double thick,
            boolean lights,
            boolean dashed,
            @Nullable CellStatus standing) {
        static Style plain(double thick, boolean lights, @Nullable BoardColor problem) {
            BoardColor usual = lights ? BoardColor.ACCENT : BoardColor.CABLE;
            BoardColor color = problem == null ? usual : problem;
            return new Style(color, thick, lights, problem != null, null);
        }

        static Style of(CellStatus standing, double more) {
            double thick = CableLine.of(standing).width() + more;
            return new Style(CableLine.color(standing), thick, true, false, standing);
        }

        /// The drawing order. Cables without a part in a reload are at the bottom.
        CellStatus layer() {
            return standing == null ? CellStatus.NOT_RELOADED : standing;
        }

        /// Returns true if the cable has no highlight, problem or reload state.
        boolean quiet() {
            return !lights && !dashed && standing == null;
        }

        CableLine line() {
            return standing != null
                    ? CableLine.of(standing)
                    : dashed ? CableLine.DASHED : CableLine.FULL;
        }
    }

    private BoardPlan plan() {
        return board.scrolled().plan();
    }

    /// Lists all cables in drawing order. Highlighted ones and those of a reload come last, on top of the others.
    public List<Cable> all() {
        List<Cable> cables = new ArrayList<>();
        for (BoardColumn.Slot slot : whole(plan().mounts(), seen(plan().mounts()))) {
            slot.element().shares(plan().all()).forEach(share -> add(slot, share, cables));
        }
        Range seen = board.scrolled().seen().below(plan().all().size());
        for (BoardColumn.Slot slot : seen(plan().plugins())) {
            slot.element()
                    .plugin()
                    .ifPresent(p -> {
                        addBeyond(p, slot, new Range(0, seen.from()), cables);
                        addBeyond(p, slot, new Range(seen.to(), plan().all().size()), cables);
                    });
        }
        addToNodes(cables);
        cables.sort(
                Comparator.comparing((Cable c) -> c.style().layer())
                        .thenComparing(c -> c.style().lights()));
        return cables;
    }

    /// Returns the visible part of a column.
    private List<BoardColumn.Slot> seen(BoardColumn lane) {
        double up = board.scrolled().of(lane);
        return lane.between(up, up + board.scrolled().height());
    }

    /// Adds the hidden connections of an engine at the edge, because their engine counts as visible.
    private static List<BoardColumn.Slot> whole(BoardColumn lane, List<BoardColumn.Slot> seen) {
        if (seen.isEmpty()) {
            return seen;
        }
        int first = seen.getFirst().place();
        while (first > 0 && lane.get(first).element().part()) {
            first--;
        }
        int last = seen.getLast().place();
        while (last + 1 < lane.size() && lane.get(last + 1).element().part()) {
            last++;
        }
        return IntStream.rangeClosed(first, last).mapToObj(lane::get).toList();
    }

    private void add(BoardColumn.Slot slot, Share share, List<Cable> cables) {
        Element element = slot.element();
        BoardColumn.Slot plugin = plan().slot(share.plugin()).orElse(null);
        if (plugin == null) {
            return;
        }
        boolean lights = light.lights(element, share.plugin());
        BoardColor problem =
                (element instanceof Element.OfMount || element.part()
                                ? element.problem()
                                : share.trouble().brief().map(BadgeText::tone))
                        .map(BoardCanvas::strong)
                        .orElse(null);
        // the mounts of an expanded group have their own cables
        double bundle = element.open() ? SINGLE : thickness(share.count());
        Style style =
                board.standing(element, share.plugin())
                        .map(s -> Style.of(s, Math.max(0, bundle - 2 * SINGLE)))
                        .orElseGet(() -> Style.plain(bundle + (lights ? 0.9 : 0), lights, problem));
        cables.add(
                new Cable(
                        columns.plugins().right(),
                        onScreen(plan().plugins(), plugin),
                        Math.rint(columns.mounts().left() + element.indent() * columns.unit()),
                        onScreen(plan().mounts(), slot),
                        style));
    }

    /// Adds one bundle to all mounts of a plugin that are hidden on one side.
    private void addBeyond(
            PluginName name, BoardColumn.Slot slot, Range range, List<Cable> cables) {
        int count = plan().all().count(name, range);
        if (count == 0) {
            return;
        }
        boolean lights =
                light.pointed()
                        .map(p -> p.key().equals(name))
                        .orElseGet(() ->
                                board.showsSelection() && light.selected().count(name, range) > 0);
        double edge = range.from() == 0 ? -BEYOND : board.scrolled().height() + BEYOND;
        double thick = SINGLE + (thickness(count) - SINGLE) / 2;
        cables.add(
                new Cable(
                        columns.plugins().right(),
                        onScreen(plan().plugins(), slot),
                        columns.mounts().left(),
                        edge * columns.unit(),
                        Style.plain(thick, lights, null)));
    }

    /// Adds cables to the nodes, from all mounts that the reload has reached and from the hovered mount.
    private void addToNodes(List<Cable> cables) {
        Optional<Element> pointed = board.pointedAt();
        Optional<Element> node = pointed.filter(Element.OfNode.class::isInstance);
        Optional<Object> own = pointed.map(Element::key);
        List<BoardColumn.Slot> rows =
                seen(plan().mounts()).stream().filter(s -> leads(s.element(), own)).toList();
        boolean run = rows.stream().anyMatch(s -> board.runBadge(s.element()).isPresent());
        List<BoardColumn.Slot> nodes =
                seen(plan().nodes()).stream()
                        .filter(s -> run ? board.reloadsAt(s.element()) : runs(s.element()))
                        .filter(s -> node.isEmpty() || node.get().key().equals(s.element().key()))
                        .toList();
        if (rows.isEmpty() || nodes.isEmpty()) {
            return;
        }
        double right = columns.mounts().right();
        double left = columns.nodes().left();
        double x = Math.rint(right + (left - right) * 0.45) + 0.5;
        List<Cable> branches = new ArrayList<>();
        for (BoardColumn.Slot row : rows) {
            double y = onScreen(plan().mounts(), row);
            branches.add(new Cable(x, y, right, y, style(board.runBadge(row.element()))));
        }
        for (BoardColumn.Slot to : nodes) {
            double y = onScreen(plan().nodes(), to);
            branches.add(new Cable(x, y, left, y, style(rows, to.element())));
        }
        cables.add(trunk(x, branches));
        cables.addAll(branches);
    }

    /// Joins the branches by one vertical line, because separate cables would knot. It has their color if they agree.
    private static Cable trunk(double x, List<Cable> branches) {
        DoubleSummaryStatistics ends = branches.stream().mapToDouble(Cable::y1).summaryStatistics();
        Set<BoardColor> colors =
                branches.stream().map(c -> c.style().color()).collect(Collectors.toSet());
        BoardColor color = colors.size() == 1 ? colors.iterator().next() : BoardColor.CABLE;
        return new Cable(
                x, ends.getMin(), x, ends.getMax(), new Style(color, SINGLE, true, false, null));
    }

    /// Returns the style of a node's branch: the state of the only mount there, or else that of the whole node.
    private Style style(List<BoardColumn.Slot> rows, Element node) {
        if (rows.size() == 1 && rows.getFirst().element() instanceof Element.OfMount mount) {
            return board.cell(mount, node)
                    .map(cell -> Style.of(cell.standing(), 0))
                    .orElseGet(() -> style(mount, node));
        }
        return style(board.runBadge(node));
    }

    private boolean leads(Element element, Optional<Object> own) {
        if (own.filter(element.key()::equals).isPresent()) {
            return element instanceof Element.OfMount;
        }
        return !element.part()
                && element.own().size() > 0
                && (light.pointed().isEmpty() || light.beside(element))
                && board.runBadge(element).filter(s -> board.inFront(s.standing())).isPresent();
    }

    private static boolean runs(Element element) {
        return element instanceof Element.OfNode n && n.card().runsPlugins();
    }

    /// Returns the style of a cable without a reload. It ends with a cross if the mount is down at the node.
    private static Style style(Element.OfMount m, Element node) {
        boolean down =
                m.mount().assessed().state() instanceof MountState.Down d
                        && d.nodes().contains(node.label());
        return down ? Style.of(CellStatus.DOWN, 0) : Style.plain(SINGLE, true, null);
    }

    private static Style style(Optional<RunBadge> badge) {
        return badge.map(s -> Style.of(s.standing(), 0)).orElse(Style.plain(SINGLE, true, null));
    }

    /// Returns the width of a bundle, which grows with the number of mounts.
    static double thickness(int mounts) {
        return SINGLE + Math.log10(Math.max(1, mounts)) * 1.1;
    }

    /// Returns the middle of an element on the screen, or a position just beyond the edge if it is hidden.
    private double onScreen(BoardColumn lane, BoardColumn.Slot slot) {
        double u = columns.unit();
        double top = Math.rint((slot.y() - board.scrolled().of(lane)) * u);
        double middle = top + Math.rint(slot.height() * u) / 2;
        return Math.clamp(middle, -BEYOND * u, (board.scrolled().height() + BEYOND) * u);
    }
}
