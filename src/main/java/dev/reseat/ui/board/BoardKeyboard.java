package dev.reseat.ui.board;

import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardPlan;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.ScrollPosition;
import dev.reseat.ui.state.DetailsHistory;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/// Keyboard navigation on the board: along columns, across cables, and from problem to problem.
public final class BoardKeyboard {
    private final BoardState board;

    public BoardKeyboard(BoardState board) {
        this.board = board;
    }

    private BoardPlan plan() {
        return board.scrolled().plan();
    }

    /// Moves the focus to the first mount or group, unless an element has it.
    public void begin() {
        if (board.focused().isEmpty()) {
            plan().mounts().from(-1, 1).or(() -> plan().plugins().from(-1, 1)).ifPresent(this::to);
        }
    }

    private void to(BoardColumn.Slot slot) {
        board.focus(slot.element());
        board.model().follow(slot.element());
    }

    /// Runs an action for the focused element. Without one, the first gets the focus.
    private void from(Consumer<BoardColumn.Slot> action) {
        board.focused().flatMap(e -> plan().slot(e.key())).ifPresentOrElse(action, this::begin);
    }

    /// Moves the focus along a column.
    ///
    /// @param steps number of elements down; negative for up
    public void along(int steps) {
        from(here ->
                plan().laneOf(here.element().key()).walk(here.place(), steps).ifPresent(this::to));
    }

    void page(int direction) {
        int rows =
                (int) (board.scrolled().height() / (plan().sizes().mount() + plan().sizes().gap()));
        along(direction * Math.max(1, rows - 1));
    }

    /// Moves the focus to the right: from a plugin to its first mount, or from a mount to the node beside it. Expands a collapsed
    /// group first.
    public void right() {
        from(here -> {
            Element e = here.element();
            if (e instanceof Element.OfPlugin) {
                e.plugin().flatMap(this::firstOf).ifPresent(this::to);
            } else if (e.folds().isPresent() && !e.open()) {
                board.fold(e.folds().get(), true);
            } else if (!(e instanceof Element.OfNode)) {
                across(here, plan().mounts(), plan().nodes());
            }
        });
    }

    /// Moves the focus to the left: from a node to the mount beside it, from a mount to its group, or from there to its plugin.
    /// Collapses an expanded group first.
    public void left() {
        from(here -> {
            Element e = here.element();
            if (e instanceof Element.OfNode) {
                across(here, plan().nodes(), plan().mounts());
            } else if (e.folds().isPresent() && e.open()) {
                board.fold(e.folds().get(), false);
            } else {
                e.left().flatMap(plan()::slot).ifPresent(this::to);
            }
        });
    }

    private Optional<BoardColumn.Slot> firstOf(PluginName plugin) {
        int first = plan().all().of(plugin).nextSetBit(0);
        return plan().mounts()
                .slots()
                .filter(s -> s.element().own().has(first))
                .filter(s ->
                        s.element().shares(plan().all()).anyMatch(x -> x.plugin().equals(plugin)))
                .findFirst();
    }

    private void across(BoardColumn.Slot from, BoardColumn here, BoardColumn there) {
        ScrollPosition scrolled = board.scrolled();
        there.nearest(from.middle() - scrolled.of(here) + scrolled.of(there)).ifPresent(this::to);
    }

    /// Runs the Enter action: expands or collapses rows, or opens details.
    public void enter(Element element) {
        switch (element) {
            case Element.OfMore r -> board.more(r, r.group());
            case Element.OfRest r -> board.turn(r.engine().mount());
            case Element e ->
                    e.folds()
                            .ifPresentOrElse(
                                    group -> board.fold(group, !e.open()), () -> board.open(e));
        }
    }

    /// Moves the focus to the next mount with a problem. After the last one come the unreadable namespaces and the nodes, then the
    /// first mount again. Expands the group that contains the target, and shows its details.
    ///
    /// @param step 1 for forward, -1 for backward
    public void nextProblem(int step) {
        List<Element> nodes =
                plan().nodes()
                        .slots()
                        .map(BoardColumn.Slot::element)
                        .filter(e -> e instanceof Element.OfNode n && n.card().problem())
                        .toList();
        List<Element> ahead = step > 0 ? nodes : nodes.reversed();
        int at =
                board.focused()
                        .map(e -> ahead.stream().map(Element::key).toList().indexOf(e.key()))
                        .orElse(-1);
        int from = number(step);
        OptionalInt mount = plan().all().nextProblem(from, step);
        boolean wraps = mount.isEmpty() || (from >= 0 && (mount.getAsInt() - from) * step <= 0);
        if (at >= 0 ? at + 1 < ahead.size() : wraps && !ahead.isEmpty()) {
            board.focus(ahead.get(at + 1));
        } else if (mount.isPresent()) {
            board.show(mount.getAsInt());
        } else if (!ahead.isEmpty()) {
            board.focus(ahead.getFirst());
        } else {
            return;
        }
        DetailsHistory details = board.model().details();
        board.focused().flatMap(Element::target).ifPresentOrElse(details::inspect, details::close);
    }

    /// Returns the number of the focused row, or of the one next to the focused element.
    private int number(int step) {
        Element at = board.focused().orElse(null);
        if (at instanceof Element.OfPlugin p) {
            int first = plan().all().of(p.card().name()).nextSetBit(0);
            return first >= 0 && step > 0 ? first - 1 : first;
        }
        if (at == null || at.mounts().size() == 0) {
            return -1;
        }
        boolean before =
                at instanceof Element.OfMore || at instanceof Element.OfGroup(BoardGroup _, _);
        return before && step > 0 ? at.mounts().from() - 1 : at.mounts().from();
    }
}
