package dev.reseat.client.http;

import tools.jackson.databind.JsonNode;

/// The form of an answer's body. It alone decides who gave the answer, because a gateway or a plugin can send any status.
public enum AnswerForm {
    /// The server's list of errors, which may be empty.
    ERRORS,
    /// A node's health or seal status. Standbys send it with 429, and sealed nodes with 503.
    NODE_STATE,
    /// The server's envelope around a result. A plugin can give it an error status, with the SDK's `RespondWithStatusCode`.
    ENVELOPE,
    /// Any other body, also an empty one. With an error status, it comes from something other than the server.
    OTHER;

    public static AnswerForm of(JsonNode body) {
        if (body.path("errors").isArray()) {
            return ERRORS;
        }
        if (body.has("sealed")) {
            return NODE_STATE;
        }
        // Kong's own errors have a request ID too.
        return body.has("request_id") && body.has("lease_id") ? ENVELOPE : OTHER;
    }
}
