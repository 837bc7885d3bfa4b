package dev.reseat.client.read;

import dev.reseat.client.http.AnswerForm;
import dev.reseat.client.http.FailureParser;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Sends the read that a user named for a mount. Keeps the form of the answer, but none of its values.
public record TestReadSender(ReadClient client, Namespace namespace) {
    /// Limits what a journal stores of an answer.
    private static final int MOST_FIELDS = 50;

    /// Sends it once to one node, which doesn't forward it.
    public TestResult read(NodeAddress node, TestRead read) {
        try {
            ReadRequest request =
                    ReadRequest.get(node, read.path())
                            .needs(new RequiredRight(read.lists() ? "list" : "read", read.path()))
                            .in(namespace)
                            .unforwarded();
            return result(
                    node, client.askOnce(read.lists() ? request.query("list", "true") : request));
        } catch (RequestFailedException e) {
            return TestResult.Unclear.of(e.why());
        }
    }

    private TestResult result(NodeAddress node, ReadResponse reply) {
        if (reply.ok()) {
            return works(reply);
        }
        if (reply.status() >= 400 && reply.form() == AnswerForm.ENVELOPE) {
            return new TestResult.Fails(
                    reply.status(), "the plugin answered with status " + reply.status());
        }
        VaultFailure why = FailureParser.of(reply);
        if (NodeMountReader.forwards(reply)) {
            return new TestResult.Unclear(why.brief(), false, true);
        }
        boolean refused = why instanceof VaultFailure.Rejected || !why.leavesOpen();
        if (!refused || NodeMountReader.isTransient(reply.errors())) {
            return TestResult.Unclear.of(why);
        }
        String words = why.words().isEmpty() ? why.brief() : why.words();
        return new NodeMountReader(client, namespace)
                .nodeFailure(node, reply.status(), words)
                .<TestResult>map(TestResult.Unclear::new)
                .orElse(
                        new TestResult.Fails(
                                reply.status(), words, why instanceof VaultFailure.Denied));
    }

    private static TestResult works(ReadResponse reply) {
        JsonNode json = reply.json();
        if (!json.path("lease_id").asString("").isEmpty() || json.path("auth").isObject()) {
            return new TestResult.Unclear("each read of this path creates new credentials");
        }
        JsonNode data = json.path("data");
        if (data.path("keys").isArray()) {
            return new TestResult.Works(List.of(), data.path("keys").size());
        }
        return new TestResult.Works(
                data.propertyNames().stream()
                        .sorted()
                        .limit(MOST_FIELDS)
                        .map(reply.redactor()::fit)
                        .toList(),
                0);
    }
}
