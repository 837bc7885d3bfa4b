package dev.reseat.app.files;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.profile.Directories;
import dev.reseat.profile.json.JsonFile;
import dev.reseat.text.TextFile;
import dev.reseat.ui.state.LastSeen;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Stores what clusters looked like, one file for each cluster and namespace, in a folder that only the user can read.
public final class SeenClusters implements LastSeen, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SeenClusters.class.getName());

    /// Writes unchanged facts again after this time, because the file also tells when the user was last there.
    private static final Duration EVERY = Duration.ofMinutes(5);

    /// Limits the number of files. The oldest are deleted.
    private static final int MOST_FILES = 50;

    private final Path folder;
    private final Executor background;

    /// One for each file, so that the clusters of two windows don't replace each other.
    private final Map<Path, LatestOnlyWorker<ClusterSnapshot>> writers = new ConcurrentHashMap<>();

    private final Map<Path, SeenCluster> written = new HashMap<>();

    public SeenClusters(Path folder, Executor background) {
        this.folder = folder;
        this.background = background;
    }

    /// Created on demand, because a start needs no such file.
    private static JsonMapper mapper() {
        return JsonMapper.builder()
                // Methods such as isAuth() are computed, not stored.
                .changeDefaultVisibility(
                        v -> v.withVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE))
                .build();
    }

    /// Returns a name that every file system allows, unlike those of clusters and namespaces.
    private Path file(ClusterIdentity cluster, ClusterSnapshot of) {
        String key =
                (cluster.known() ? cluster.key() : of.clusterName()) + "\n" + of.namespace().path();
        UUID name = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
        return folder.resolve(name + ".json");
    }

    @Override
    public synchronized Optional<ClusterSnapshot> before(
            ClusterIdentity cluster, ClusterSnapshot now) {
        Path own = file(cluster, now);
        // Earlier releases knew a cluster by its name.
        Path file = Files.exists(own) ? own : file(ClusterIdentity.UNKNOWN, now);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(mapper().readValue(TextFile.bytes(file), SeenCluster.class))
                    .filter(seen -> seen.format() == SeenCluster.FORMAT && seen.is(now))
                    .map(seen -> seen.snapshot(now));
        } catch (IOException | RuntimeException e) {
            // Records validate their values, so any exception is possible.
            LOG.log(Level.WARNING, file + " will be replaced: " + e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void keep(ClusterIdentity cluster, ClusterSnapshot now) {
        if (cluster.known() || !now.clusterName().isEmpty()) {
            writers.computeIfAbsent(
                            file(cluster, now),
                            file -> new LatestOnlyWorker<>(background, seen -> write(file, seen)))
                    .ask(now);
        }
    }

    private synchronized void write(Path file, ClusterSnapshot now) {
        SeenCluster facts = SeenCluster.of(now);
        SeenCluster before = written.get(file);
        if (before != null
                && before.hasSameFacts(facts)
                && facts.at().isBefore(before.at().plus(EVERY))) {
            return;
        }
        try {
            byte[] json = mapper().writeValueAsBytes(facts);
            if (json.length <= TextFile.LARGEST) {
                Directories.makePrivate(folder);
                JsonFile.replace(file, json);
                deleteOldest();
            }
            written.put(file, facts);
        } catch (IOException e) {
            LOG.log(Level.WARNING, file + " not written", e);
        }
    }

    private void deleteOldest() throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.list(folder)) {
            all = files.sorted(Comparator.comparingLong(f -> -f.toFile().lastModified())).toList();
        }
        for (Path old : all.subList(Math.min(MOST_FILES, all.size()), all.size())) {
            Files.deleteIfExists(old);
        }
    }

    /// Writes what the background hasn't written yet.
    @Override
    public void close() {
        writers.values().forEach(LatestOnlyWorker::finish);
    }
}
