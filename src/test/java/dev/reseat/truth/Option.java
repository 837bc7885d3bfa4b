package dev.reseat.truth;

/// A word that may follow the seeds of [Proof].
enum Option {
    /// Five nodes instead of three.
    FIVE,
    /// Three pods, which Reseat reaches through the real kubectl.
    FORWARDS,
    /// Reseat reads the nodes' logs, and only those can verify the restarts.
    LOGS,
    /// Standbys forward plain requests.
    LISTENERS,
    /// Each seed is an [Upgrade], in place of its scenario.
    UPGRADES
}
