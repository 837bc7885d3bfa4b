package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.practice.ClusterCopy.CopiedMount;
import dev.reseat.practice.ClusterCopy.Plugin;
import dev.reseat.practice.state.Fault;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterCopyTest extends OnPracticeCluster {
    private static final String RELOAD = "{\"mounts\":[\"auth/staff/\"],\"scope\":\"global\"}";
    private static final Plugin OLD = new Plugin("auth", "staff-sso", "v1.0.0", "aa", "staff-1");
    private static final Plugin NEW = new Plugin("auth", "staff-sso", "v1.1.0", "bb", "staff-2");

    private static final CopiedMount STAFF =
            new CopiedMount("", "auth/staff/", "staff-sso", "v1.1.0", "v1.0.0", "aa");

    private static ClusterCopy copy(CopiedMount... mounts) {
        return new ClusterCopy(
                List.of("eu-1", "eu-2", "eu-3"), List.of(OLD, NEW), List.of(mounts), List.of());
    }

    private String running(URI node) {
        return asker.get(node, "sys/mounts/auth/staff")
                .data()
                .path("running_plugin_version")
                .asString();
    }

    @Test
    void aRepairCanBePractisedFromTheMissingFileToAMountThatServes() {
        var cluster =
                use(
                        PracticeCluster.start(
                                SimulatedServer.OPENBAO_2_7_2,
                                copy(STAFF),
                                Map.of("eu-3", Fault.LACKS_NEW_FILES),
                                Set.of()));
        var active = cluster.activeAddress();
        var third = cluster.addresses().getLast();
        assertEquals("v1.0.0", running(third), "it starts as the real one runs");

        asker.post(active, "sys/plugins/reload/backend", RELOAD);
        FollowingStandbys.await(cluster);
        assertEquals("v1.1.0", running(cluster.addresses().get(1)));
        assertEquals(404, asker.get(third, "auth/staff/info").status());

        cluster.copyPrograms("eu-3");
        var local = "{\"mounts\":[\"auth/staff/\"]}";
        assertEquals(200, asker.post(third, "sys/plugins/reload/backend", local).status());
        assertEquals("v1.1.0", running(third));
    }

    @Test
    void everyMountRunsWhatItRunsInRealityWhateverTheCatalogHas() {
        var mounts =
                List.of(
                        new CopiedMount("", "auth/a/", "staff-sso", "v1.0.0", "v1.0.0", "replaced"),
                        new CopiedMount("", "auth/b/", "staff-sso", "v1.0.0", "v0.9.0", "removed"),
                        new CopiedMount("", "auth/c/", "staff-sso", "v1.0.0", "", "unversioned"),
                        new CopiedMount("", "auth/d/", "jwt", "", "v1.15.0+builtin.vault", ""),
                        new CopiedMount("", "auth/e/", "gone", "", "v1.15.0+builtin.vault", ""));
        var cluster =
                use(
                        PracticeCluster.start(
                                SimulatedServer.VAULT_2_0,
                                copy(mounts.toArray(CopiedMount[]::new)),
                                Map.of(),
                                Set.of()));
        var listed = asker.get(cluster.activeAddress(), "sys/auth").data();
        assertEquals(
                List.of(
                        "v1.0.0 replaced",
                        "v0.9.0 removed",
                        " unversioned",
                        "v0.26.3+builtin ",
                        "v1.15.0+builtin.vault "),
                mounts.stream()
                        .map(m -> listed.path(m.path().substring("auth/".length())))
                        .map(m ->
                                m.path("running_plugin_version").asString()
                                        + " "
                                        + m.path("running_sha256").asString())
                        .toList());
    }

    @Test
    void aPlannedProgramIsNewAlsoIfATestMountRunsIt() {
        var test = new CopiedMount("", "auth/test/", "staff-sso", "v1.1.0", "v1.1.0", "bb");
        var cluster =
                use(
                        PracticeCluster.start(
                                SimulatedServer.OPENBAO_2_7_2,
                                copy(test),
                                Map.of("eu-3", Fault.LACKS_NEW_FILES),
                                Set.of("bb")));
        assertEquals(Set.of(), cluster.state().nodes().getLast().files().keySet());
    }

    /// Reseat reads only the mounts of the namespace that the user works in.
    @Test
    void aCopyMadeInANamespaceHasARootAndParentsToo() {
        var mount = new CopiedMount("team/a", "auth/staff/", "staff-sso", "v1.1.0", "v1.0.0", "aa");
        var cluster =
                use(
                        PracticeCluster.start(
                                SimulatedServer.OPENBAO_2_7_2, copy(mount), Map.of(), Set.of()));
        assertEquals(200, asker.get(cluster.activeAddress(), "sys/health").status());
        assertEquals(
                "team/",
                asker.get(cluster.activeAddress(), "sys/namespaces?list=true")
                        .data()
                        .path("keys")
                        .path(0)
                        .asString());
    }

    @Test
    void theActiveNodeIsNeverASealedOne() {
        var cluster =
                use(
                        PracticeCluster.start(
                                SimulatedServer.OPENBAO_2_7_2,
                                copy(STAFF),
                                Map.of("eu-1", Fault.SEALED, "eu-3", Fault.STEPS_DOWN),
                                Set.of()));
        var active = cluster.addresses().getFirst();
        assertEquals(200, asker.post(active, "sys/plugins/reload/backend", RELOAD).status());
        assertEquals(active, cluster.activeAddress(), "only a standby would step down");
    }

    @Test
    void aNewProgramReachesTheNodesThatLackNone() {
        var cluster =
                use(
                        PracticeCluster.start(
                                SimulatedServer.OPENBAO_2_7_2,
                                copy(STAFF),
                                Map.of("eu-3", Fault.LACKS_NEW_FILES),
                                Set.of()));
        var row = "{\"command\":\"staff-3\",\"sha256\":\"cc\",\"version\":\"v2.0.0\"}";
        var path = "sys/plugins/catalog/auth/staff-sso";
        assertEquals(500, asker.post(cluster.activeAddress(), path, row).status());
        cluster.copyProgram("staff-3", "cc");
        assertEquals(204, asker.post(cluster.activeAddress(), path, row).status());
        assertEquals(
                List.of(true, true, false),
                cluster.state().nodes().stream()
                        .map(n -> n.files().containsKey("staff-3"))
                        .toList());
    }

    @Test
    void fourteenThousandMountsAreCopied() {
        var mounts =
                IntStream.range(0, 14_000)
                        .mapToObj(i -> new CopiedMount("", "kv-" + i + "/", "kv", "", "", ""))
                        .toArray(CopiedMount[]::new);
        var cluster =
                use(
                        PracticeCluster.start(
                                SimulatedServer.VAULT_2_0, copy(mounts), Map.of(), Set.of()));
        var listed = asker.get(cluster.activeAddress(), "sys/mounts").data();
        assertEquals(14_000 + 3, listed.size(), "with the server's own");
    }
}
