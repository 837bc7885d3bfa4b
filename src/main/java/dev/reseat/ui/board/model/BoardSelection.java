package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.BoardMount;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.state.Selection;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Selects mounts on the board. All screens share the selection. FX thread only.
public final class BoardSelection {
    private final BoardState board;
    private final IdentityCache<MountIndex, Set<MountPath>, SelectedParts> parts =
            new IdentityCache<>(SelectedParts::new);

    BoardSelection(BoardState board) {
        this.board = board;
    }

    private Selection selection() {
        return board.model().selection();
    }

    public SelectedParts parts() {
        return parts.of(board.scrolled().plan().all(), selection().mounts());
    }

    public boolean selected(Element element) {
        return parts().whole(element);
    }

    /// Selects the mounts of an element, or deselects them if all are selected.
    public void toggle(Element element) {
        List<MountPath> mounts = element.paths();
        if (!mounts.isEmpty()) {
            selection().toggle(mounts);
        }
    }

    /// Selects exactly the mounts of an element, or clears the selection if it was exactly these.
    public void only(Element element) {
        List<MountPath> mounts = element.paths();
        if (selected(element) && selection().mounts().size() == mounts.size()) {
            selection().clear();
        } else if (!mounts.isEmpty()) {
            selection().set(mounts);
        }
    }

    /// Adds all mounts from the focused element to another one to the selection.
    public void to(Element element) {
        if (element.mounts().size() == 0) {
            selection().add(element.paths());
            return;
        }
        MountIndex all = board.scrolled().plan().all();
        Range to = element.own();
        Range from =
                board.focused().filter(e -> e.mounts().size() > 0).map(Element::own).orElse(to);
        int end = Math.min(all.size(), Math.max(from.to(), to.to()));
        selection()
                .add(
                        IntStream.range(Math.min(from.from(), to.from()), end)
                                .mapToObj(all::mount)
                                .filter(BoardMount::selectable)
                                .map(BoardMount::path)
                                .toList());
    }

    /// Adds all mounts of the focused element's plugin to the selection.
    public void plugin() {
        Optional<PluginName> focused = board.focused().flatMap(Element::plugin);
        board.model().picture().plugins().stream()
                .filter(c -> focused.filter(c.name()::equals).isPresent())
                .forEach(c -> selection().add(c.paths()));
    }
}
