package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.reseat.client.http.CountedStream;
import dev.reseat.client.http.ServerJson;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

class MountTableParserTest {
    private static final String KV =
            """
            {"type":"kv","accessor":"kv_1","description":"d","options":{"version":"2"},"local":false,"config":{"type":"x",
             "plugin_version":"y"},"plugin_version":"","running_plugin_version":"v0.21.0+builtin","running_sha256":"",
             "deprecation_status":"supported"}\
            """;

    @Test
    void onlyDataCountsWhereverItStands() {
        String copy = "\"old/\":" + KV;
        String data = "\"data\":{\"b/\":" + KV + ",\"a/\":" + KV + "}";

        for (String json :
                List.of(
                        "{" + copy + "," + data + "}",
                        "{" + data + "," + copy + ",\"auth\":null}")) {
            assertEquals(
                    List.of("a/", "b/"), paths(MountTableParser.of(in(json), MountPath::secret)));
        }
    }

    @Test
    void settingsOfAnUnexpectedTypeHideNoMount() {
        String json =
                """
                {"data":{"a/":{"type":"kv","local":[],"options":{"version":2,"deep":{"x":1}},
                 "config":{"default_lease_ttl":"soon","max_lease_ttl":60}},"b/":{"type":"kv"}}}\
                """;

        List<Mount> mounts = MountTableParser.of(in(json), MountPath::secret);

        assertEquals(Map.of("version", "2", "deep", ""), mounts.getFirst().options());
        assertEquals(
                Duration.ofMinutes(1),
                Objects.requireNonNull(mounts.getFirst().settings()).maxTtl());
        assertEquals(
                Map.of(), mounts.getLast().options(), "without settings, its version is unknown");
    }

    @Test
    void anAnswerThatIsCutAnywhereBeforeTheEndOfDataIsNoShorterTable() {
        String whole =
                "{\"request_id\":\"1\",\"data\":{\"b/\":"
                        + KV
                        + ",\"a/\":"
                        + KV
                        + "},\"auth\":null}";
        int end = whole.indexOf(",\"auth\"");

        for (int cut = 1; cut < end; cut++) {
            JsonParser in = in(whole.substring(0, cut));
            assertThrows(
                    JacksonException.class,
                    () -> MountTableParser.of(in, MountPath::secret),
                    whole.substring(0, cut));
        }
        assertEquals(
                List.of("a/", "b/"),
                paths(MountTableParser.of(in(whole.substring(0, end)), MountPath::secret)));
    }

    @Test
    void whatLiesDeeperInAMountIsNotTheMounts() {
        Mount mount =
                MountTableParser.of(in("{\"data\":{\"a/\":" + KV + "}}"), MountPath::secret)
                        .getFirst();

        assertEquals("kv", mount.plugin());
        assertEquals("", mount.configuredVersion());
        assertEquals("supported", mount.deprecation());
    }

    @Test
    void aServerThatDoesNotTellWhatRunsLeavesItOpen() {
        Mount mount =
                MountTableParser.of(
                                in("{\"data\":{\"a/\":{\"type\":\"kv\",\"options\":null}}}"),
                                MountPath::auth)
                        .getFirst();

        assertNull(mount.running());
        assertEquals("auth/a/", mount.path().value());
    }

    @Test
    void anAnswerWithoutDataIsNoTable() {
        JsonParser none = in("{\"a/\":" + KV + ",\"request_id\":\"r\"}");

        assertThrows(
                IllegalArgumentException.class, () -> MountTableParser.of(none, MountPath::secret));
    }

    @Test
    void oneKeyThatNamesNoMountHidesNoOther() {
        String bad = "\"a/../b/\":" + KV + ",\"/\":" + KV + ",\"\":" + KV + ",";

        assertEquals(
                List.of("a/", "b/"),
                paths(
                        MountTableParser.of(
                                in("{\"data\":{\"b/\":" + KV + "," + bad + "\"a/\":" + KV + "}}"),
                                MountPath::secret)));
    }

    @Test
    void anAnswerIsNotReadBeyondTheLimit() {
        String json = "{\"data\":{\"a/\":" + KV + "}}";
        InputStream stream = new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8));
        InputStream endless = new CountedStream(stream, 40);

        assertThrows(Exception.class, () -> MountTableParser.of(open(endless), MountPath::secret));
    }

    private static List<String> paths(List<Mount> mounts) {
        return mounts.stream().map(m -> m.path().value()).toList();
    }

    private static JsonParser in(String json) {
        return open(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
    }

    private static JsonParser open(InputStream in) {
        return new ServerJson(new TokenRedactor(null)).open(in);
    }
}
