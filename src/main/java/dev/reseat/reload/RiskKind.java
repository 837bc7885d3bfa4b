package dev.reseat.reload;

/// Risks of a reload, worst first. Warnings on the screen have the same order.
public enum RiskKind {
    /// The version has failed before.
    FAILED_BEFORE,
    /// A node can't start the new version.
    FAILS,
    /// The user hasn't accepted the nodes' addresses. Doing so also removes risks that follow.
    NOT_ACCEPTED,
    /// The cluster loses its quorum.
    CLUSTER_STOPS,
    /// The user can't sign in again.
    LOCKS_OUT,
    /// The running binary can't be restored.
    NO_WAY_BACK,
    /// Plugins outside the plan go down on a node.
    NODE_RESTARTS,
    /// The server will refuse, or do nothing.
    NO_EFFECT,
    /// The reload affects other mounts than the plan names.
    HITS_OTHERS,
    /// A mount answers but can't write.
    CANNOT_SAVE,
    /// Only some of the mounts or nodes change.
    PARTIAL,
    /// Reseat can't see the result.
    UNSEEN,
    /// The reload works, but has noticeable side effects.
    SIDE_EFFECT
}
