package dev.reseat.client.read;

import dev.reseat.client.http.PartReader;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Raft;
import java.time.Duration;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads the state of the raft storage. Both paths exist in the root namespace only (recorded as
/// "raft-configuration-in-namespace"), and any node answers.
record RaftReader(ReadClient client, NodeAddress at, InstantSource clock) {
    private static final String CONFIGURATION = "sys/storage/raft/configuration";
    private static final String AUTOPILOT = "sys/storage/raft/autopilot/state";

    /// Reads the members, and how well they keep up if the token may see that.
    Raft read() throws RequestFailedException {
        JsonNode config = data(CONFIGURATION).path("config");
        List<Raft.Server> servers = new ArrayList<>();
        for (JsonNode s : config.path("servers")) {
            servers.add(
                    new Raft.Server(
                            s.path("node_id").asString(""),
                            s.path("address").asString(""),
                            s.path("leader").asBoolean(false),
                            s.path("voter").asBoolean(false)));
        }
        PartReader<Map<String, Raft.Pulse>> pulses = this::pulses;
        return new Raft(servers, pulses.part(clock));
    }

    private Map<String, Raft.Pulse> pulses() throws RequestFailedException {
        return data(AUTOPILOT)
                .path("servers")
                .propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> pulse(e.getValue())));
    }

    private static Raft.Pulse pulse(JsonNode server) {
        return new Raft.Pulse(
                server.path("healthy").asBoolean(false),
                span(server.path("last_contact").asString("")),
                server.path("last_index").asLong(0));
    }

    private JsonNode data(String path) throws RequestFailedException {
        return client.ask(ReadRequest.get(at, path)).data();
    }

    /// Parses a duration in Go's notation, such as `1h2m3.5s` or `350ms`. Returns null if it is invalid.
    static @Nullable Duration span(String text) {
        // Go uses smaller units only for a duration below a second, and then only one of them.
        long parts =
                text.endsWith("ms")
                        ? 1_000
                        : text.endsWith("µs") ? 1_000_000 : text.endsWith("ns") ? 1_000_000_000 : 1;
        try {
            return Duration.parse("PT" + text.replaceFirst("[mµn]s$", "s")).dividedBy(parts);
        } catch (DateTimeParseException _) {
            return null;
        }
    }
}
