package dev.reseat.app.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleSettings;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeenClustersTest {
    private static final ClusterIdentity CLUSTER = new ClusterIdentity("7f3a", "");

    @TempDir Path data;

    private SeenClusters open() {
        return new SeenClusters(data.resolve("seen"), Runnable::run);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("seen"))) {
            return files.toList();
        }
    }

    @Test
    void theNextSessionFindsMountsCatalogAndWhatWasDown() throws IOException {
        ClusterSnapshot before = TroubledCluster.snapshot();
        open().keep(CLUSTER, before);

        ClusterSnapshot found = open().before(CLUSTER, SampleCluster.full()).orElseThrow();

        assertEquals(before.begunAt(), found.begunAt());
        assertEquals(
                before.mounts().stream().map(Mount::running).toList(),
                found.mounts().stream().map(Mount::running).toList());
        assertEquals(
                before.catalog().known().orElseThrow().plugins(),
                found.catalog().known().orElseThrow().plugins());
        assertTrue(Assessment.of(found).mount(MountPath.auth("corp-ci")).orElseThrow().down());
        assertEquals(Assessment.of(before).due(), Assessment.of(found).due());
        if (data.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertEquals(
                    PosixFilePermissions.fromString("rwx------"),
                    Files.getPosixFilePermissions(data.resolve("seen")));
        }
    }

    /// Administrators write anything into a description, and servers repeat requests in errors.
    @Test
    void neitherDescriptionsNorOptionsNorErrorsAreStored() throws IOException {
        ClusterSnapshot full = TroubledCluster.snapshot();
        List<Mount> described =
                full.auths().known().orElseThrow().stream()
                        .map(m ->
                                new Mount(
                                                m.path(),
                                                m.plugin(),
                                                m.accessor(),
                                                "password: hunter2",
                                                m.configuredVersion(),
                                                m.running(),
                                                m.deprecation())
                                        .with(SampleSettings.tuned(Map.of("password", "hunter2"))))
                        .toList();
        open().keep(CLUSTER, full.withAuths(new Part.Known<>(described, SampleCluster.READ)));
        String stored = Files.readString(files().getFirst());
        assertTrue(stored.contains("auth/corp-ci/"));
        assertFalse(stored.contains("hunter2"));
        assertFalse(stored.contains("backend is nil"));
    }

    @Test
    void anotherClusterOfTheSameNameIsNotCompared() {
        open().keep(CLUSTER, SampleCluster.full());
        List<Mount> others =
                SampleCluster.full().auths().known().orElseThrow().stream()
                        .map(m ->
                                new Mount(
                                        m.path(),
                                        m.plugin(),
                                        m.accessor() + "x",
                                        "",
                                        m.configuredVersion(),
                                        m.running(),
                                        ""))
                        .toList();
        assertEquals(
                Optional.empty(),
                open().before(
                                CLUSTER,
                                SampleCluster.full()
                                        .withAuths(new Part.Known<>(others, SampleCluster.READ))));
    }

    @Test
    void aRestoredCopyElsewhereInKubernetesIsNotCompared() {
        open().keep(new ClusterIdentity("7f3a", "eu/vault"), SampleCluster.full());

        assertEquals(
                Optional.empty(),
                open().before(new ClusterIdentity("7f3a", "eu/copy"), SampleCluster.full()));
    }

    @Test
    void aFileThatIsDamagedOrOfANewerVersionIsReplaced() throws IOException {
        open().keep(CLUSTER, SampleCluster.full());
        Path file = files().getFirst();
        Files.writeString(file, "{\"format\":1,\"at\":\"yesterday\"");
        assertEquals(Optional.empty(), open().before(CLUSTER, SampleCluster.full()));
        Files.writeString(file, "{\"format\":2}");
        assertEquals(Optional.empty(), open().before(CLUSTER, SampleCluster.full()));

        open().keep(CLUSTER, SampleCluster.full());
        assertTrue(open().before(CLUSTER, SampleCluster.full()).isPresent());
    }

    @Test
    void theClustersOfTwoWindowsAreBothStoredAtTheEnd() throws IOException {
        SeenClusters busy = new SeenClusters(data.resolve("seen"), _ -> {});
        busy.keep(CLUSTER, SampleCluster.full());
        busy.keep(new ClusterIdentity("other", ""), SampleCluster.full());
        busy.close();
        assertEquals(2, files().size());
    }

    private static ClusterSnapshot another(String name) {
        return ClusterSnapshot.awaited(
                SampleCluster.TRAITS, name, SampleCluster.full().namespace(), SampleCluster.READ);
    }

    @Test
    void theOldestFilesAreDeleted() throws IOException {
        SeenClusters seen = open();
        for (int i = 0; i < 60; i++) {
            seen.keep(new ClusterIdentity("id-" + i, ""), another("cluster-" + i));
        }
        assertEquals(50, files().size());
    }
}
