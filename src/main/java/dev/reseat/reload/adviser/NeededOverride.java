package dev.reseat.reload.adviser;

/// An override that rules no step out, so advice announces it. A manual step ends each, or makes it safe.
public enum NeededOverride {
    DOWN_ON_STANDBYS,
    CLUSTER_MAY_STOP,
    STANDBY_MAY_RESTART,
    CONNECTIONS_REOPEN,
    /// The plan goes back to a shared file, and only the user can compare its sums.
    REHEARSAL_UNCLEAR,
    /// The plan's trial lacks the plugin's variables, and the user has accepted such a failure before.
    NEEDS_VARIABLES;

    /// The name that the user accepts.
    public String code() {
        return this == NEEDS_VARIABLES ? REHEARSAL_UNCLEAR.name() : name();
    }
}
