package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.reseat.app.HeldServer;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.Steering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A command reloads the node and the namespace that were meant, as the plugins tell from inside.
@SharedCluster
class CommandTargetRealTest {
    private static final PluginFile PLUGIN = LabPlugins.engineWithoutSharing("v1.0.0");

    @TempDir private Path folder;

    @Test
    void thisNodeReloadsTheStandbyAtTheAddressAndNoOtherNode(RaftCluster cluster) {
        cluster.mount("here", PLUGIN);
        ServerNode standby = cluster.standbys().getLast();
        CommandUser user = new CommandUser(folder).at(standby.address(), cluster.rootToken());

        assertEquals(List.of(standby), restarted(cluster, user, "--scope this-node"));

        user.at("http://localhost:" + standby.address().getPort(), cluster.rootToken());
        assertEquals(List.of(standby), restarted(cluster, user, "--scope local"));
        assertEquals(
                List.of(cluster.active()), restarted(cluster, user, "--scope local --to v1.0.0"));
    }

    @Test
    void aStandbyThatDoesNotTellItsNameIsNotGuessed(RaftCluster cluster) throws IOException {
        cluster.setUp().mountBuiltin("unnamed", "kv");
        String rights =
                """
                path "*" { capabilities = ["read", "list", "update", "sudo"] }
                path "sys/host-info" { capabilities = ["deny"] }
                """;
        cluster.api().put("sys/policies/acl/no-host", Map.of("policy", rights)).ok();
        String token =
                cluster.api()
                        .post("auth/token/create", Map.of("policies", List.of("no-host")))
                        .ok()
                        .body()
                        .at("/auth/client_token")
                        .asString();
        ServerNode standby = cluster.standbys().getFirst();
        Await.until(
                "the standby knows the token",
                () -> cluster.api(standby).as(token).get("sys/mounts").status() == 200);
        try (HeldServer forward = new HeldServer(standby.address(), false)) {
            new CommandUser(folder)
                    .at(forward.address(), token)
                    .json(
                            "reload --mount unnamed --scope this-node --dry-run"
                                    + CommandUser.trusting(
                                            cluster.nodes().stream()
                                                    .map(ServerNode::address)
                                                    .toList()))
                    .refused(1, "UNREAD")
                    .says("--node");
        } finally {
            cluster.api().delete("sys/mounts/unnamed");
        }
    }

    private static List<ServerNode> restarted(
            RaftCluster cluster, CommandUser user, String options) {
        Map<ServerNode, Instant> before = started(cluster, "", "here");
        user.run("reload --mount here --yes " + options).ends(0);
        Map<ServerNode, Instant> after = started(cluster, "", "here");
        return cluster.nodes().stream()
                .filter(n -> !Objects.equals(after.get(n), before.get(n)))
                .toList();
    }

    private static Map<ServerNode, Instant> started(
            RaftCluster cluster, String namespace, String mount) {
        return cluster.nodes().stream()
                .collect(
                        Collectors.toMap(
                                node -> node,
                                node ->
                                        new ServerSetUp(
                                                        cluster.api(node)
                                                                .in(
                                                                        namespace.isEmpty()
                                                                                ? null
                                                                                : namespace))
                                                .info(mount)
                                                .backendMade()));
    }

    @Test
    void aPastedNextStepRepairsTheMountOfItsOwnNamespace(RaftCluster cluster) {
        cluster.namespace("pasting");
        cluster.mount("billing", PLUGIN);
        ServerSetUp team = new ServerSetUp(cluster.api().in("pasting"));
        team.mount("billing", PLUGIN);
        ServerNode active = cluster.active();
        try {
            Instant first = started(cluster, "pasting", "billing").get(active);
            Map<ServerNode, Instant> root = started(cluster, "", "billing");
            CommandUser user = new CommandUser(folder).at(active.address(), cluster.rootToken());
            user.environment.put("VAULT_NAMESPACE", "pasting");
            PLUGIN.steer(active.pluginDirectory(), Steering.asBuilt().failsToSetUp("no database"));
            Result failed = user.json("reload --mount billing --yes").ends(3);
            PLUGIN.unsteer(active.pluginDirectory());

            user.environment.remove("VAULT_NAMESPACE");
            user.run(failed.texts("/next/0/arguments")).ends(0);

            assertNotEquals(first, team.info("billing").backendMade());
            assertEquals(root, started(cluster, "", "billing"));
        } finally {
            PLUGIN.unsteer(active.pluginDirectory());
            team.api().delete("sys/mounts/billing");
        }
    }

    @Test
    void aSavedConnectionSignsInAtItsOwnNamespaceAndWorksInTheNamedOne(RaftCluster cluster)
            throws IOException {
        cluster.namespace("visited");
        cluster.setUp().enableBuiltinAuth("visitors", "userpass");
        try {
            cluster.api()
                    .put(
                            "sys/policies/acl/visitor",
                            Map.of("policy", "path \"*\" { capabilities = [\"read\", \"list\"] }"))
                    .ok();
            cluster.api()
                    .post(
                            "auth/visitors/users/ada",
                            Map.of("password", "pw", "policies", "visitor"))
                    .ok();
            Files.writeString(
                    folder.resolve("connections.json"),
                    "[{\"name\": \"lab\", \"address\": \"%s\", \"method\": \"userpass\", \"mount\": \"visitors\", \"user\": \"ada\"}]"
                            .formatted(cluster.active().address()));
            CommandUser user = new CommandUser(folder);
            user.environment.put("RESEAT_SECRET", "pw");

            Result status = user.json("status --connection lab --namespace visited").ends(0);

            assertEquals("visited", status.text("/connection/namespace"));
            assertEquals(-1, status.err().indexOf("wasn’t revoked"), status::err);
        } finally {
            cluster.api().delete("sys/auth/visitors");
        }
    }
}
