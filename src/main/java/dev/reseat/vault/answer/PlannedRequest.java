package dev.reseat.vault.answer;

import java.util.List;

/// A request exactly as it is sent, but without secrets. The preview, every *Copy as*, the journal and the POST itself use
/// this value.
///
/// @param path with `/v1/`
/// @param headers all headers that Reseat sets, in order, without the token
/// @param body JSON text, sent byte for byte as UTF-8
public record PlannedRequest(String method, String path, List<Header> headers, String body) {
    public record Header(String name, String value) {}

    public PlannedRequest {
        headers = List.copyOf(headers);
    }
}
