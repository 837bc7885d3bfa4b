package dev.reseat.reload.memory;

/// A change that the user can plan after a run: of mounts or the active node, or of database connections.
public sealed interface FollowUp permits NextStep, NextConnectionMove {
    NextStep.Kind kind();

    /// Returns true if it starts again what has failed.
    default boolean repairs() {
        return kind() == NextStep.Kind.HEAL || kind() == NextStep.Kind.RETRY;
    }
}
