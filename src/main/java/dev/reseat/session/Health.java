package dev.reseat.session;

import dev.reseat.reload.plan.ExpectedNodes;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MountState;
import java.util.List;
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
        /// The catalog lacks the version that a mount starts next.
        NOT_IN_CATALOG,
        /// A node is sealed, or neither Reseat nor the active node hears from it.
        NODE_DOWN,
        /// Mounts may be down or due without Reseat seeing it.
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
        ClusterSnapshot snapshot = now.snapshot();
        return switch (concern) {
            case DOWN -> now.downEverywhere() > 0;
            case DUE -> now.due() > 0;
            case LAST_RELOAD_FAILED -> now.failed() > 0;
            case CANNOT_SAVE -> now.unsaved() > 0;
            case NOT_IN_CATALOG ->
                    now.mounts().stream()
                            .anyMatch(a -> a.state() instanceof MountState.NoCatalogRow);
            case NODE_DOWN -> !ExpectedNodes.absent(snapshot).isEmpty();
            case UNREAD -> unknown().stream().anyMatch(gap -> !gap.expected());
        };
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
