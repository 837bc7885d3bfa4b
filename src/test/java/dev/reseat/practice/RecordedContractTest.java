package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.exchanges.Exchange;
import dev.reseat.exchanges.Recording;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Replays a recorded transcript on the practice cluster, with its requests and the changes of binaries between them. Each
/// answer must have the recorded status, error texts, warnings and shape.
///
/// These groups are not replayed:
///
/// - `audit`: there is no audit device.
/// - `disconnect` and `reloading`: they take minutes. [ReloadOnNodesTest] covers them in seconds.
/// - `forwarding`, `uninitialised`, `quota`, `single`, `small_dev`, `small_cluster`, `small_uninit`: they need another
///   setup.
/// - `failover`: the active node stays active.
class RecordedContractTest {
    private static final Set<String> GROUPS =
            Set.of(
                    "cluster",
                    "mounts",
                    "tokens",
                    "catalog",
                    "namespaces",
                    "reload_ok",
                    "reload_rights",
                    "healthy_probe",
                    "standby",
                    "upgrade",
                    "pins",
                    "takeover",
                    "broken",
                    "sealed");

    /// Requests without a name that prepare the next one.
    private static final Set<String> PREPARING =
            Set.of(
                    "/v1/sys/plugins/catalog",
                    "/v1/sys/plugins/pins",
                    "/v1/sys/mounts",
                    "/v1/sys/auth",
                    "/v1/sys/plugins/reload");

    /// Situations that the practice cluster doesn't support, by the beginnings of their names, after the reason.
    private static final List<String> NOT_PLAYED =
            """
            the host's facts are not made up: host-info-in-namespace
            answers are never compressed: mounts-gzip
            no database is behind a connection: db-reset
            there is no sign-in, only tokens made at the start: login-
            there is no sign-in: mfa-
            answers are never wrapped: wrapp unwrap reload-wrapped
            binaries are never run to find out their type: register-bad-type register-kms
            binaries are never run to find out their version: register-version-mismatch catalog-one-self-reported
            its token comes from a sign-in: revoke-self
            the kv engine holds nothing: standby-kv- upgrade-6-data global-standby-lacks-binary-4-request
            writes carry no index: index-
            the long text on the file is not composed: broken-exits- broken-script-mount broken-format-mount broken-garbage-
            """
                    .lines()
                    .flatMap(line -> Stream.of(line.replaceFirst(".*: ", "").split(" ")))
                    .toList();

    /// Beginnings of situations that Reseat never causes. Nobody else sends requests to the practice cluster.
    private static final List<String> NEVER_ASKED =
            List.of(
                    """
                    catalog-get-type catalog-list- catalog-old-path catalog-one-bad-version
                    catalog-one-in-namespace catalog-register-in-namespace db-config-read db-reload deregister-builtin
                    health-bad-code health-head health-with- help-verb host-info- internal-ui-mount-one
                    internal-ui-mounts-root internal-ui-namespaces mount-enable-options-version
                    mount-enable-under-auth mount-enable-without-version mount-enabled-without-version
                    mounts-namespace-in-url namespace-lock namespaces-read namespaces-scan
                    raft-configuration-in-namespace register-args-twice register-bad- register-builtin-version
                    register-no- register-parent-path register-short-sha reload-bearer reload-both
                    reload-by-plugin-empty-name reload-delete reload-double-slash-url reload-empty-mounts
                    reload-form-body reload-get reload-help reload-in-namespace-locked reload-in-namespace-root-word
                    reload-in-namespace-with-slashes reload-json- reload-list reload-malformed-json
                    reload-many-mounts-1001 reload-mounts-number reload-mounts-object reload-namespace-in-url
                    reload-neither reload-no-body reload-patch reload-plugin-list reload-put reload-root-path- reload-scope-
                    reload-status reload-trailing-slash-url reload-unknown-field renew-self replication-status-
                    runtimes standby-token-missing tune-version-bad tune-version-empty
                    version-history-
                    """
                            .split("\\s+"));

    @ParameterizedTest
    @CsvSource({
        "openbao-2.7.2, openbao-2.7.2, 359",
        "vault-1.15.4, vault-1.15, 343",
        "vault-2.0.1, vault-2.0, 343"
    })
    void whatWasRecordedIsPlayedAgain(String recorded, String server, int atLeast) {
        var recording = Recording.of(recorded);
        var wrong = new ArrayList<String>();
        int played = 0;
        try (var cluster = Laboratory.start(SimulatedServer.of(server), recording);
                var player = new TranscriptPlayer(cluster)) {
            for (var line : recording.lines()) {
                if (!GROUPS.contains(line.json().path("group").asString(""))) {
                    continue;
                }
                switch (line) {
                    case Recording.Action action -> player.happen(action);
                    case Recording.Servers _ -> {}
                    case Exchange exchange -> {
                        if (isPlayed(exchange)) {
                            played++;
                            check(exchange, player.ask(exchange), wrong);
                        }
                    }
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
        assertTrue(played >= atLeast, "only " + played + " were played");
    }

    @Test
    void everyExceptionIsStillOne() {
        var names = Recording.of("openbao-2.7.2").situations();
        Stream.concat(NEVER_ASKED.stream(), NOT_PLAYED.stream())
                .forEach(
                        head -> assertTrue(names.stream().anyMatch(n -> n.startsWith(head)), head));
    }

    private static boolean isPlayed(Exchange exchange) {
        var token = exchange.request().headers().getOrDefault("X-Vault-Token", "");
        if (!token.isEmpty() && !token.equals("s.PLACEHOLDER-ROOT")) {
            return false;
        }
        var name = exchange.situation();
        if (name.isEmpty()) {
            return !exchange.json().has("poll")
                    && PREPARING.stream().anyMatch(exchange.request().path()::startsWith);
        }
        return Stream.concat(NEVER_ASKED.stream(), NOT_PLAYED.stream()).noneMatch(name::startsWith);
    }

    private static void check(Exchange exchange, Asker.Reply reply, List<String> wrong) {
        var expected = exchange.response();
        var title = exchange.seq() + " " + exchange.situation() + " " + exchange.request().path();
        if (expected.status() != reply.status()) {
            wrong.add(
                    title
                            + ": status "
                            + expected.status()
                            + " was "
                            + reply.status()
                            + " "
                            + reply.body());
            return;
        }
        for (var field : new String[] {"errors", "warnings"}) {
            if (!expected.body().path(field).equals(reply.body().path(field))) {
                wrong.add(
                        title
                                + ": "
                                + expected.body().path(field)
                                + " was "
                                + reply.body().path(field));
            }
        }
        if (!expected.headers()
                .getOrDefault("X-Vault-Hostname", "")
                .equals(reply.headers().get("x-vault-hostname"))) {
            wrong.add(title + ": executed by " + reply.headers().get("x-vault-hostname"));
        }
        // What plugins tell about themselves changes with the recorder's plugins.
        if (!exchange.shortened() && !exchange.request().path().endsWith("/info")) {
            Shape.compare(title, expected.body(), reply.body(), wrong);
        }
        compareRunning(title, expected.body(), reply.body(), wrong);
    }

    /// Compares what a mount runs by value, not only by shape.
    private static void compareRunning(
            String title, JsonNode expected, JsonNode got, List<String> wrong) {
        for (var field :
                new String[] {"plugin_version", "running_plugin_version", "running_sha256"}) {
            var value = expected.path("data").path(field);
            if (value.isString() && !value.equals(got.path("data").path(field))) {
                wrong.add(
                        title
                                + ": "
                                + field
                                + " "
                                + value
                                + " was "
                                + got.path("data").path(field));
            }
        }
    }
}
