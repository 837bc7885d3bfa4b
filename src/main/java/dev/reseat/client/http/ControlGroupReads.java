package dev.reseat.client.http;

import dev.reseat.vault.answer.VaultFailure;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import okio.ByteString;
import tools.jackson.databind.JsonNode;

/// Remembers the reads that a control group has held for one token. Each would leave another request for the approvers, so none is
/// sent again, to any node. Thread-safe.
final class ControlGroupReads {
    /// A held answer has no data, so it is shorter than this many bytes.
    static final int LONGEST = 8 * 1024;

    private final Set<List<String>> held = ConcurrentHashMap.newKeySet();

    void requireNotHeldBefore(ReadRequest question) throws RequestFailedException {
        if (held.contains(key(question))) {
            throw failure(question);
        }
    }

    /// Fails if the body of a successful answer holds the read for approval.
    void check(ReadRequest question, ByteString body) throws RequestFailedException {
        if (body.size() < LONGEST) {
            JsonNode json = ReadResponse.exact(body);
            if (json.path("wrap_info").isObject() && !json.path("data").isObject()) {
                held.add(key(question));
                throw failure(question);
            }
        }
    }

    private static RequestFailedException failure(ReadRequest question) {
        return new RequestFailedException(
                new VaultFailure.Held(question.tried(), question.right()));
    }

    private static List<String> key(ReadRequest question) {
        return List.of(
                Objects.requireNonNullElse(question.headers().get(ReadRequest.NAMESPACE), ""),
                question.path(),
                Objects.requireNonNullElse(question.url().query(), ""));
    }
}
