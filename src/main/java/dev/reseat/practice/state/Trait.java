package dev.reseat.practice.state;

/// Behavior that some server versions have and others don't.
public enum Trait {
    /// Standbys answer reads and local reloads themselves, with their own plugin processes.
    STANDBYS_ANSWER,
    /// A standby shows what runs at itself, not the shared mount table of the active node.
    STANDBYS_SHOW_THEIR_OWN,
    /// The namespace header counts.
    NAMESPACES,
    /// A reload by name reaches database connections too, and they report the running version of their plugin.
    RELOADS_DATABASE_PLUGINS,
    /// All lists of mounts and other reloads wait until a reload ends.
    LISTS_WAIT_FOR_RELOAD,
    /// A mount stays dead after a failed reload until one succeeds. Otherwise the next request restarts the previous
    /// version.
    FAILURE_KILLS,
    /// A mount that was dead at unsealing can't write after a reload (hashicorp/vault#23159).
    STORAGE_STAYS_STUCK,
    /// A reload by name refuses names that match nothing reloadable.
    REFUSES_ODD_NAMES,
    /// Standbys follow a reload with scope global.
    GLOBAL_REACHES_STANDBYS,
    /// A standby that can't follow such a reload restarts its core, and with it every plugin.
    STANDBY_RESTARTS_AFTER_FAILURE,
    /// The status of a global reload can be read by its id.
    RELOAD_STATUS,
    /// There is a mount `agent-registry/`, and `identity/` lists a response header.
    AGENT_REGISTRY,
    /// Pins decide the version of all mounts of a plugin.
    PINS,
    /// A mount shows a build although it runs none: after a failed reload the previous one, after a failed start the new one.
    FAILURE_NOT_SHOWN,
    /// A reload by name that matches nothing is answered with a warning.
    WARNS_IF_NOTHING_MATCHES,

    /// Answers contain `mount_type`.
    MOUNT_TYPE_IN_ANSWERS,
    /// Single catalog rows contain `oci` and `declarative`.
    OCI_IN_CATALOG
}
