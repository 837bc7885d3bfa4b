package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.PlayedCluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Replication;
import dev.reseat.vault.traits.Product;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The answers follow Vault Enterprise's documents.
class ReplicationReaderTest {
    @AutoClose private final PlayedCluster played = new PlayedCluster();

    private Part<Replication> read(Product product, String data) {
        played.list(played.server().address());
        played.answer("sys/replication/status", "{\"data\":" + data + "}");
        return PlayedCluster.last(played.cluster(Namespace.ROOT, product, "1.19.2+ent"))
                .replication();
    }

    @Test
    void aPrimaryNamesItsSecondaries() {
        String data =
                """
                {"dr": {"mode": "primary", "known_secondaries": ["dr-1"]},
                 "performance": {"mode": "primary", "known_secondaries": ["us-1", "new"], "secondaries": [{"node_id": "us-1"}]}}
                """;
        assertEquals(
                Optional.of(new Replication(List.of("us-1", "new"), List.of("dr-1"))),
                read(Product.VAULT_ENTERPRISE, data).known());
    }

    @Test
    void aSecondaryNamesItsPrimary() {
        String data =
                """
                {"dr": {"mode": "disabled"}, "performance": {"mode": "secondary", "primary_cluster_addr": "https://eu:8201"}}
                """;
        assertEquals(
                "the primary at https://eu:8201",
                read(Product.VAULT_ENTERPRISE, data)
                        .known()
                        .orElseThrow()
                        .performance()
                        .getFirst());
    }
}
