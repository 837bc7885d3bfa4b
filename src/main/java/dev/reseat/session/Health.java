package dev.reseat.session;

import dev.reseat.reload.Plurals;
import dev.reseat.reload.plan.ExpectedNodes;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.ClusterSnapshot;
import dev.reseat.vault.MountState;
import dev.reseat.vault.Node;
import dev.reseat.vault.Part;
import dev.reseat.vault.Raft;
import dev.reseat.vault.VaultFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Sums up whether a cluster needs attention, and what couldn't be read. Pure.
public record Health(Assessment now) {

    /// Scripts contain these names: never change them.
    public enum Concern {
        /// A mount of any namespace serves no requests at a node.
        DOWN,
        DUE,
        CANNOT_SAVE,
        /// The catalog lacks the version that a mount starts next.
        NOT_IN_CATALOG,
        /// A node is sealed, or neither Reseat nor the active node hears from it.
        NODE_DOWN,
        /// Mounts may be down or due without Reseat seeing it.
        UNREAD
    }

    public List<Concern> concerns() {
        return Stream.of(Concern.values()).filter(this::has).toList();
    }

    private boolean has(Concern concern) {
        ClusterSnapshot snapshot = now.snapshot();
        return switch (concern) {
            case DOWN -> now.downEverywhere() > 0;
            case DUE -> now.due() > 0;
            case CANNOT_SAVE -> now.unsaved() > 0;
            case NOT_IN_CATALOG ->
                    now.mounts().stream()
                            .anyMatch(a -> a.state() instanceof MountState.NoCatalogRow);
            case NODE_DOWN -> !ExpectedNodes.absent(snapshot).isEmpty();
            // A token that is confined to its namespace could never pass otherwise.
            case UNREAD -> gaps().size() > snapshot.external().forbidden().size();
        };
    }

    /// Names the nodes that may be stopped. A cluster lists no standby if all are, and for a moment after an election.
    private List<String> unheard() {
        ClusterSnapshot snapshot = now.snapshot();
        List<String> absent = ExpectedNodes.absent(snapshot);
        return Stream.concat(
                        snapshot.nodes().known().orElse(List.of()).stream()
                                .filter(Node::absent)
                                .map(Node::name),
                        snapshot.unlisted().stream().map(Raft.Server::id))
                .filter(name -> !absent.contains(name))
                .toList();
    }

    /// Returns a sentence for each reason why more mounts may be due than are known.
    private List<String> unknownDue() {
        ClusterSnapshot snapshot = now.snapshot();
        List<String> gaps = new ArrayList<>();
        gap("the catalog", snapshot.catalog()).ifPresent(gaps::add);
        gap("all secrets engines", snapshot.secrets()).ifPresent(gaps::add);
        gap("all auth methods", snapshot.auths()).ifPresent(gaps::add);
        if (snapshot.catalog().known().isPresent()) {
            now.mounts().stream()
                    .filter(a -> !a.mount().singleton())
                    .flatMap(a ->
                            a.state() instanceof MountState.Unknown(String why)
                                    ? Stream.of(why)
                                    : Stream.empty())
                    .distinct()
                    .forEach(why ->
                            gaps.add("The state of some mounts is unknown, because " + why + "."));
        }
        return gaps;
    }

    /// Returns a sentence for everything that couldn't be read.
    public List<String> gaps() {
        ClusterSnapshot snapshot = now.snapshot();
        List<String> gaps = new ArrayList<>(unknownDue());
        gap("all nodes", snapshot.nodes()).ifPresent(gaps::add);
        if (!unheard().isEmpty()) {
            gaps.add("The active node hasn’t heard from " + Plurals.some(unheard()) + ".");
        }
        if (snapshot.everywhere().known().isEmpty()) {
            gaps.add("No mount was probed, so Reseat can’t tell whether one is down.");
        }
        if (snapshot.external().unprobed() > 0) {
            gaps.add(
                    "Reseat left out "
                            + Plurals.of(snapshot.external().unprobed(), "probe")
                            + ", so more mounts may be down.");
        }
        snapshot.external().gaps().forEach(clause -> gaps.add("Not checked: " + clause + "."));
        return gaps;
    }

    private static Optional<String> gap(String what, Part<?> part) {
        Optional<VaultFailure> failure =
                switch (part) {
                    case Part.Partial<?> p -> Optional.of(p.why());
                    case Part.Unreadable<?> u -> Optional.of(u.why());
                    case Part.Known<?> _, Part.Awaited<?> _ -> Optional.empty();
                };
        return failure.map(why -> "Couldn’t read %s: %s.".formatted(what, why.brief()));
    }
}
