package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.vault.plugins.MountPath;
import java.util.BitSet;
import java.util.Set;

/// The selected part of each element. Computed when the selection or the content changes, so that drawing only counts bits.
public final class SelectedParts {
    private final MountIndex all;
    private final BitSet numbers = new BitSet();

    SelectedParts(MountIndex all, Set<MountPath> selected) {
        this.all = all;
        selected.forEach(path -> all.number(path).ifPresent(numbers::set));
    }

    public int count(PluginName plugin, Range range) {
        BitSet some = range.in(numbers);
        some.and(range.in(all.of(plugin)));
        return some.cardinality();
    }

    public int of(Element element) {
        return element instanceof Element.OfPlugin p
                ? count(p.card().name(), new Range(0, all.size()))
                : element.mounts().in(numbers).cardinality();
    }

    boolean whole(Element element) {
        int size =
                element instanceof Element.OfPlugin p
                        ? p.card().mounts().size()
                        : element.mounts().size();
        return size > 0 && of(element) == size;
    }
}
