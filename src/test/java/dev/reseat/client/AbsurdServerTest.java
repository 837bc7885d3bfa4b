package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.http.HttpClients;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.zip.Deflater;
import mockwebserver3.MockResponse;
import okio.Buffer;
import okio.GzipSink;
import okio.Okio;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a server says can't freeze the window, fill the memory, show one name as another or repeat the token.
@Tag("slow") // reads very long answers
class AbsurdServerTest {
    private static final String HUGE = "x".repeat(400_000);
    private static final String TOKEN = "hvs.CAESIJ3hTn0vZ2pQw8sR7kXyVbNmLcDfGhJk";
    private static final String MOUNT =
            """
            {"type":"@","accessor":"@","description":"@","plugin_version":"@","running_plugin_version":"@",\
            "running_sha256":"@","deprecation_status":"@"}\
            """;

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    private void play(String path, String json) {
        played.server().play("GET", "/v1/" + path, 200, json.replace("@", HUGE));
    }

    private ClusterSnapshot read() {
        return played.read();
    }

    private static List<String> paths(ClusterSnapshot read) {
        return read.secrets().known().orElseThrow().stream().map(m -> m.path().value()).toList();
    }

    @Test
    void whereEveryFieldHoldsMuchLittleIsKept() {
        play("sys/mounts", "{\"data\":{\"a/\":" + MOUNT + ",\"@a/\":{},\"@b/\":{}}}");
        play("sys/auth", "{\"data\":{\"corp/\":" + MOUNT + "}}");
        play(
                "sys/plugins/catalog",
                """
                {"data":{"detailed":[{"type":"secret","name":"a","version":"v1","sha256":"@","deprecation_status":"@"},
                 {"type":"secret","name":"@","version":"v1"},{"type":"secret","name":"a","version":"@"}]}}\
                """);
        play(
                "sys/ha-status",
                """
                {"data":{"nodes":[{"hostname":"@","api_address":"http://127.0.0.1:1","version":"@","cluster_address":"@"},
                 {"hostname":"b","api_address":"http://127.0.0.1:2@"}]}}\
                """);
        play(
                "auth/token/lookup-self",
                "{\"data\":{\"display_name\":\"@\",\"policies\":[\"@\"],\"id\":\"@\"}}");
        play(
                "sys/storage/raft/configuration",
                """
                {"data":{"config":{"servers":[{"node_id":"@","address":"@","voter":true}]}}}\
                """);

        ClusterSnapshot read = read();

        assertEquals(List.of("a/"), paths(read));
        assertEquals(1, read.catalog().known().orElseThrow().plugins().size());
        assertEquals(1, read.nodes().known().orElseThrow().size());
        String kept = read.toString() + read.catalog().known().orElseThrow().plugins();
        assertTrue(kept.contains("xxx… (cut)") && kept.length() < 50_000, "" + kept.length());
    }

    @Test
    void longPathsThatOneMayStillMeetStayTwo() {
        String begin = "x".repeat(900);
        play("sys/mounts", "{\"data\":{\"" + begin + "a/\":{},\"" + begin + "b/\":{}}}");

        assertEquals(List.of(begin + "a/", begin + "b/"), paths(read()));
    }

    /// It is small on the line and a gigabyte in memory.
    @Test
    void aCatalogThatNeverEndsIsTooLarge() throws IOException {
        String rows = "{\"type\":\"secret\",\"name\":\"a\"}," + " ".repeat(1_000_000);
        Buffer packed = new Buffer();
        GzipSink gzip = new GzipSink(packed);
        gzip.deflater().setLevel(Deflater.BEST_SPEED);
        try (var out = Okio.buffer(gzip)) {
            out.writeUtf8("{\"data\":{\"detailed\":[");
            for (long n = 0; n <= HttpClients.LARGEST; n += rows.length()) {
                out.writeUtf8(rows);
            }
        }
        played.server()
                .play(
                        "GET",
                        "/v1/sys/plugins/catalog",
                        new MockResponse.Builder()
                                .addHeader("Content-Encoding", "gzip")
                                .body(packed)
                                .build());

        Part.Unreadable<?> catalog = assertInstanceOf(Part.Unreadable.class, read().catalog());

        assertInstanceOf(VaultFailure.TooLarge.class, catalog.why());
    }

    @Test
    void aDirectionSignIsShownAndTheTruePathIsAskedFor() {
        play("sys/mounts", "{\"data\":{\"a\\u202evk/\":{\"type\":\"k\\u200bv\"},\"akv/\":{}}}");
        play("a%E2%80%AEvk/", "{\"help\":\"\"}");

        Mount mount = read().secrets().known().orElseThrow().getLast();

        assertEquals(new MountPath("a⟨U+202E⟩vk/"), mount.path());
        assertEquals("k⟨U+200B⟩v", mount.plugin());
        assertEquals(
                new Probe.Serves(),
                played.cluster(Namespace.ROOT).probe(played.server().address(), mount.path()));
    }

    @Test
    void aTokenInANameIsNotKept() {
        play(
                "sys/mounts",
                "{\"data\":{\"a/\":{\"description\":\"of &\"},\"b/\":{\"type\":\"&\"},\"&/\":{}}}"
                        .replace("&", TOKEN));
        play(
                "sys/plugins/catalog",
                "{\"data\":{\"detailed\":[{\"type\":\"auth\",\"name\":\"%s\"}]}}".formatted(TOKEN));

        ClusterSnapshot read = read();

        assertEquals(List.of("a/", "b/"), paths(read));
        assertFalse(read.toString().contains(TOKEN));
        assertEquals("of ***", read.secrets().known().orElseThrow().getFirst().description());
        assertEquals(List.of(), read.catalog().known().orElseThrow().plugins());
    }

    @Test
    void anErrorsLinesStayButItsDirectionSignsAreShown() {
        played.server()
                .play("GET", "/v1/sys/mounts", 500, "{\"errors\":[\"one\\n\\ttwo \\u202ethree\"]}");

        Part.Unreadable<?> secrets = assertInstanceOf(Part.Unreadable.class, read().secrets());

        assertEquals("one\n\ttwo ⟨U+202E⟩three", secrets.why().words());
    }
}
