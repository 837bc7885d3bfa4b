package dev.reseat.reload;

/// A change that the user can plan after a run: of mounts or the active node, or of database connections.
public sealed interface FollowUp permits NextStep, NextMove {
    NextStep.Kind kind();
}
