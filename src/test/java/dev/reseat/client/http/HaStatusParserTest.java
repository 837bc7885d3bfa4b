package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class HaStatusParserTest {
    private static final String ROW =
            """
            {"hostname": "%1$s", "api_address": "https://vault.example.com", "cluster_address": "https://%1$s:8201"}\
            """;

    private static List<Node> listed(String... names) {
        String rows = Stream.of(names).map(ROW::formatted).collect(Collectors.joining(","));
        return HaStatusParser.parse(JsonMapper.shared().readTree("[" + rows + "]"));
    }

    /// OpenBao 2.7.2 and Vault 2.0.1 list such nodes in another order now and then.
    @Test
    void nodesThatPublishTheSameAddressHaveOneOrder() {
        assertEquals(listed("node-1", "node-2", "node-3"), listed("node-1", "node-3", "node-2"));
    }
}
