package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reads a single mount, as for the open one.
class SingleMountsTest {
    private static final String ONE = "/v1/sys/mounts/one";
    private static final String RUNS =
            "{\"data\":{\"type\":\"hello\",\"accessor\":\"hello_1\",\"plugin_version\":\"v2.0.0\","
                    + "\"running_plugin_version\":\"v1.0.0\",\"running_sha256\":\"ab\"}}";

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    private MountReading read() {
        return played.cluster(Namespace.ROOT)
                .readMount(played.server().address(), MountPath.secret("one"));
    }

    @Test
    void itTellsWhatItRunsAndWhatItAsksFor() {
        played.server().play("GET", ONE, 200, RUNS);
        assertEquals(
                new MountReading.Own(new PluginBuild("v1.0.0", "ab"), "v2.0.0", "hello_1"), read());
    }

    @Test
    void aMountThatIsGoneIsToldFromOneThatMayNotBeRead() {
        played.server().play("GET", ONE, 400, "{\"errors\":[\"No secret engine mount at one/\"]}");
        assertInstanceOf(MountReading.NoMount.class, read());
    }

    @Test
    void aTokenThatMayOnlyUseTheMountSeesWhatItRunsToo() {
        played.server().play("GET", ONE, 403, PlayedCluster.DENIED);
        played.answer("sys/internal/ui/mounts/one", RUNS);
        assertInstanceOf(MountReading.Own.class, read());
    }

    /// Some proxies block this path for everybody. That must not keep a reload from being sent.
    @ParameterizedTest
    @CsvSource({
        "429, '{\"errors\":[\"request path: rate limit quota exceeded\"]}', RateLimited",
        "403, <html>Forbidden</html>, Denied"
    })
    void onlyAFailureThatMayPassIsToldInsteadOfTheRefusalBeforeIt(
            int status, String body, String told) {
        played.server().play("GET", ONE, 403, PlayedCluster.DENIED);
        played.server().play("GET", "/v1/sys/internal/ui/mounts/one", status, body);
        assertEquals(
                told,
                assertInstanceOf(MountReading.NotReadable.class, read())
                        .why()
                        .getClass()
                        .getSimpleName());
    }

    /// OpenBao 2.7.2: a standby that lost its connection to the plugin's process says only this.
    @Test
    void aNodeThatHasNoMoreToSayThanInternalErrorDoesNotServeTheMount() {
        played.server().play("GET", "/v1/one/", 500, "{\"errors\":[\"internal error\"]}");
        played.server()
                .play("GET", "/v1/one/reseat-probe", 500, "{\"errors\":[\"internal error\"]}");
        assertInstanceOf(
                Probe.Down.class,
                played.cluster(Namespace.ROOT)
                        .probe(played.server().address(), MountPath.secret("one")));
    }

    /// OpenBao 2.7.2: a standby that hasn't heard of a new token yet. The mount works.
    @Test
    void aNodeThatCannotCheckTheTokenYetSaysNothingAboutTheMount() {
        played.server()
                .play(
                        "GET",
                        "/v1/one/",
                        500,
                        "{\"errors\":[\"error performing token check: failed to persist lease entry: cannot write to readonly storage\"]}");
        assertInstanceOf(
                Probe.CannotTell.class,
                played.cluster(Namespace.ROOT)
                        .probe(played.server().address(), MountPath.secret("one")));
    }
}
