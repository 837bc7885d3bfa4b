package dev.reseat.app.files;

import static java.util.stream.Collectors.toMap;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.MountState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Mounts and catalog of a cluster, as a file stores them. Has no descriptions, no settings and no error texts, in which people and servers may
/// have put a secret. A list is null if it wasn't read completely.
///
/// @param at when all this was last known to be so
/// @param pinsUnread why the pins are unknown
/// @param troubled what each node runs of the mounts that are down, differ or can't save
record SeenCluster(
        int format,
        Instant at,
        @Nullable List<StoredMount> auths,
        @Nullable List<StoredMount> secrets,
        @Nullable List<Plugin> plugins,
        @Nullable List<Catalog.Pin> pins,
        @Nullable String pinsUnread,
        @Nullable List<Troubled> troubled) {
    static final int FORMAT = 1;

    /// The stored fields of a [Mount].
    record StoredMount(
            MountPath path,
            String plugin,
            String accessor,
            String configuredVersion,
            @Nullable PluginBuild running,
            String deprecation,
            boolean overridesPin) {
        static StoredMount of(Mount m) {
            return new StoredMount(
                    m.path(),
                    m.plugin(),
                    m.accessor(),
                    m.configuredVersion(),
                    m.running(),
                    m.deprecation(),
                    m.overridesPin());
        }

        Mount mount() {
            return new Mount(
                    path,
                    plugin,
                    accessor,
                    "",
                    configuredVersion,
                    running,
                    deprecation,
                    overridesPin);
        }
    }

    /// The stored fields of a [Row].
    record Troubled(
            NodeAddress node,
            MountLocation mount,
            String plugin,
            PluginBuild running,
            String down,
            boolean cannotSave) {
        Row row() {
            return new Row(node, mount, plugin, running, down, cannotSave);
        }
    }

    static SeenCluster of(ClusterSnapshot now) {
        Catalog catalog = whole(now.catalog());
        return new SeenCluster(
                FORMAT,
                now.begunAt(),
                plain(whole(now.auths())),
                plain(whole(now.secrets())),
                catalog == null ? null : catalog.plugins(),
                catalog == null ? null : catalog.pins(),
                catalog == null ? null : catalog.pinsUnread().orElse(null),
                now.everywhere().known().isPresent() ? troubled(now) : null);
    }

    private static <T> @Nullable T whole(Part<T> part) {
        return part instanceof Part.Known<T> known ? known.value() : null;
    }

    private static @Nullable List<StoredMount> plain(@Nullable List<Mount> mounts) {
        return mounts == null ? null : mounts.stream().map(StoredMount::of).toList();
    }

    private Part<List<Mount>> mounts(@Nullable List<StoredMount> stored) {
        return part(stored == null ? null : stored.stream().map(StoredMount::mount).toList());
    }

    private static List<Troubled> troubled(ClusterSnapshot now) {
        Set<MountPath> troubled =
                Assessment.of(now).mounts().stream()
                        .filter(a ->
                                a.down()
                                        || a.state() instanceof MountState.Differs
                                        || a.state() instanceof MountState.CannotSave)
                        .map(Assessed::mount)
                        .map(Mount::path)
                        .collect(Collectors.toSet());
        return now.external().rows().stream()
                .filter(r -> r.mount().namespace().equals(now.namespace()))
                .filter(r -> troubled.contains(r.mount().path()))
                .map(r ->
                        new Troubled(
                                r.node(),
                                r.mount(),
                                r.plugin(),
                                r.running(),
                                r.down().isEmpty() ? "" : "down",
                                r.cannotSave()))
                .toList();
    }

    /// Returns true if the facts are the same, whenever they were read.
    boolean hasSameFacts(SeenCluster other) {
        return new SeenCluster(
                        format, other.at, auths, secrets, plugins, pins, pinsUnread, troubled)
                .equals(other);
    }

    /// Returns false for another cluster of the same name. The server's own mounts keep their accessors as long as the cluster
    /// lives.
    boolean is(ClusterSnapshot now) {
        Map<MountPath, String> accessors =
                now.mounts().stream()
                        .filter(Mount::singleton)
                        .collect(toMap(Mount::path, Mount::accessor, (one, _) -> one));
        return snapshot(now).mounts().stream()
                .filter(Mount::singleton)
                .allMatch(m -> accessors.getOrDefault(m.path(), m.accessor()).equals(m.accessor()));
    }

    /// Returns it as an earlier snapshot of a cluster. Parts that aren't stored are awaited.
    ClusterSnapshot snapshot(ClusterSnapshot now) {
        ClusterSnapshot then =
                ClusterSnapshot.awaited(now.traits(), now.clusterName(), now.namespace(), at);
        // The present nodes only give names to those in `troubled`.
        return then.withNodes(now.nodes())
                .withAuths(mounts(auths))
                .withSecrets(mounts(secrets))
                .withCatalog(part(catalog()))
                .withExternal(part(externalMounts()));
    }

    private @Nullable Catalog catalog() {
        if (plugins == null || pins == null) {
            return null;
        }
        return pinsUnread == null
                ? new Catalog(plugins, pins)
                : Catalog.withoutPins(plugins, pinsUnread);
    }

    private @Nullable ExternalMounts externalMounts() {
        if (troubled == null) {
            return null;
        }
        return new ExternalMounts(troubled.stream().map(Troubled::row).toList(), List.of());
    }

    private <T> Part<T> part(@Nullable T value) {
        return value == null ? new Part.Awaited<>() : new Part.Known<>(value, at);
    }
}
