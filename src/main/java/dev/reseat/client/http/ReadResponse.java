package dev.reseat.client.http;

import dev.reseat.vault.answer.VaultFailure;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import okhttp3.Handshake;
import okhttp3.Headers;
import okio.ByteString;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// A complete answer to a read request.
///
/// @param body decompressed
/// @param handshake of its TLS connection; null over plain http
public record ReadResponse(
        ReadRequest question,
        int status,
        Headers headers,
        ByteString body,
        @Nullable Handshake handshake,
        TokenRedactor redactor) {
    public boolean ok() {
        return status >= 200 && status < 300;
    }

    /// Returns true for a refusal by a rate limit, and for a gateway's 503, which may be one.
    public boolean mayBeLimit() {
        return FailureParser.isRateLimit(this) || (status() == 503 && form() == AnswerForm.OTHER);
    }

    /// The body as JSON, fit to be shown; a missing node if it isn't JSON.
    public JsonNode json() {
        return parse(body, new ServerJson(redactor)::read);
    }

    /// The body as JSON, with tokens and everything else as it came.
    public JsonNode exact() {
        return exact(body);
    }

    public AnswerForm form() {
        return AnswerForm.of(exact());
    }

    /// Returns true for a node's whole health or seal status. A first contact needs more than one field to trust a server.
    public boolean isNodeState() {
        return form() == AnswerForm.NODE_STATE && exact().has("initialized");
    }

    public ErrorBody errors() {
        return ErrorBody.of(body, redactor);
    }

    public static JsonNode exact(ByteString body) {
        return parse(body, ServerJson::readExactly);
    }

    private static JsonNode parse(ByteString body, Function<byte[], JsonNode> reading) {
        if (body.size() == 0) {
            return MissingNode.getInstance();
        }
        try {
            return reading.apply(body.toByteArray());
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    /// The texts of a JSON list; empty if there is none.
    public static List<String> texts(JsonNode list) {
        return list.valueStream().map(text -> text.asString("")).toList();
    }

    /// Parses a server's timestamp. Returns null if it is empty or invalid.
    public static @Nullable Instant instant(String text) {
        try {
            return text.isEmpty() ? null : Instant.parse(text);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /// The object `data` of a successful answer, fit to be shown.
    public JsonNode data() throws RequestFailedException {
        return data(this::json);
    }

    public JsonNode exactData() throws RequestFailedException {
        return data(this::exact);
    }

    private JsonNode data(Supplier<JsonNode> json) throws RequestFailedException {
        if (!ok()) {
            throw new RequestFailedException(FailureParser.of(this));
        }
        JsonNode data = json.get().path("data");
        if (!data.isObject()) {
            throw new RequestFailedException(notVault());
        }
        return data;
    }

    public VaultFailure notVault() {
        return new VaultFailure.NotVault(question.tried(), status, excerpt());
    }

    /// The beginning of the body, so that the user can recognize who answered.
    String excerpt() {
        return TokenRedactor.cut(redactor.out(body.utf8()).strip(), 200);
    }
}
