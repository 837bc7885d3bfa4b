package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.http.ServerJson;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.Product;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RawJsonTest {
    private static final Plugin ENGINE =
            new Plugin(PluginType.SECRET, "lab-engine", new PluginBuild("v1.0.0", "aa"), false, "");
    private static final String KV = "/v1/sys/mounts/team/kv";
    private static final String ROW = "/v1/sys/plugins/catalog/secret/lab-engine";

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    @Test
    void aMountIsTheServersOwnObjectInItsOwnOrder() {
        play(KV, "{\"uuid\":\"u\",\"config\":{\"max_lease_ttl\":0},\"accessor\":\"kv_1\"}");

        RawJson said = mount("team/kv/").getFirst();

        assertEquals("GET /v1/sys/mounts/team/kv", said.asked());
        assertEquals(
                """
                {
                  "uuid" : "u",
                  "config" : {
                    "max_lease_ttl" : 0
                  },
                  "accessor" : "kv_1"
                }\
                """,
                json(said));
        assertEquals(List.of(), said.withheld());
    }

    @Test
    void onlyARowThatTheServerCallsDeclarativeIsCalledThat() {
        play(ROW, "{\"command\":\"engine\",\"oci\":false,\"declarative\":true}");
        assertTrue(plugin(ENGINE).getFirst().declarative());
        play(ROW, "{\"command\":\"engine\"}");
        assertFalse(plugin(ENGINE).getFirst().declarative());
    }

    @Test
    void whatMayBeASecretIsNamedButNotShown() {
        play(
                KV,
                "{\"options\":{\"version\":\"2\",\"db\":\"hunter2\"},\"config\":"
                        + "{\"token_type\":\"batch\",\"bind_password\":\"hunter2\",\"note\":\"\"}}");
        play(ROW, "{\"args\":[\"--token=hunter2\"],\"command\":\"engine\",\"env\":[]}");

        RawJson mount = mount("team/kv/").getFirst();
        RawJson plugin = plugin(ENGINE).getFirst();

        assertEquals(List.of("options.db", "config.bind_password"), mount.withheld());
        assertTrue(json(mount).contains("\"version\" : \"2\""), json(mount));
        assertTrue(json(mount).contains("\"token_type\" : \"batch\""), json(mount));
        assertFalse(json(mount).contains("hunter2"), json(mount));
        assertEquals(List.of("args"), plugin.withheld());
        assertTrue(json(plugin).contains("\"command\" : \"engine\""), json(plugin));
        assertFalse(json(plugin).contains("hunter2"), json(plugin));
    }

    @Test
    void theFrameOfAnAnswerIsLeftOut() {
        played.server()
                .play(
                        "GET",
                        KV,
                        200,
                        "{\"data\":{\"type\":\"kv\"},\"auth\":{\"client_token\":\"s.x\"},"
                                + "\"wrap_info\":{\"token\":\"s.y\"}}");

        assertEquals("{\n  \"type\" : \"kv\"\n}", json(mount("team/kv/").getFirst()));
    }

    @Test
    void withoutTheRightToAMountTheAnswerForThoseWhoMayUseItFollows() {
        played.server().play("GET", KV, 403, PlayedCluster.DENIED);
        play("/v1/sys/internal/ui/mounts/team/kv", "{\"type\":\"kv\"}");

        List<RawJson> said = mount("team/kv/");

        assertEquals(
                "the token lacks read on sys/mounts/team/kv",
                missing(said.getFirst()).why().brief());
        assertEquals("GET /v1/sys/internal/ui/mounts/team/kv", said.getLast().asked());
        assertTrue(json(said.getLast()).contains("kv"));
    }

    @Test
    void aServerWithoutReadsOfOneMountIsAskedForItsRowOfTheList() {
        played.answer(
                "sys/mounts",
                "{\"data\":{\"a/\":{\"type\":\"pki\"},"
                        + " ".repeat((int) ServerJson.LARGEST_SINGLE)
                        + "\"team/kv/\":{\"type\":\"kv\"}},\"team/kv/\":{\"type\":\"kv\"}}");

        List<RawJson> said =
                played.cluster(Namespace.ROOT, Product.VAULT_COMMUNITY, "1.9.0")
                        .rawJson(new RawJsonTopic.OfMount(new MountPath("team/kv/")));

        assertInstanceOf(VaultFailure.NotOffered.class, missing(said.getFirst()).why());
        assertEquals("one row of GET /v1/sys/mounts", said.getLast().asked());
        assertEquals("{\n  \"type\" : \"kv\"\n}", json(said.getLast()));
    }

    @Test
    void withoutSudoAPluginIsItsRowOfTheCatalog() {
        played.server().play("GET", ROW, 403, PlayedCluster.DENIED);

        List<RawJson> said = plugin(ENGINE);

        assertEquals(
                "the token lacks read or sudo on sys/plugins/catalog/secret/lab-engine",
                missing(said.getFirst()).why().brief());
        assertEquals("one row of GET /v1/sys/plugins/catalog", said.getLast().asked());
        assertTrue(json(said.getLast()).contains("\"version\" : \"v1.0.0\""));
        assertFalse(json(said.getLast()).contains("v1.1.0"));
    }

    @Test
    void aNodeIsItsOwnHealthAndTheClustersRowOfIt() {
        played.list(played.server().address());
        HttpCluster cluster = played.cluster(Namespace.ROOT);
        Node node = cluster.readNodes().known().orElseThrow().getFirst();

        List<RawJson> said = cluster.rawJson(new RawJsonTopic.OfNode(node));

        assertEquals("GET /v1/sys/health", said.getFirst().asked());
        assertTrue(json(said.getFirst()).contains("\"sealed\" : false"));
        assertEquals("one row of GET /v1/sys/ha-status", said.getLast().asked());
        assertTrue(json(said.getLast()).contains("\"hostname\" : \"one\""));
    }

    @Test
    void aNodeOfARaftClusterIsItsRowsOfTheStorageToo() {
        played.deny("sys/storage/raft/autopilot/state");
        HttpCluster cluster = played.cluster(Namespace.ROOT);
        Node node = cluster.readNodes().known().orElseThrow().getFirst();

        List<RawJson> said = cluster.rawJson(new RawJsonTopic.OfNode(node));

        assertEquals(
                "one row of GET /v1/sys/storage/raft/configuration",
                said.get(said.size() - 2).asked());
        assertTrue(json(said.get(said.size() - 2)).contains("\"node_id\" : \"node-1\""));
        assertEquals(
                "the token lacks read on sys/storage/raft/autopilot/state",
                missing(said.getLast()).why().brief());
    }

    private void play(String path, String data) {
        played.server().play("GET", path, 200, "{\"data\":" + data + ",\"request_id\":\"r\"}");
    }

    private List<RawJson> mount(String path) {
        return played.cluster(Namespace.ROOT)
                .rawJson(new RawJsonTopic.OfMount(new MountPath(path)));
    }

    private List<RawJson> plugin(Plugin row) {
        return played.cluster(Namespace.ROOT).rawJson(new RawJsonTopic.OfPlugin(row));
    }

    private static String json(RawJson said) {
        return said.json().known().orElseThrow();
    }

    private static Part.Unreadable<?> missing(RawJson said) {
        return assertInstanceOf(Part.Unreadable.class, said.json());
    }
}
