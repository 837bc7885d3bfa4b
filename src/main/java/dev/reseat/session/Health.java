package dev.reseat.session;

import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.plan.ExpectedNodes;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sums up whether a cluster needs attention, and what couldn't be read. Pure.
public record Health(Assessment now) {

    /// Scripts contain these names: never change them.
    public enum Concern {
        /// A mount of any namespace serves no requests at a node.
        DOWN,
        DUE,
        /// The history has a recent failure of a mount that isn't down, and nothing has changed since.
        LAST_RELOAD_FAILED,
        CANNOT_SAVE,
        /// The catalog lacks the version that a mount or database connection starts next.
        NOT_IN_CATALOG,
        /// The file of the version that a mount or database connection starts next may hold another build.
        FILE_REPLACED,
        /// A reading of a database connection shows that it can't start its plugin.
        CONNECTION_CANNOT_START,
        /// A node is sealed, or neither Reseat nor the active node hears from it.
        NODE_DOWN,
        /// Mounts may be down or due without Reseat seeing it.
        UNREAD
    }

    /// Scripts contain these names: never change them.
    public enum NodeState {
        OK,
        /// It is sealed or stopped.
        DOWN,
        /// It may serve, but Reseat has no answer from it.
        UNREAD
    }

    /// The facts that a gap leaves open. Scripts contain these names: never change them.
    public enum Open {
        /// More mounts may exist.
        MOUNTS,
        /// More mounts may be down.
        DOWN,
        /// More mounts may need a reload.
        DUE,
        /// More reloads may have failed.
        FAILED_RELOADS,
        /// More nodes may exist or be stopped.
        NODES,
        /// More database connections may exist, use a version, or need a reload.
        CONNECTIONS
    }

    /// Something that Reseat has no answer about.
    ///
    /// @param why a sentence
    /// @param expected true if it lasts on a healthy cluster, because the token isn't meant to see it or there is too much to read
    public record Gap(Open open, String why, boolean expected) {
        Gap(Open open, String why) {
            this(open, why, false);
        }
    }

    public List<Concern> concerns() {
        return Stream.of(Concern.values()).filter(this::has).toList();
    }

    private boolean has(Concern concern) {
        return switch (concern) {
            case DOWN -> now.downEverywhere() > 0;
            case DUE -> now.due() > 0;
            case LAST_RELOAD_FAILED -> now.failed() > 0;
            case CANNOT_SAVE -> now.unsaved() > 0;
            case NOT_IN_CATALOG ->
                    now.mounts().stream()
                            .anyMatch(a -> a.state() instanceof MountState.NoCatalogRow);
            case FILE_REPLACED ->
                    now.mounts().stream()
                            .anyMatch(a -> a.state() instanceof MountState.FileReplaced);
            case CONNECTION_CANNOT_START ->
                    now.mounts().stream()
                            .anyMatch(a -> a.state() instanceof MountState.ConnectionCannotStart);
            case NODE_DOWN -> !nodesDown().isEmpty();
            case UNREAD -> unknown().stream().anyMatch(gap -> !gap.expected());
        };
    }

    /// Names the nodes that are sealed or stopped, also those that only the storage or the history still knows.
    public List<String> nodesDown() {
        return ExpectedNodes.absent(now);
    }

    /// Returns true if a namespace has database connections, or may have. No reading tries their logins.
    public boolean hasDatabaseLogins() {
        Databases databases = now.snapshot().databases().known().orElse(Databases.NONE);
        return !databases.connections().isEmpty()
                || !databases.closed().isEmpty()
                || !now.snapshot().external().others().engines().isEmpty();
    }

    /// Warns of writes if a mount is down on a standby that they can crash.
    public Optional<String> writeWarning() {
        ClusterSnapshot snapshot = now.snapshot();
        Set<NodeAddress> endangered =
                snapshot.external().rows().stream()
                        .filter(row ->
                                !row.down().isEmpty()
                                        && snapshot.traits()
                                                .writeCrashesStandby(
                                                        Probe.Down.noBackend(row.down())))
                        .map(ExternalMounts.Row::node)
                        .collect(Collectors.toSet());
        Balancing balancing = Balancing.of(snapshot);
        return RunFailures.writeWarning(
                snapshot.nodes().known().orElse(List.of()).stream()
                        .filter(node ->
                                (!node.active() || balancing.hides(node))
                                        && endangered.contains(node.asked()))
                        .map(balancing::answering)
                        .toList());
    }

    /// Names the standbys whose plugin files no probe shows, because they run no plugins. Empty without external plugins.
    public Optional<String> uncheckedFiles() {
        ClusterSnapshot snapshot = now.snapshot();
        ServerTraits traits = snapshot.traits();
        boolean external =
                snapshot.mounts().stream().anyMatch(Mount::external)
                        || snapshot.catalog().known().stream()
                                .flatMap(catalog -> catalog.plugins().stream())
                                .anyMatch(plugin -> !plugin.builtin());
        List<String> idle =
                snapshot.nodes().known().orElse(List.of()).stream()
                        .filter(node -> !node.active() && !snapshot.absent(node))
                        .filter(node ->
                                !traits.othersRunPlugins()
                                        || ExpectedNodes.runsNoPlugins(traits, node))
                        .map(Node::name)
                        .toList();
        if (!external || idle.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "Reseat can’t check the plugin files on %s, because a standby of this cluster runs no plugins."
                        .formatted(Plurals.some(idle)));
    }

    public NodeState of(Node node) {
        if (now.snapshot().absent(node)) {
            return NodeState.DOWN;
        }
        return node.failure().isPresent() ? NodeState.UNREAD : NodeState.OK;
    }

    /// Returns the state of a member that the cluster's list of nodes lacks.
    public NodeState ofUnlisted(String member) {
        return nodesDown().contains(member) ? NodeState.DOWN : NodeState.UNREAD;
    }

    /// Lists everything that Reseat has no answer about.
    public List<Gap> unknown() {
        return new UnreadParts(now).all();
    }

    /// Returns a sentence for each of these.
    public List<String> gaps() {
        return unknown().stream().map(Gap::why).toList();
    }
}
