package dev.reseat.reload;

import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Databases;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A mount that the plan reloads.
///
/// @param before the build that the first node of the plan ran when it was made; null if the server doesn't report it
/// @param configuredVersion the configured version when the plan was made
/// @param accessor the server's stable name, which differs for a mount that was deleted and created again; empty if not
///     reported
/// @param pinned the version that a pin decided when the plan was made; empty if none did
/// @param overridesPin true if its own version wins over a pin (Vault Enterprise)
/// @param testRead a read that shows whether it works; null if the user named none
/// @param rival the highest other build that was registered with the file of the one that it starts; null if there was none
public record PlannedMount(
        MountPath path,
        String plugin,
        @Nullable PluginBuild before,
        String configuredVersion,
        ExpectedBuild expectation,
        String accessor,
        String pinned,
        boolean overridesPin,
        @Nullable TestRead testRead,
        @Nullable PluginBuild rival) {

    /// Returns true if a pin that decides for one of the two mounts also decides for the other.
    public boolean sharesPin(PlannedMount other) {
        return path.type() == other.path.type() && plugin.equals(other.plugin);
    }

    /// Returns true if the path now belongs to another mount, so that the reading says nothing about this one.
    public boolean isNot(MountReading.Own seen) {
        return !accessor.isEmpty()
                && !seen.accessor().isEmpty()
                && !accessor.equals(seen.accessor());
    }

    /// Returns the build that it ran before the plan. Empty if the server reported neither version nor sha256.
    public Optional<PluginBuild> ran() {
        return Optional.ofNullable(before).filter(b -> !(b.version() + b.sha256()).isEmpty());
    }

    /// Returns true unless it is a part of the server.
    public boolean external() {
        return !(expectation instanceof ExpectedBuild.Builtin);
    }

    /// Returns true for a database engine, whose reload closes its connections.
    public boolean hasConnections() {
        return !path.isAuth() && plugin.equals(Databases.ENGINE);
    }

    /// Returns true if a reading can prove the reload.
    public boolean changes() {
        return expectation instanceof ExpectedBuild.Changes;
    }

    /// Returns the external build that it is expected to start. Empty for a builtin, and if that is unknown.
    public Optional<PluginBuild> expected() {
        return switch (expectation) {
            case ExpectedBuild.Changes(var to) -> Optional.of(to);
            case ExpectedBuild.SameBinary(var same) -> Optional.of(same);
            case ExpectedBuild.Builtin _, ExpectedBuild.Unknown _ -> Optional.empty();
        };
    }

    /// Finds the name of the file that it is expected to start.
    public Optional<String> file(Catalog catalog) {
        return expected()
                .flatMap(to -> catalog.row(path.type(), plugin, to.version()))
                .flatMap(catalog::file);
    }
}
