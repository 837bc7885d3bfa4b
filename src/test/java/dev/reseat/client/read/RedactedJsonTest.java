package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.http.TokenRedactor;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class RedactedJsonTest {
    private static final JsonMapper JSON = new JsonMapper();

    @Test
    void argumentsAreWithheldAndAnImageWithTheSameWordStays() {
        JsonNode entry =
                JSON.readTree(
                        """
                        {"args": ["--site=acme-prod"], "oci_image": "r.example/acme-prod/lab", "url": "https://a:b@h"}
                        """);
        TokenRedactor redactor = new TokenRedactor(null);
        redactor.launchValues().addEntry(entry);

        assertEquals(
                JSON.readTree(
                        """
                        {"args": "(not shown)", "oci_image": "r.example/acme-prod/lab", "url": "https://***@h"}
                        """),
                JSON.readTree(RedactedJson.of(entry, redactor).json()));
    }
}
