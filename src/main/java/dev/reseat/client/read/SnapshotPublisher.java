package dev.reseat.client.read;

import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Publishes a growing snapshot. Each call of the listener gets everything so far, and calls never overtake each other.
final class SnapshotPublisher {
    private final Consumer<ClusterSnapshot> listener;
    private ClusterSnapshot current;

    /// @param first the empty snapshot; not published by itself
    SnapshotPublisher(ClusterSnapshot first, Consumer<ClusterSnapshot> listener) {
        this.current = first;
        this.listener = listener;
    }

    synchronized ClusterSnapshot current() {
        return current;
    }

    synchronized void publish(UnaryOperator<ClusterSnapshot> more) {
        current = more.apply(current);
        listener.accept(current);
    }
}
