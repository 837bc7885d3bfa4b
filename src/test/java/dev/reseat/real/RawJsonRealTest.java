package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.Reply;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The servers' own JSON. Servers include some secrets in it, and Reseat removes them.
@SharedCluster
class RawJsonRealTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final PluginFile ENGINE = LabPlugins.engine("v1.0.0");
    private static final Plugin ROW =
            new Plugin(
                    PluginType.SECRET,
                    "verbatim-engine",
                    new PluginBuild("v1.0.0", ENGINE.sha256()),
                    false,
                    "");

    @BeforeAll
    static void writeSecretsWhereTheyDoNotBelong(RaftCluster cluster) {
        ServerSetUp setUp = cluster.setUp();
        setUp.api()
                .post(
                        "sys/mounts/verbatim/kv",
                        Map.of("type", "kv", "options", Map.of("version", "1", "pin", "hunter2")))
                .ok();
        setUp.api()
                .post(
                        "sys/plugins/catalog/secret/verbatim-engine",
                        Map.of(
                                "sha256",
                                ENGINE.sha256(),
                                "command",
                                ENGINE.command() + " --token=hunter2",
                                "env",
                                List.of("PASSWORD=hunter2"),
                                "version",
                                "v1.0.0"))
                .ok();
    }

    @Test
    void theServerShowsOptionsAndArgumentsInClearAndReseatDoesNot(RaftCluster cluster) {
        assertTrue(
                cluster.api().get("sys/mounts/verbatim/kv").toString().contains("hunter2"),
                "the server shows a mount's options");
        assertTrue(
                cluster.api()
                        .get("sys/plugins/catalog/secret/verbatim-engine?version=v1.0.0")
                        .toString()
                        .contains("--token=hunter2"),
                "the server shows a plugin's arguments");
        try (Operator operator = Operator.at(cluster)) {
            RawJson mount = only(operator, mount());
            RawJson plugin = only(operator, new RawJsonTopic.OfPlugin(ROW));

            assertEquals(List.of("options.pin"), mount.withheld());
            assertEquals(List.of("args"), plugin.withheld());
            assertFalse(text(mount).contains("hunter2"), () -> text(mount));
            assertFalse(text(plugin).contains("hunter2"), () -> text(plugin));
            assertTrue(text(plugin).contains(ENGINE.sha256()), () -> text(plugin));
        }
    }

    @Test
    void anAuthMethodNeedsNoSudo(RaftCluster cluster) {
        String token = Tokens.reading(cluster.api(), "sys/mounts/auth/token");
        try (Operator operator = Operator.at(cluster.active().address(), token)) {
            RawJson said =
                    operator.cluster()
                            .rawJson(new RawJsonTopic.OfMount(new MountPath("auth/token/")))
                            .getFirst();

            Reply asked = cluster.api().get("sys/mounts/auth/token");
            assertEquals(asked.data(), json(said), "word for word");
        }
    }

    @Test
    void aNodeSaysItsHealthAndTheActiveOneItsRow(RaftCluster cluster) {
        Await.until(
                "the autopilot has heard of every member",
                () -> {
                    JsonNode servers =
                            cluster.api()
                                    .get("sys/storage/raft/autopilot/state")
                                    .data()
                                    .path("servers");
                    return servers.size() == 3
                            && servers.valueStream()
                                    .allMatch(s -> s.path("last_index").asLong(0) > 0);
                });
        try (Operator operator = Operator.at(cluster)) {
            for (Node node : Operator.known(operator.cluster().readNodes())) {
                List<RawJson> said = operator.cluster().rawJson(new RawJsonTopic.OfNode(node));

                assertEquals(
                        !node.active(),
                        json(said.getFirst()).path("standby").asBoolean(),
                        "health");
                assertEquals(
                        node.apiAddress().value(),
                        json(said.get(1)).path("api_address").asString());
                assertEquals(node.active(), json(said.get(2)).path("leader").asBoolean(), "raft");
                assertTrue(json(said.get(3)).path("last_index").asLong() > 0, "autopilot");
            }
        }
    }

    private static RawJsonTopic mount() {
        return new RawJsonTopic.OfMount(new MountPath("verbatim/kv/"));
    }

    private static RawJson only(Operator operator, RawJsonTopic topic) {
        List<RawJson> said = operator.cluster().rawJson(topic);
        assertEquals(1, said.size(), said::toString);
        return said.getFirst();
    }

    private static JsonNode json(RawJson said) {
        return JSON.readTree(text(said));
    }

    private static String text(RawJson said) {
        return Operator.known(said.json());
    }
}
