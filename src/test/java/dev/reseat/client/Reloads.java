package dev.reseat.client;

import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.send.ReloadSender;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.List;

/// Reload requests and senders for tests.
public final class Reloads {
    public static final String DONE =
            """
            {"request_id":"r-1","lease_id":"","data":{"reload_id":"r-1"},"warnings":null}\
            """;

    private Reloads() {}

    public static PlannedRequest wire(String body) {
        return new PlannedRequest(
                "POST",
                "/v1/sys/plugins/reload/backend",
                List.of(
                        new PlannedRequest.Header("X-Vault-Request", "true"),
                        new PlannedRequest.Header("Content-Type", "application/json")),
                body);
    }

    public static PlannedRequest mounts() {
        return wire("{\"mounts\":[\"kv/\"]}");
    }

    public static ReloadSender line(NodeAddress address) {
        return line(address, PlainClients.make());
    }

    public static ReloadSender line(NodeAddress address, HttpClients clients) {
        return new ReloadSender(
                clients,
                new TrustedAddresses(address),
                new Token("s.test"),
                ReloadSender.Limits.USUAL);
    }

    public static ReloadSender line(NodeAddress address, ReloadSender.Limits limits) {
        return new ReloadSender(
                PlainClients.make(), new TrustedAddresses(address), new Token("s.test"), limits);
    }
}
