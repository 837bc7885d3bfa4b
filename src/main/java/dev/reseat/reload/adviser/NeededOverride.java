package dev.reseat.reload.adviser;

/// An override that rules no step out, so advice announces it. A manual step ends each, or makes it safe. Its name is the one that
/// the user accepts.
public enum NeededOverride {
    DOWN_ON_STANDBYS,
    CLUSTER_MAY_STOP,
    STANDBY_MAY_RESTART,
    CONNECTIONS_REOPEN,
    /// The plan goes back to a shared file, and only the user can compare its sums.
    REHEARSAL_UNCLEAR
}
