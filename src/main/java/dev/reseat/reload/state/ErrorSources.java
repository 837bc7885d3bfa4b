package dev.reseat.reload.state;

import dev.reseat.text.OneLine;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the nodes that have given an error themselves. A failed global reload puts its error into the cells of all nodes. Pure.
public final class ErrorSources {
    private final ReloadRun run;
    private final Optional<FirstError> first;
    private final Map<String, List<Damage.Place>> byWords;
    private final Map<MountLocation, List<Damage.Place>> byMount;

    public ErrorSources(ReloadRun run, Damage damage) {
        this.run = run;
        this.first = FirstError.of(run);
        this.byWords =
                damage.places().stream().collect(Collectors.groupingBy(p -> OneLine.of(p.words())));
        this.byMount = damage.places().stream().collect(Collectors.groupingBy(Damage.Place::mount));
    }

    /// Names the nodes of an error.
    ///
    /// @param failed the nodes that have failed with it, for an error that no answer or probe has
    public List<String> of(String error, Collection<String> failed) {
        Set<String> nodes = new TreeSet<>();
        probed(error).forEach(p -> nodes.add(p.node()));
        first.filter(answer -> answer.isIn(error)).ifPresent(answer -> nodes.add(answer.node()));
        return List.copyOf(nodes.isEmpty() ? new TreeSet<>(failed) : nodes);
    }

    /// Like [#of], with the nodes on which the same mounts are down for the same cause in other words.
    public List<String> ofCause(String error, Collection<String> failed) {
        Set<String> nodes = new TreeSet<>(of(error, failed));
        nodes.addAll(nodesOfItsMounts(error, words -> PluginErrorGuide.sameCause(error, words)));
        return List.copyOf(nodes);
    }

    /// Names the further nodes on which the mounts of an error are down, and which tell no cause.
    public List<String> withoutCause(String error) {
        Set<String> nodes = nodesOfItsMounts(error, Probe.Down::noBackend);
        ofCause(error, List.of()).forEach(nodes::remove);
        return List.copyOf(nodes);
    }

    private Set<String> nodesOfItsMounts(String error, Predicate<String> words) {
        Stream<MountLocation> answered =
                first.filter(answer -> answer.isIn(error)).stream()
                        .flatMap(answer -> answer.mounts().stream())
                        .map(run.plan()::locate);
        Map<String, Boolean> matches = new HashMap<>();
        return Stream.concat(answered, probed(error).stream().map(Damage.Place::mount))
                .distinct()
                .flatMap(mount -> byMount.getOrDefault(mount, List.of()).stream())
                .filter(p -> matches.computeIfAbsent(p.words(), words::test))
                .map(Damage.Place::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<Damage.Place> probed(String error) {
        return byWords.getOrDefault(OneLine.of(error), List.of());
    }
}
