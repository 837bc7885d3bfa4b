package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Replication;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Reads which clusters Vault Enterprise replicates with. The format is from its documents.
record ReplicationReader(ReadClient client, NodeAddress at) {
    Replication read() throws RequestFailedException {
        JsonNode data = client.ask(ReadRequest.get(at, "sys/replication/status")).data();
        return new Replication(others(data.path("performance")), others(data.path("dr")));
    }

    private static List<String> others(JsonNode kind) {
        return switch (kind.path("mode").asString("")) {
            case "primary" -> secondaries(kind);
            case "secondary" -> {
                String address = kind.path("primary_cluster_addr").asString("");
                yield List.of(
                        "the primary" + (address.isEmpty() ? "" : " at " + address),
                        "its other secondaries");
            }
            default -> List.of();
        };
    }

    private static List<String> secondaries(JsonNode primary) {
        // A secondary that was never connected is only in the list of names.
        List<String> known = ReadResponse.texts(primary.path("known_secondaries"));
        Stream<String> connected =
                primary.path("secondaries").valueStream().map(s -> s.path("node_id").asString(""));
        return Stream.concat(known.stream(), connected)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }
}
