package dev.reseat.client.read;

import dev.reseat.client.http.FailureParser;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.RunningReload;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Finds reloads among the requests that a node is working on. Only the root namespace has this path, and its answer has no
/// `data` (seen on Vault 2.0.1 and OpenBao 2.7.2).
public final class RunningReloadReader {
    private RunningReloadReader() {}

    public static List<RunningReload> read(ReadClient client, NodeAddress node)
            throws RequestFailedException {
        ReadResponse reply = client.ask(ReadRequest.get(node, "sys/in-flight-req").unforwarded());
        if (!reply.ok()) {
            throw new RequestFailedException(FailureParser.of(reply));
        }
        return reply.json()
                .valueStream()
                .filter(r ->
                        r.path("request_path").asString("").contains("/sys/plugins/reload/")
                                && !r.path("request_method").asString("").equals("GET"))
                .map(RunningReloadReader::reload)
                .toList();
    }

    private static RunningReload reload(JsonNode request) {
        String from = request.path("client_remote_address").asString("");
        return new RunningReload(from.replaceFirst(":\\d+$", ""));
    }
}
