package dev.reseat.vault.answer;

import dev.reseat.vault.plugins.PluginBuild;

/// Result of reading one mount at one node.
public sealed interface MountReading {
    /// The node answered for itself and did not forward the request.
    ///
    /// @param running the build that it runs
    /// @param configuredVersion the version that it believes the mount asks for
    /// @param accessor the server's stable name of the mount at this path; empty if it reports none
    record Own(PluginBuild running, String configuredVersion, String accessor)
            implements MountReading {
        /// Compares its setting with a version. A node that restarts its core forgets the version of a builtin.
        public boolean isSetTo(String version) {
            return configuredVersion.equals(version)
                    || (configuredVersion.isEmpty()
                            && running.builtin()
                            && new PluginBuild(version, "").builtin());
        }
    }

    /// The standby would have forwarded the request, so it says nothing about itself.
    record Forwarded() implements MountReading {}

    /// The mount does not exist (400 `No secret engine mount at`).
    record NoMount() implements MountReading {}

    /// The mount exists, but the server doesn't report what it runs (Vault before 1.12).
    record NotTold() implements MountReading {}

    record NotReadable(VaultFailure why) implements MountReading {}
}
