package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpCluster;
import dev.reseat.client.PlayedCluster;
import dev.reseat.client.Replay;
import dev.reseat.exchanges.Exchange;
import dev.reseat.exchanges.Recording;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class LaunchValuesTest {
    private static final JsonMapper JSON = new JsonMapper();

    /// Settings of an ordinary site, whose words errors contain by chance.
    private static final String[] ORDINARY =
            """
            true 1 --debug -tls-skip-verify --dir=/opt/plugins /tmp/tmp.Ab3dEf6hIj9l/plugins v1.0.0 \
            --version=1.1.0-rc1 LOG_LEVEL=error --mode=plugin TIMEOUT=30s --port=8200 --use-token=true \
            --key=/etc/tls/key.pem --addr=127.0.0.1:8200 URL=https://api.example.com/v1 lab.hcl \
            --host db.example.com checksum permission version=2 C:\\Vault\\plugins\
            """
                    .split(" ", -1);

    private static TokenRedactor knowing(String... arguments) {
        TokenRedactor redactor = new TokenRedactor(null);
        redactor.launchValues().addEntry(JSON.valueToTree(Map.of("args", arguments)));
        return redactor;
    }

    private static String errors(String words) {
        return JSON.writeValueAsString(Map.of("errors", List.of(words)));
    }

    @Test
    void whatAConnectionHasReadLeavesItsProbesAndTestReads() throws IOException {
        try (PlayedCluster played = new PlayedCluster()) {
            played.answer(
                    "sys/mounts",
                    """
                    {"data":{"billing-eu/":{"type":"lab","config":{},"options":{"k":"Option-1","home":"billing-eu"}}}}\
                    """);
            played.answer(
                    "sys/plugins/catalog/secret/lab",
                    """
                    {"data":{"name":"lab","command":"lab_linux","args":["--one=Value-1","--two","Value-2","lab_linux"]}}\
                    """);
            String error = errors("billing-eu/ lab_linux: bad --one=Value-1, Value-2, Option-1");
            played.server().play("GET", "/v1/billing-eu/", 500, error);
            played.server().play("GET", "/v1/billing-eu/config", 500, error);
            HttpCluster cluster = played.cluster(Namespace.ROOT);
            NodeAddress node = played.server().address();

            PlayedCluster.last(cluster);
            cluster.readProgram(node, PluginType.SECRET, "lab", "v1.0.0");

            String safe = "billing-eu/ lab_linux: bad --one=***, ***, ***";
            assertEquals(
                    new Probe.Down(500, safe), cluster.probe(node, MountPath.secret("billing-eu")));
            assertEquals(
                    new TestResult.Fails(500, safe),
                    cluster.test(node, new TestRead("billing-eu/config")));
        }
    }

    @Test
    void aValueStaysInsideANameAndInAProgramsPath() {
        TokenRedactor redactor = knowing("--site=acme-prod", "--region=eu-west", "Value-1");
        redactor.launchValues()
                .addEntry(JSON.valueToTree(Map.of("name", "aws-eu-west", "command", "lab_linux")));

        for (String words :
                List.of(
                        "no handler for route \"team/aws-eu-west/\". It ran aws-eu-west.",
                        "fork/exec /opt/acme-prod/plugins/other-eu-west: permission denied",
                        "lstat /opt/acme-prod/.plugins/lab_linux: no such file or directory")) {
            assertEquals(words, redactor.out(words));
        }
        assertEquals(
                "bad ***, x-***, /keys/***/, aws-eu-west/*** or https://h/***/lab_linux",
                redactor.out(
                        "bad eu-west, x-Value-1, /keys/Value-1/, aws-eu-west/Value-1 or https://h/Value-1/lab_linux"));
    }

    /// Reseat follows a standby's redirect, and tells where a connection failed.
    @Test
    void aValueStaysInsideAnAddress() throws IOException {
        String active = "http://127.0.0.1:1/acme-prod";
        try (PlayedCluster played = new PlayedCluster()) {
            played.answer(
                    "sys/plugins/catalog/secret/lab",
                    "{\"data\":{\"command\":\"lab\",\"args\":[\"--site=acme-prod\"]}}");
            played.server()
                    .play(
                            "GET",
                            "/v1/sys/plugins/catalog/secret/other",
                            () ->
                                    new MockResponse.Builder()
                                            .code(307)
                                            .addHeader("Location", active + "/v1/sys")
                                            .build());
            HttpCluster cluster = played.cluster(Namespace.ROOT);
            NodeAddress node = played.server().address();

            cluster.readProgram(node, PluginType.SECRET, "lab", "v1.0.0");
            Object redirected = cluster.readProgram(node, PluginType.SECRET, "other", "v1.0.0");

            assertTrue(redirected.toString().contains(active), redirected::toString);
        }
        String refused = "Failed to connect to " + active;
        assertTrue(
                ConnectionErrors.words(new IOException(refused), knowing("acme-prod"))
                        .contains(active));
    }

    @Test
    void aProbeThatIsAnsweredBeforeTheCatalogEntryQuotesNoArgument() throws IOException {
        try (PlayedCluster played = new PlayedCluster()) {
            Replay server = played.server();
            played.answer(
                    "sys/mounts",
                    """
                    {"data":{"billing/":{"type":"lab","running_plugin_version":"v1.0.0","running_sha256":"ab"}}}\
                    """);
            played.answer(
                    "sys/plugins/catalog",
                    """
                    {"data":{"detailed":[{"type":"secret","name":"lab","version":"v1.0.0","builtin":false,"sha256":"ab"}]}}\
                    """);
            played.answer(
                    "sys/ha-status",
                    PlayedCluster.nodes(PlayedCluster.node("one", server.address(), true)));
            PlayedCluster.health(server, false);
            server.play("POST", "/v1/sys/capabilities-self", 403, PlayedCluster.DENIED);
            server.play("GET", "/v1/billing/", 500, errors("cannot use Value-1"));
            // The probe asks for the mount once it has read the error.
            CompletableFuture<String> entry = new CompletableFuture<>();
            server.play(
                    "GET",
                    "/v1/sys/mounts/billing",
                    () -> {
                        entry.complete("{\"data\":{\"command\":\"lab\",\"args\":[\"Value-1\"]}}");
                        return new MockResponse.Builder()
                                .code(403)
                                .body(PlayedCluster.DENIED)
                                .build();
                    });
            server.play(
                    "GET",
                    "/v1/sys/plugins/catalog/secret/lab",
                    () ->
                            new MockResponse.Builder()
                                    .body(entry.orTimeout(1, TimeUnit.MINUTES).join())
                                    .build());

            List<String> down =
                    played.read().external().rows().stream()
                            .filter(row -> row.plugin().equals("lab"))
                            .map(ExternalMounts.Row::down)
                            .toList();

            assertEquals(List.of("cannot use ***"), down);
        }
    }

    @Test
    void whatARegistrationSendsLeavesItsAnswerAndLaterOnes() throws IOException {
        try (PlayedCluster played = new PlayedCluster()) {
            String register = "/v1/sys/plugins/catalog/secret/lab";
            String reload = "/v1/sys/plugins/reload/backend";
            String item = "cannot reload plugin on \"a/\": ";
            played.server().play("POST", register, 500, errors("bad env proxy-login \"7\""));
            played.server().play("POST", reload, 500, errors(item + "bad proxy-login \"7\""));
            HttpCluster cluster = played.cluster(Namespace.ROOT);
            NodeAddress node = played.server().address();
            String body = "{\"env\":[\"HTTPS_PROXY=proxy-login \\\"7\\\"\"]}";

            assertEquals(
                    new Answer.Failed(500, "bad env ***", List.of()),
                    cluster.send(node, new PlannedRequest("POST", register, List.of(), body)));
            assertEquals(
                    new Answer.Failed(
                            500, item + "bad ***", List.of(new Answer.Item("a/", "bad ***"))),
                    cluster.send(node, new PlannedRequest("POST", reload, List.of(), "{}")));
        }
    }

    @Test
    void theAnswerToARegistrationLosesEvenAVariableThatLooksOrdinary() {
        TokenRedactor connection = new TokenRedactor(null);
        TokenRedactor answer = connection.sending("{\"env\":[\"LOGIN=swordfish\",\"TLS=true\"]}");

        assertEquals("true: bad ***", answer.out("true: bad swordfish"));
        assertEquals("no swordfish", connection.out("no swordfish"));
    }

    @Test
    void aValueThatBeginsWithAnotherOneIsRemovedWhole() {
        assertEquals("bad ***.", knowing("Value-1", "Value-1-and-2").out("bad Value-1-and-2."));
    }

    @Test
    void aValueIsFoundAsGoQuotesItAndInItsParts() {
        TokenRedactor redactor =
                knowing("a \"b\" & c1", "KEY=Line-one\nLine-two", "--db=postgres://app:Pass-1@db");

        assertEquals(
                "\"***\" ?k=*** line \"***\" denied with ***",
                redactor.out(
                        "\"a \\\"b\\\" & c1\" ?k=a+%22b%22+%26+c1 line \"Line-two\" denied with Pass-1"));
    }

    @Test
    void aKeyAmongAHeadersParametersIsFoundAlone() {
        TokenRedactor redactor =
                knowing("--header=Authorization: Hmac user=app, signature=7c31bbad2db83544");

        assertEquals("bad signature ***", redactor.out("bad signature 7c31bbad2db83544"));
    }

    @Test
    void base64IsNeitherAPathNorAName() {
        String slash = "/Xy3bPxRfiCYzEXAMPLE/K7MDENG";

        assertEquals("*** ***", knowing(slash, "c2VjcmV0MQ==").out(slash + " c2VjcmV0MQ=="));
    }

    @Test
    void anOrdinaryValueIsASecretIfItsNameSaysSo() {
        TokenRedactor redactor = knowing("--password", "hunter", "PIN=1234", "--region=europe");

        assertEquals(
                "*** and *** fail in europe, as 12345 hunters do",
                redactor.out("hunter and 1234 fail in europe, as 12345 hunters do"));
    }

    @Test
    void aPasswordAfterItsFlagMayHaveAnEqualsSign() {
        assertEquals("bad ***", knowing("--password", "Xk3f=9a").out("bad Xk3f=9a"));
    }

    @Test
    void theGuideStillFindsACauseWhoseWordsAreAValue() {
        TokenRedactor redactor =
                knowing("--mode=read-only", "Some-secret", "https://hooks.example.com/Some/secret");
        String timeout =
                redactor.out(
                        "Post \"https://hooks.example.com/Some/secret\": context deadline exceeded");

        assertEquals(
                "mode ***: read-only file system",
                redactor.out("mode read-only: read-only file system"));
        assertEquals(
                "error verifying connection: ***: timed out",
                redactor.out("error verifying connection: Some-secret: timed out"));
        assertEquals("Post \"https://***\": context deadline exceeded", timeout);
        assertTrue(PluginErrorGuide.mayBePluginsOwn(timeout));
    }

    @Test
    void ordinaryValuesGarbleNothing() {
        String words = "cannot use " + String.join(", ", ORDINARY) + " in /opt/plugins/lab";

        assertEquals(words, knowing(ORDINARY).out(words));
    }

    @Test
    void noRecordedErrorChanges() {
        TokenRedactor redactor = knowing(ORDINARY);
        List<String> errors =
                Recording.NAMES.stream()
                        .flatMap(name -> Recording.of(name).exchanges())
                        .filter(Exchange::answered)
                        .flatMap(exchange -> exchange.response().errors())
                        .distinct()
                        .toList();

        assertTrue(errors.size() > 200, () -> errors.size() + " errors");
        errors.forEach(words -> assertEquals(HiddenCharacters.inText(words), redactor.out(words)));
    }

    @Test
    void manyValuesInALongErrorTakeLinearTime() {
        String[] values =
                IntStream.range(0, 50_000).mapToObj(i -> "Value-" + i).toArray(String[]::new);

        assertTimeoutPreemptively(
                Duration.ofMinutes(2),
                () ->
                        assertEquals(
                                "*** ".repeat(values.length).strip(),
                                knowing(values).out(String.join(" ", values))));
    }
}
