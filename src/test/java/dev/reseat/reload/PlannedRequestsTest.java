package dev.reseat.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedRequestsTest {
    private static final Namespace TEAM = new Namespace("team1/sub");

    @Test
    void mountsRequestHoldsTheMountsAndNothingElse() {
        PlannedRequest wire =
                PlannedRequests.ofMounts(
                        List.of(new MountPath("kv/"), new MountPath("auth/corp/")),
                        ReloadScope.LOCAL,
                        Namespace.ROOT);

        assertEquals("POST", wire.method());
        assertEquals("/v1/sys/plugins/reload/backend", wire.path());
        assertEquals("{\"mounts\":[\"kv/\",\"auth/corp/\"]}", wire.body());
        assertEquals(
                List.of(
                        new PlannedRequest.Header("X-Vault-Request", "true"),
                        new PlannedRequest.Header("X-Vault-Inconsistent", "fail"),
                        new PlannedRequest.Header("Content-Type", "application/json")),
                wire.headers());
    }

    @Test
    void globalScopeAndNamespaceAreAddedWhereTheyAreUsed() {
        PlannedRequest wire = PlannedRequests.ofPlugin("corp", ReloadScope.GLOBAL, TEAM);

        assertEquals("{\"plugin\":\"corp\",\"scope\":\"global\"}", wire.body());
        assertEquals(
                List.of(
                        new PlannedRequest.Header("X-Vault-Request", "true"),
                        new PlannedRequest.Header("X-Vault-Inconsistent", "fail"),
                        new PlannedRequest.Header("X-Vault-Namespace", "team1/sub"),
                        new PlannedRequest.Header("Content-Type", "application/json")),
                wire.headers());
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "corp,`\"corp\"`",
                "`a\"b`,`\"a\\\"b\"`",
                "`a\\b`,`\"a\\\\b\"`",
                "caf\u00e9 \u65e5\u672c \ud83d\udd11,`\"caf\u00e9 \u65e5\u672c \ud83d\udd11\"`",
                "it's,`\"it's\"`",
            })
    void namesAreQuotedAsJson(String name, String json) {
        assertEquals(
                "{\"plugin\":" + json + "}",
                PlannedRequests.ofPlugin(name, ReloadScope.LOCAL, Namespace.ROOT).body());
    }

    @Test
    void controlCharactersAreEscaped() {
        assertEquals(
                "{\"plugin\":\"a\\u0000b\\u000ac\\u0009d\\u001fe\\u007f\"}",
                PlannedRequests.ofPlugin(
                                "a\0b\nc\td\u001fe\u007f", ReloadScope.LOCAL, Namespace.ROOT)
                        .body());
    }
}
