package dev.reseat.vault.answer;

import dev.reseat.vault.address.NodeAddress;

/// The request that failed.
///
/// @param path with `/v1/` and without secrets
public record FailedRequest(String method, NodeAddress address, String path) {
    /// Stands for a failure without a request.
    public static FailedRequest none(NodeAddress address) {
        return new FailedRequest("", address, "");
    }

    /// Empty if nothing was sent.
    @Override
    public String toString() {
        return method.isEmpty() ? "" : method + " " + address + path;
    }
}
