package dev.reseat.ui.kit.card;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.scene.Node;

/// The nodes of a list of parts. An unchanged part keeps its node, so that neither the focus nor a click in progress is lost.
final class ReusedNodes<T, N extends Node> {
    private Map<T, N> nodes = Map.of();

    List<N> show(List<T> parts, Function<T, N> create) {
        Map<T, N> before = new HashMap<>(nodes);
        List<N> shown = new ArrayList<>();
        nodes = new HashMap<>();
        for (T part : parts) {
            // Of two equal parts, only one can keep the node.
            N kept = before.remove(part);
            N node = kept == null ? create.apply(part) : kept;
            nodes.put(part, node);
            shown.add(node);
        }
        return shown;
    }
}
