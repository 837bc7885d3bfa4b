package dev.reseat.real;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.real.fixtures.LiveMounts;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Policies;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.reload.rehearsal.TemporaryMount;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.Steering;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tries a new version on three nodes. No live mount may notice it, whatever is wrong with the version.
@SharedCluster
class RehearsalRealTest {
    private static final PluginFile OLD = LabPlugins.engine("v1.0.0");
    private static final PluginFile NEW = LabPlugins.engine("v1.1.0");
    private static final List<String> LIVE = List.of("live", "due", "other");

    private final MemoryTemporaryMounts kept = new MemoryTemporaryMounts();
    private Map<String, List<Long>> processes = Map.of();

    @BeforeEach
    void mount(RaftCluster cluster) {
        cluster.mount("live", OLD);
        cluster.mount("due", OLD);
        cluster.mount("other", LabPlugins.engineWithoutSharing("v1.0.0"));
        cluster.setUp().tune("due", "v1.1.0");
        processes = processes(cluster);
    }

    @AfterEach
    void unmount(RaftCluster cluster) {
        LIVE.forEach(path -> cluster.api().delete("sys/mounts/" + path).ok());
    }

    /// A plugin that restarted has another process.
    private static Map<String, List<Long>> processes(RaftCluster cluster) {
        Map<String, List<Long>> all = new TreeMap<>();
        cluster.nodes()
                .forEach(n -> all.put(n.name(), n.pluginProcesses().stream().sorted().toList()));
        return all;
    }

    private Map<String, Outcome> rehearse(RaftCluster cluster) {
        return rehearse(cluster, cluster.rootToken(), "due/");
    }

    private Map<String, Outcome> rehearse(RaftCluster cluster, String token, String mount) {
        Map<String, Outcome> outcomes = new HashMap<>();
        try (LiveMounts live = new LiveMounts(cluster, LIVE);
                Operator operator = Operator.at(cluster.active().address(), token)) {
            ReloadPlan plan = operator.plan(Operator.mounts(mount), ReloadScope.GLOBAL);
            Capabilities rights = Operator.known(operator.read().rights());
            assertTrue(PluginChange.of(plan).stream().allMatch(c -> rights.mayRehearse(c.type())));
            RehearsalResult result = operator.rehearse(plan, kept);
            result.findings().forEach(t -> outcomes.put(t.node().asked().value(), t.outcome()));
            assertEquals("", result.left());
            assertEquals(List.of(), live.failures());
        }
        assertEquals(processes, processes(cluster));
        assertEquals(List.of(), kept.all());
        assertTrue(
                cluster.api()
                        .get("sys/mounts")
                        .data()
                        .propertyStream()
                        .noneMatch(m -> m.getKey().startsWith("reseat-")));
        assertFalse(
                cluster.api()
                        .get("sys/plugins/catalog")
                        .ok()
                        .data()
                        .toString()
                        .contains(TemporaryName.PREFIX));
        return outcomes;
    }

    private Map<String, Outcome> rehearseWith(RaftCluster cluster, Steering steering) {
        cluster.nodes().forEach(n -> NEW.steer(n.pluginDirectory(), steering));
        try {
            return rehearse(cluster);
        } finally {
            cluster.nodes().forEach(n -> NEW.unsteer(n.pluginDirectory()));
        }
    }

    @Test
    void aVersionThatWritesAtEveryStartFailsOnTheStandbysAndCrashesNone(RaftCluster cluster) {
        Map<String, Outcome> outcomes =
                rehearseWith(cluster, Steering.asBuilt().writesAtEveryStart());

        assertEquals(new Starts(), outcomes.remove(of(cluster.active())));
        assertEquals(
                List.of(PluginErrorGuide.REDIRECTED, PluginErrorGuide.REDIRECTED),
                outcomes.values().stream().map(RehearsalRealTest::words).toList());
    }

    @Test
    void aVersionThatMigratesStartsEverywhere(RaftCluster cluster) {
        Map<String, Outcome> outcomes = rehearseWith(cluster, Steering.asBuilt().migrates());

        assertEquals(3, outcomes.size());
        outcomes.values().forEach(o -> assertEquals(new Starts(), o));
    }

    @Test
    void aMissingAndAWrongProgramAreFoundWhereTheyAre(RaftCluster cluster) {
        ServerNode missing = cluster.standbys().getFirst();
        ServerNode wrong = cluster.standbys().getLast();
        NEW.removeFrom(missing.pluginDirectory());
        NEW.installAlteredInto(wrong.pluginDirectory());
        try {
            Map<String, Outcome> outcomes = rehearse(cluster);

            assertEquals(new Starts(), outcomes.remove(of(cluster.active())));
            assertTrue(
                    words(requireNonNull(outcomes.get(of(missing))))
                            .contains("no such file or directory"));
            assertTrue(
                    words(requireNonNull(outcomes.get(of(wrong))))
                            .contains("checksums did not match"));
        } finally {
            NEW.installInto(missing.pluginDirectory(), wrong.pluginDirectory());
        }
    }

    @Test
    void aRunningBuildThatCannotStartAgainHarmsNoSetOfNodes(RaftCluster cluster) {
        ServerNode active = cluster.active();
        ServerNode one = cluster.standbys().getFirst();
        ServerNode two = cluster.standbys().getLast();
        for (List<ServerNode> replaced :
                List.of(
                        List.of(one),
                        List.of(two),
                        List.of(one, two),
                        List.of(active),
                        List.of(active, one),
                        List.of(active, two),
                        List.of(active, one, two))) {
            replaced.forEach(n -> OLD.installAlteredInto(n.pluginDirectory()));
            try (LiveMounts client = new LiveMounts(cluster, List.of("live")).writing()) {
                Map<String, Outcome> outcomes = rehearse(cluster);

                assertEquals(3, outcomes.size());
                outcomes.values()
                        .forEach(o ->
                                assertTrue(
                                        o instanceof CannotTell c
                                                && c.why().contains("is gone from"),
                                        replaced + ": " + o));
                assertEquals(List.of(), client.failures());
            } finally {
                replaced.forEach(n -> OLD.installInto(n.pluginDirectory()));
            }
        }
    }

    /// The policies of the manual, for an auth method.
    @Test
    void theDocumentedPolicyIsEnough(RaftCluster cluster) {
        PluginFile old = LabPlugins.auth("v1.0.0");
        PluginFile next = LabPlugins.auth("v1.1.0");
        cluster.install(next);
        cluster.mount("tried", old);
        cluster.setUp().tune("auth/tried", "v1.1.0");
        processes = processes(cluster);
        String token =
                Tokens.onAllNodes(
                        cluster,
                        "rehearses",
                        Policies.of("Read and reload", "Rehearse a new version"));
        try {
            Map<String, Outcome> outcomes = rehearse(cluster, token, "auth/tried/");

            assertEquals(3, outcomes.size());
            outcomes.values().forEach(o -> assertEquals(new Starts(), o));
        } finally {
            cluster.api().delete("sys/auth/tried").ok();
            cluster.api().delete("sys/plugins/catalog/auth/lab-auth?version=v1.1.0").ok();
        }
    }

    @Test
    void whatACrashLeftIsRemovedAlthoughItIsDownOnAStandby(RaftCluster cluster) {
        TemporaryMount left =
                new TemporaryMount(
                        "reseat-rehearsal-left",
                        new NodeAddress(of(cluster.active())),
                        cluster.api().get("sys/health").body().path("cluster_name").asString(),
                        Namespace.ROOT,
                        PluginType.SECRET,
                        "v1.0.0",
                        "v1.1.0");
        ServerNode missing = cluster.standbys().getFirst();
        PluginFile first = new PluginFile("secret", left.name(), "v1.0.0", OLD.file());
        cluster.setUp().register(first);
        cluster.setUp().register(new PluginFile("secret", left.name(), "v1.1.0", NEW.file()));
        cluster.mount(left.name(), first);
        // Unmounting deletes this, which ends the process of a standby where the mount is down.
        cluster.api().put(left.name() + "/put/key", Map.of("v", "value")).ok();
        cluster.setUp().tune(left.name(), "v1.1.0");
        NEW.removeFrom(missing.pluginDirectory());
        kept.add(left);
        try (Operator operator = Operator.at(cluster)) {
            Await.until(
                    "the mount is down on " + missing,
                    () ->
                            cluster.api(missing)
                                            .put(
                                                    "sys/plugins/reload/backend",
                                                    Map.of("mounts", List.of(left.name() + "/")))
                                            .status()
                                    == 400);

            operator.reconnect(kept);
        } finally {
            NEW.installInto(missing.pluginDirectory());
        }

        assertEquals(List.of(), kept.all());
        assertEquals(400, cluster.api().get("sys/mounts/" + left.name()).status());
        assertEquals(processes, processes(cluster));
        cluster.settled();
    }

    private static String of(ServerNode node) {
        return node.address().toString();
    }

    private static String words(Outcome outcome) {
        return switch (outcome) {
            case WouldFail(String words) -> words;
            case Missing(String words) -> words;
            default -> outcome.toString();
        };
    }
}
