package dev.reseat.reload.adviser;

/// An override that rules no step out, so advice announces it. A manual step ends each, or makes it safe.
public enum NeededOverride {
    DOWN_ON_STANDBYS,
    CLUSTER_MAY_STOP,
    /// All standbys start the plan's build at once, and no trial can start it there first.
    UNTRIED_ON_STANDBYS,
    STANDBY_MAY_RESTART,
    CONNECTIONS_REOPEN,
    /// The plan goes back to a shared file, and only the user can compare its sums.
    REHEARSAL_UNCLEAR,
    /// The plan's trial lacks the plugin's variables, and the user has accepted such a failure before.
    NEEDS_VARIABLES;

    /// The name that the user accepts.
    public String code() {
        return switch (this) {
            case NEEDS_VARIABLES -> REHEARSAL_UNCLEAR.name();
            case UNTRIED_ON_STANDBYS -> CLUSTER_MAY_STOP.name();
            default -> name();
        };
    }
}
