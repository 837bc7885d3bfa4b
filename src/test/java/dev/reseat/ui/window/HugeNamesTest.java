package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.TestSignIn;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import javafx.scene.Scene;
import javafx.scene.text.Text;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The window lays out little text, however much a server sends. Megabytes would block it for many seconds.
@Tag("pictures")
@Headless
class HugeNamesTest {
    private static final String HUGE = "Wide ".repeat(100_000);

    /// The server's answers by path. `@` stands for half a megabyte.
    private static final Map<String, String> SAID =
            Map.of(
                    "/v1/sys/seal-status",
                    """
                    {"initialized":true,"sealed":false,"version":"@","cluster_name":"@"}\
                    """,
                    "/v1/sys/health",
                    """
                    {"initialized":true,"sealed":false,"standby":false,"version":"@","cluster_name":"@"}\
                    """,
                    "/v1/auth/token/lookup-self",
                    """
                    {"data":{"display_name":"@","policies":["@"]}}\
                    """,
                    "/v1/sys/mounts",
                    """
                    {"data":{"a/":{"type":"@","accessor":"@","description":"@","plugin_version":"@",
                     "running_plugin_version":"@","running_sha256":"@","deprecation_status":"@"}}}\
                    """,
                    "/v1/sys/plugins/catalog",
                    """
                    {"data":{"detailed":[{"type":"secret","name":"a","version":"1","sha256":"@","deprecation_status":"@"}]}}\
                    """,
                    "/v1/sys/ha-status",
                    """
                    {"data":{"nodes":[{"hostname":"@","api_address":"http://127.0.0.1:1","version":"@"}]}}\
                    """,
                    "/v1/sys/auth",
                    """
                    {"errors":["@"]}\
                    """);

    private static MockResponse answer(RecordedRequest request) {
        String path = request.getUrl().encodedPath();
        String said = SAID.getOrDefault(path, "{\"errors\":[\"unsupported path\"]}");
        int status = !SAID.containsKey(path) ? 404 : said.contains("errors") ? 500 : 200;
        return new MockResponse.Builder().code(status).body(said.replace("@", HUGE)).build();
    }

    @Test
    void eachScreenLaysOutLittleText() throws IOException {
        try (MockWebServer server = new MockWebServer()) {
            server.setDispatcher(
                    new Dispatcher() {
                        @Override
                        public MockResponse dispatch(RecordedRequest request) {
                            return answer(request);
                        }
                    });
            server.start(InetAddress.getLoopbackAddress(), 0);
            String address = "http://127.0.0.1:" + server.getPort();
            Toolkit.run(() -> {
                SampleWindow window = signedIn(address);
                Scene scene = Pictures.scene(window.parts.window(), Theme.LIGHT, 1200, 800);
                for (Screen screen : Screen.values()) {
                    assertLittle(scene, window.go(screen));
                }
                assertLittle(scene, window.open(new DetailsTarget.OfMount(MountPath.secret("a"))));
            });
        }
    }

    private static SampleWindow signedIn(String address) {
        OfferedSettings offer =
                new OfferedSettings(
                        new Sourced<>(address, "BAO_ADDR"),
                        new Sourced<>(new Token("s.sample"), "BAO_TOKEN"),
                        null);
        SampleWindow window = SampleWindow.before(TestSignIn.plain(), offer);
        window.model.connect().signIn();
        assertEquals(
                1, window.model.snapshots().shownProperty().get().orElseThrow().mounts().size());
        return window;
    }

    private static void assertLittle(Scene scene, SampleWindow window) {
        scene.snapshot(null);
        int length =
                window.laidOut().lookupAll("*").stream()
                        .mapToInt(n -> n instanceof Text t ? t.getText().length() : 0)
                        .sum();
        assertTrue(length > 100 && length < 30_000, "" + length);
    }
}
