package dev.reseat.vault.plugins;

/// Version and sha256 of a plugin, the pair by which servers identify a binary. It comes from a mount's
/// `running_plugin_version` and `running_sha256`, or a catalog row's `version` and `sha256`.
///
/// @param version as the server writes it; empty for an unversioned external plugin
/// @param sha256 hex; empty for a builtin, for an entry without one, and on some servers after a failed reload. See
///     `ServerTraits.failed`.
public record PluginBuild(String version, String sha256) {
    /// The build of a mount whose plugin the server doesn't name. See [Mount#unnamed()].
    public static final PluginBuild UNTOLD = new PluginBuild("unknown", "");

    /// Creates the build that a mount runs, and corrects two false reports of servers (observed with Vault 2.0.1).
    ///
    /// @param type the mount's field `type`
    public static PluginBuild reported(String type, String version, String sha256) {
        PluginBuild told = new PluginBuild(version, sha256);
        if (type.equals(Mount.UNNAMED) && sha256.isEmpty()) {
            // The server reports its own version, as for a builtin.
            return UNTOLD;
        }
        // Vault reports the version that such a mount is set to, but starts no program.
        return Mount.OWN_ENGINES.contains(type) && told.withoutSum()
                ? new PluginBuild("+builtin", "")
                : told;
    }

    /// Returns true if it is part of the server. Only the version shows this (`v2.7.2+builtin.bao`, `v0.21.0+builtin`); an
    /// empty sha256 can also mean a failed reload.
    public boolean builtin() {
        return version.contains("+builtin");
    }

    /// Returns true for an external plugin without a sha256. `ServerTraits.failed` tells what that means.
    public boolean withoutSum() {
        return !builtin() && sha256.isEmpty() && !equals(UNTOLD);
    }

    /// Returns true without version and sha256. A mount that reports this has failed to start, and runs no unversioned plugin.
    public boolean blank() {
        return version.isEmpty() && sha256.isEmpty();
    }

    /// Returns true if both start the same program, perhaps under two versions.
    public boolean sameProgramAs(PluginBuild other) {
        return sha256.isEmpty() ? equals(other) : sha256.equals(other.sha256);
    }

    /// Label for the user: `builtin`, `unversioned`, or a version such as `v0.9.2`.
    public String label() {
        if (builtin()) {
            return "builtin";
        }
        return version.isEmpty() ? "unversioned" : version;
    }

    /// The first eight hex digits, for places too small for all 64. Empty if there is no sha256.
    public String shortSha() {
        return sha256.length() <= 8 ? sha256 : sha256.substring(0, 8);
    }
}
