package dev.reseat.client.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.vault.answer.SealStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// Seal states, as `sys/health` tells them.
class ServerFactsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "UNSEALED | {\"initialized\":true,\"sealed\":false,\"removed_from_cluster\":false}",
                "SEALED | {\"initialized\":true,\"sealed\":true}",
                "REMOVED | {\"initialized\":true,\"sealed\":true,\"removed_from_cluster\":true}",
                "NOT_INITIALISED | {\"initialized\":false,\"sealed\":true}",
                "UNKNOWN | {}"
            })
    void tellsWhyANodeServesNothing(SealStatus seal, String health) {
        assertEquals(seal, ServerFacts.seal(new JsonMapper().readTree(health)));
    }
}
