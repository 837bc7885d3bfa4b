package dev.reseat.reload.state;

import dev.reseat.text.OneLine;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Finds the nodes that have given an error themselves. A failed global reload puts its error into the cells of all nodes. Pure.
public final class ErrorSources {
    private final Optional<FirstError> first;
    private final Map<String, Set<String>> probed = new HashMap<>();

    public ErrorSources(ReloadRun run, Damage damage) {
        this.first = FirstError.of(run);
        damage.places()
                .forEach(p ->
                        probed.computeIfAbsent(OneLine.of(p.words()), _ -> new HashSet<>())
                                .add(p.node()));
    }

    /// Names the nodes of an error.
    ///
    /// @param failed the nodes that have failed with it, for an error that no answer or probe has
    public List<String> of(String error, Collection<String> failed) {
        Set<String> nodes = new TreeSet<>(probed.getOrDefault(OneLine.of(error), Set.of()));
        first.filter(answer -> answer.isIn(error)).ifPresent(answer -> nodes.add(answer.node()));
        return List.copyOf(nodes.isEmpty() ? new TreeSet<>(failed) : nodes);
    }
}
