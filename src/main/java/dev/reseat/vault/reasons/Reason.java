package dev.reseat.vault.reasons;

/// One step of the reasoning about what a mount runs. It matches the expectation, explains a deviation, or can't be
/// observed.
public record Reason(Kind kind, About about, String sentence) {
    /// The bearing of a step on a deviation.
    public enum Kind {
        /// It matches the expectation.
        PASSES,
        /// It explains the deviation.
        EXPLAINS,
        /// It can't be observed; the sentence says why.
        UNSEEN
    }

    /// Subjects of a step.
    public enum About {
        /// The version that the mount asks for (`plugin_version`).
        CONFIGURED,
        PIN,
        /// The catalog row that the next start would use.
        CATALOG,
        /// The sha256, which can differ for the same version.
        BUILD,
        /// The builds that the nodes report.
        NODES,
        /// The configuration that standbys know.
        STANDBYS,
        /// Reloads since the last change.
        RELOAD
    }
}
