package dev.reseat.session;

import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The versions to which the selected mounts can move. Pure.
///
/// @param versions in the catalog, highest first; the last one can be the server's own plugin
/// @param set the versions that the mounts are set to; an empty one for none
/// @param pinned the version that decides for all mounts of the plugin; empty if there is no pin
/// @param failed the versions whose reload has failed on this cluster, and hasn't worked there since
public record VersionOptions(
        ReloadTarget.OfPlugin plugin,
        List<String> versions,
        Set<String> set,
        String pinned,
        boolean pins,
        Set<String> failed) {
    /// The version that the user wants for the selected mounts.
    ///
    /// @param plugin null if it was decided for exactly these mounts
    /// @param version null for what each mount is set to
    /// @param byBatch as in [dev.reseat.reload.ReloadChoice]
    public record Wanted(
            ReloadTarget.@Nullable OfPlugin plugin,
            @Nullable String version,
            boolean byBatch,
            Pinning pinning) {
        public static final Wanted AS_SET = new Wanted(null, null, false, Pinning.KEEP);

        /// Returns true if both want the same version, or the same without a pin.
        public boolean isLike(Wanted other) {
            return Objects.equals(version, other.version)
                    && (pinning == Pinning.REMOVE) == (other.pinning == Pinning.REMOVE);
        }
    }

    /// Returns the versions for mounts of one plugin. Empty if several plugins are selected, or if the catalog can't be read
    /// or keeps no versions.
    public static Optional<VersionOptions> of(Assessment assessment, Set<MountPath> chosen) {
        Optional<Catalog> catalog = assessment.snapshot().catalog().known();
        Set<ReloadTarget.OfPlugin> plugins = new HashSet<>();
        Set<String> set = new TreeSet<>();
        String pinned = "";
        for (MountPath path : chosen) {
            Optional<Mount> mount = assessment.mount(path).map(Assessment.Assessed::mount);
            if (mount.isEmpty() || mount.get().singleton()) {
                return Optional.empty();
            }
            plugins.add(new ReloadTarget.OfPlugin(path.type(), mount.get().plugin()));
            set.add(mount.get().configuredVersion());
            pinned =
                    catalog.flatMap(c -> c.pin(mount.get()))
                            .map(Catalog.Pin::version)
                            .orElse(pinned);
        }
        if (catalog.isEmpty()
                || plugins.size() != 1
                || !assessment.snapshot().traits().hasVersions()) {
            return Optional.empty();
        }
        ReloadTarget.OfPlugin plugin = plugins.iterator().next();
        List<PluginBuild> builds =
                catalog.get().plugins().reversed().stream()
                        .filter(p -> p.type() == plugin.type() && p.name().equals(plugin.name()))
                        .map(Plugin::build)
                        .filter(b -> !b.version().isEmpty())
                        .toList();
        List<String> versions = builds.stream().map(PluginBuild::version).toList();
        boolean pins = assessment.snapshot().traits().pins();
        return Optional.of(
                new VersionOptions(
                        plugin,
                        versions,
                        set,
                        pinned,
                        pins,
                        failed(plugin, builds, assessment.failures())));
    }

    /// A builtin is no version of its own, so it is never marked.
    private static Set<String> failed(
            ReloadTarget.OfPlugin plugin, List<PluginBuild> builds, FailedReloads known) {
        return Stream.of(known.standing(), known.old(), known.past())
                .flatMap(List::stream)
                .filter(f -> f.sign() != FailedReload.Sign.UNANSWERED)
                .filter(f ->
                        f.mount().path().type() == plugin.type()
                                && f.plugin().equals(plugin.name()))
                .flatMap(f -> builds.stream().filter(b -> !b.builtin() && f.tried(b)))
                .map(PluginBuild::version)
                .collect(Collectors.toSet());
    }

    /// Returns the version that all mounts start if nothing is changed. Empty if they differ or have none.
    public Optional<String> current() {
        if (!pinned.isEmpty()) {
            return Optional.of(pinned);
        }
        return set.size() == 1
                ? set.stream().filter(v -> !v.isEmpty()).findFirst()
                : Optional.empty();
    }

    /// Returns what is wanted, or the usual if that was for another plugin or the catalog no longer has it.
    public static Wanted possible(Optional<VersionOptions> offered, Wanted wanted) {
        return wanted.plugin() == null || offered.filter(o -> o.has(wanted)).isPresent()
                ? wanted
                : Wanted.AS_SET;
    }

    private boolean has(Wanted wanted) {
        return plugin.equals(wanted.plugin())
                && (wanted.version() == null
                        ? !pinned.isEmpty()
                        : versions.contains(wanted.version()));
    }
}
