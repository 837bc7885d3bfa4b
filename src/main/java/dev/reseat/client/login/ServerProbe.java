package dev.reseat.client.login;

import dev.reseat.client.http.ConnectionAttempt;
import dev.reseat.client.http.FailureParser;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TlsErrors;
import dev.reseat.client.http.TlsFacts;
import dev.reseat.client.nodes.ServerFacts;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.SignIn.Greeting;
import dev.reseat.vault.traits.TraitsTable;
import dev.reseat.wave.Wave;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Inspects a server without a token.
public record ServerProbe(ReadClient client, ConnectionAttempt attempt) {
    /// Reads seal status, health and leader. Every server answers the request for its seal status in every state.
    public Greeting greet(NodeAddress at) {
        try (Wave wave = new Wave()) {
            try {
                return greet(at, wave);
            } finally {
                wave.cancel();
            }
        } catch (RequestFailedException u) {
            // With TLS 1.3 a client is refused after the handshake, and the reason is often lost.
            return notMet(
                    u.why() instanceof VaultFailure.Unreachable f
                                    && client.handshakes().askedForCertificate(at)
                            ? TlsErrors.wantsCertificate(f.tried(), f.words(), client.handshakes())
                            : u.why());
        }
    }

    private Greeting greet(NodeAddress at, Wave wave) throws RequestFailedException {
        var status = wave.start(() -> sealStatus(at));
        if (!wave.start(attempt::awaitOpen).get()) {
            // A proxy or a handshake that refuses is tried only once.
            var _ = status.get();
        }
        var health = wave.start(() -> client.health(at));
        var leader = wave.start(() -> client.leader(at));
        ReadResponse reply = status.get();
        JsonNode seal = reply.json();
        Greeting met = met(at, seal, health.get(), reply);
        if (ServerFacts.seal(seal) == SealStatus.UNSEALED) {
            // The leader's address can show that a local address is a tunnel.
            var _ = leader.get();
        }
        return met;
    }

    private ReadResponse sealStatus(NodeAddress at) throws RequestFailedException {
        try {
            ReadResponse reply = client.askWithoutToken(ReadRequest.get(at, "sys/seal-status"));
            if (TlsErrors.wantsHttps(reply.body().utf8())) {
                throw new RequestFailedException(TlsErrors.plain(reply.question().tried()));
            }
            if (!reply.ok()) {
                VaultFailure why = FailureParser.of(reply);
                // This request has no token. A server asks for one below a path of its API, such as
                // /v1/sys/health.
                boolean wrongPath =
                        why instanceof VaultFailure.TokenRefused && !at.shorter().isEmpty();
                throw new RequestFailedException(wrongPath ? reply.notVault() : why);
            }
            if (!reply.isNodeState()) {
                throw new RequestFailedException(reply.notVault());
            }
            return reply;
        } finally {
            attempt.end();
        }
    }

    private Greeting notMet(VaultFailure why) {
        return new Greeting.NotMet(why, attempt.steps(why));
    }

    private Greeting met(NodeAddress at, JsonNode seal, JsonNode health, ReadResponse reply) {
        return new Greeting.Met(
                TraitsTable.of(ServerFacts.product(seal, health), ServerFacts.version(seal)),
                ServerFacts.seal(seal),
                ServerFacts.role(health),
                seal.path("cluster_name").asString(""),
                TlsFacts.version(reply.handshake()),
                certificates(at, reply),
                attempt.latency(),
                at,
                seal.path("cluster_id").asString(health.path("cluster_id").asString("")),
                // Agents and proxies of both products add this to every answer, also without a
                // cache.
                "MISS".equals(reply.headers().get("X-Cache")),
                ServerFacts.withoutRaft(seal));
    }

    /// Returns the verified chain. A pinned certificate has none.
    private List<ServerCertificate> certificates(NodeAddress at, ReadResponse reply) {
        List<ServerCertificate> verified = TlsFacts.certificates(reply.handshake());
        return verified.isEmpty()
                ? client.handshakes().shownBy(at).map(TlsFacts::certificate).stream().toList()
                : verified;
    }
}
