package dev.reseat.client.nodes;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the addresses that refuse a token which the entered address accepts, as they do if it is bound to a load balancer. Only
/// reads. Thread-safe.
final class TokenAcceptance {
    private static final int FORBIDDEN = 403;

    /// A token without the policy `default` may not read the first.
    private static final List<String> PATHS = List.of("auth/token/lookup-self", "sys/ha-status");

    private final ReadClient client;
    private final TrustedAddresses addresses;
    private final Namespace namespace;
    private final Set<Attempt> passed = ConcurrentHashMap.newKeySet();

    /// The path that each address has refused. It is asked again, because a standby may only have lagged behind a new token.
    private final Map<NodeAddress, String> refused = new ConcurrentHashMap<>();

    /// @param active a standby may redirect without looking at the token
    private record Attempt(NodeAddress at, boolean active, Optional<Token> token) {}

    TokenAcceptance(ReadClient client, TrustedAddresses addresses, Namespace namespace) {
        this.client = client;
        this.addresses = addresses;
        this.namespace = namespace;
    }

    /// Returns why an address is no route for this token. Empty if it is one, or gives no clear answer.
    Optional<VaultFailure> refusal(NodeAddress at, boolean active) {
        Attempt attempt = new Attempt(at, active, client.token());
        if (at.equals(addresses.entry()) || passed.contains(attempt)) {
            return Optional.empty();
        }
        try {
            check(attempt);
        } catch (RequestFailedException e) {
            if (e.why() instanceof VaultFailure.TimedOut) {
                // Each reading of the nodes would wait as long.
                passed.add(attempt);
            }
        }
        return Optional.ofNullable(refused.get(at))
                .map(path ->
                        new VaultFailure.RouteFailed(
                                new FailedRequest("GET", at, "/v1/" + path),
                                "%s refuses the token that %s accepts"
                                        .formatted(at, addresses.entry()),
                                "To check each node, use a token whose bound_cidrs allow this computer.",
                                ""));
    }

    boolean anyRefuses() {
        return !refused.isEmpty();
    }

    private void check(Attempt attempt) throws RequestFailedException {
        NodeAddress at = attempt.at();
        String known = refused.get(at);
        for (String path : known == null ? PATHS : List.of(known)) {
            ReadRequest question = ReadRequest.get(at, path).in(namespace);
            int status = client.ask(question.unforwarded()).status();
            if (status == 429 || status >= 500) {
                return;
            }
            if (status != FORBIDDEN) {
                break;
            }
            if (known != null || onlyEntryAccepts(question, path)) {
                refused.put(at, path);
                return;
            }
        }
        refused.remove(at);
        passed.add(attempt);
    }

    /// Asks the address once more, because a new token may have reached it meanwhile.
    private boolean onlyEntryAccepts(ReadRequest refusedQuestion, String path)
            throws RequestFailedException {
        return client.ask(ReadRequest.get(addresses.entry(), path).in(namespace)).ok()
                && client.ask(refusedQuestion.unforwarded()).status() == FORBIDDEN;
    }
}
