package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import dev.reseat.vault.signin.OfferedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Connections with a tunnel in files.
class SavedRouteTest {
    private final JsonConnections files = new JsonConnections();

    @TempDir Path folder;

    private static SavedConnection through(String way, String field, String value) {
        Map<String, String> texts =
                new HashMap<>(
                        Map.of(
                                "address",
                                "https://127.0.0.1:8200",
                                "reachedThrough",
                                way,
                                "kubernetesContext",
                                "eu",
                                "kubernetesNamespace",
                                "vault",
                                "kubernetesPod",
                                "vault-0",
                                "sshBastion",
                                "jump",
                                "knownClusterId",
                                "7f3a"));
        texts.put(field, value);
        return SavedConnection.of(texts);
    }

    private static SavedConnection through(String way) {
        return through(way, "name", "by-" + way);
    }

    private List<SavedConnection> imported(byte[] content) throws IOException {
        return files.read(
                Files.write(folder.resolve("shared.json"), content), remark -> fail(remark));
    }

    @Test
    void anExportHasNoFieldsOfAnotherWay() {
        JsonNode entry = JsonMapper.shared().readTree(files.content(List.of(through("")))).get(0);

        assertEquals(
                List.of(),
                entry.propertyNames().stream()
                        .filter(name -> name.matches("(kubernetes|ssh|known).*"))
                        .toList());
    }

    @Test
    void anAddressInTunnelIsReadAndSavedAsTheAddress() throws IOException {
        Path stored =
                Files.writeString(
                        folder.resolve("connections.json"),
                        """
                        [{"name": "EU", "reachedThrough": "ssh", "sshBastion": "jump", "addressInTunnel": "https://bao-0:8200"}]
                        """);
        ConnectionsFile file = ConnectionsFile.read(stored, trouble -> fail(trouble));
        assertEquals("https://bao-0:8200", file.connections().getFirst().address());
        assertEquals(file.connections(), imported(Files.readAllBytes(stored)));

        assertEquals("", file.write(file.connections()));

        assertFalse(Files.readString(stored).contains("addressInTunnel"));
        assertEquals(
                file.connections(),
                ConnectionsFile.read(stored, trouble -> fail(trouble)).connections());
    }

    @ParameterizedTest
    @CsvSource({"kubernetes", "ssh", "''"})
    void eachWayKeepsItsAddressInTheSameField(String way) throws IOException {
        Path stored = folder.resolve("connections.json");
        assertEquals(
                "",
                ConnectionsFile.read(stored, trouble -> fail(trouble))
                        .write(List.of(through(way))));
        byte[] exported = files.content(List.of(through(way)));

        for (byte[] content : List.of(Files.readAllBytes(stored), exported)) {
            assertEquals(
                    through(way).address(),
                    JsonMapper.shared().readTree(content).at("/0/address").asString());
        }
        assertEquals(
                List.of(through(way)),
                ConnectionsFile.read(stored, trouble -> fail(trouble)).connections());
        assertEquals(List.of(through(way).knowing(ClusterIdentity.UNKNOWN)), imported(exported));
    }

    @Test
    void anImportDoesNotVouchForACluster() throws IOException {
        Path stored = folder.resolve("connections.json");
        assertEquals(
                "",
                ConnectionsFile.read(stored, trouble -> fail(trouble)).write(List.of(through(""))));

        assertEquals(
                ClusterIdentity.UNKNOWN, imported(Files.readAllBytes(stored)).getFirst().cluster());
    }

    @Test
    void forgettingTheClustersKeepsTheConnections() {
        Path stored = folder.resolve("connections.json");
        assertEquals(
                "",
                ConnectionsFile.read(stored, trouble -> fail(trouble))
                        .write(List.of(through("ssh"))));

        assertEquals("", ConnectionsFile.read(stored, trouble -> fail(trouble)).forgetClusters());

        assertEquals(
                List.of(through("ssh").knowing(ClusterIdentity.UNKNOWN)),
                ConnectionsFile.read(stored, trouble -> fail(trouble)).connections());
    }

    @ParameterizedTest
    @CsvSource({
        "ssh, sshBastion, -v",
        "ssh, sshBastion, jump -v",
        "ssh, sshBastion, ''",
        "kubernetes, kubernetesContext, --help",
        "kubernetes, kubernetesNamespace, -A",
        "kubernetes, kubernetesPod, svc/vault",
        "teleport, note, a newer way"
    })
    void anImportWithAnOptionOrAnUnknownWayReachesNoServer(String way, String field, String value)
            throws IOException {
        SavedConnection read =
                imported(files.content(List.of(through(way, field, value)))).getFirst();
        ConnectionAccess access =
                new ConnectionAccess(
                        read,
                        new EnteredSecrets("", "", Map.of()),
                        new EnvironmentSecrets(OfferedSettings.NOTHING));

        assertEquals(ConnectionMistake.Kind.TUNNEL, access.mistake().orElseThrow().kind());
        assertThrows(IllegalStateException.class, access::server);
    }

    @Test
    void theSameAddressHasAnotherSecretBehindEachTunnel() {
        assertNotEquals(KeychainSecrets.entry(through("")), KeychainSecrets.entry(through("ssh")));
        assertNotEquals(
                KeychainSecrets.entry(through("kubernetes")),
                KeychainSecrets.entry(through("kubernetes", "kubernetesContext", "us")));
    }
}
