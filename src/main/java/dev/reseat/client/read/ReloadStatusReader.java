package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Reads the status of a cluster-wide reload. Only Vault Enterprise has it, for about half an hour. Others answer 404
/// (recorded as "reload-status").
public record ReloadStatusReader(ReadClient client, NodeAddress at, Namespace namespace) {

    /// Reads the reports so far. An empty result means that no node has reported yet, or that the id is of a local reload.
    public ReloadStatus read(String reloadId) throws RequestFailedException {
        ReadRequest q =
                ReadRequest.get(at, Capabilities.REPORTS)
                        .query("reload_id", reloadId)
                        .in(namespace);
        List<ReloadStatus.Report> reports = new ArrayList<>();
        // An error has several lines, like that of a failed request.
        JsonNode results = client.ask(q).exactData().path("results");
        results.properties()
                .forEach(e ->
                        reports.add(
                                new ReloadStatus.Report(
                                        fit(new ServerJson(client.redactor()).line(e.getKey())),
                                        fit(e.getValue().path("error").asString("")))));
        return new ReloadStatus(reports);
    }

    /// Shortens the text too, because it is stored with the run.
    private String fit(String words) {
        return client.redactor().fit(words);
    }
}
