package dev.reseat.client.login;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerClock;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.TokenFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads the properties and capabilities of the token.
///
/// @param use goes on with another token
public record TokenReader(
        ReadClient client,
        NodeAddress at,
        Namespace namespace,
        TokenRenewal renewal,
        Consumer<Token> use) {
    private static final JsonMapper JSON = new JsonMapper();

    /// OpenBao accepts at most 1000 strings in a request.
    private static final int MOUNTS = 500;

    /// Reads the token's properties, and renews it first if that is due. The answer contains the token itself, so nothing else of it is stored or logged.
    public TokenFacts facts() throws RequestFailedException {
        ReadRequest q = ReadRequest.get(at, "auth/token/lookup-self").in(namespace);
        // Before the request, so that a slow answer doesn't make the end look later.
        Instant asked = renewal.now();
        JsonNode data = successor(q, client.ask(q)).data();
        if (renewal.due(data)) {
            ReadResponse renewed =
                    client.ask(ReadRequest.get(at, "auth/token/renew-self").body("{}"));
            data = renewed.ok() ? client.ask(q).data() : data;
        }
        if (data.path("num_uses").asInt(0) < 0) {
            // This was the last request that the token allowed.
            throw new RequestFailedException(new VaultFailure.TokenRefused(q.tried()));
        }
        Set<String> policies = new LinkedHashSet<>(ReadResponse.texts(data.path("policies")));
        policies.addAll(ReadResponse.texts(data.path("identity_policies")));
        return new TokenFacts(
                data.path("display_name").asString(""),
                List.copyOf(policies),
                left(data).map(asked::plus).orElse(null),
                data.path("num_uses").asInt(0),
                new Namespace(data.path("namespace_path").asString("")),
                data.path("path").asString(""),
                data.path("type").asString("").equals("batch"));
    }

    /// Returns the time that the server gives the token. Empty if it never expires.
    private Optional<Duration> left(JsonNode token) {
        JsonNode ttl = token.path("ttl");
        Instant end = ReadResponse.instant(token.path("expire_time").asString(""));
        // Both a token in its last second and one that never expires have 0.
        if (ttl.isInt() && (ttl.asInt() > 0 || end != null)) {
            return Optional.of(Duration.ofSeconds(ttl.asInt()));
        }
        if (end == null) {
            return Optional.empty();
        }
        // If the server tells no time at all, this computer's is the best guess.
        Instant now = ServerClock.now(client, at).orElseGet(renewal::now);
        return Optional.of(Duration.between(now, end));
    }

    /// Goes on with the environment's next token, if that belongs to the same user.
    private ReadResponse successor(ReadRequest q, ReadResponse now) throws RequestFailedException {
        String used = client.token().map(Token::reveal).orElse("");
        Optional<Token> next = renewal.next(now).filter(t -> !t.reveal().equals(used));
        if (next.isEmpty()) {
            return now;
        }
        ReadResponse reply = client.ask(q, next.get());
        if (!renewal.accepts(next.get(), reply)) {
            return now;
        }
        use.accept(next.get());
        return reply;
    }

    /// Reads the token's capabilities on the paths that Reseat uses.
    ///
    /// @param mounts mounts of which Reseat could set the version, or register a new one
    /// @param rows more entries of the catalog that Reseat would read
    public Capabilities rights(List<Mount> mounts, List<Plugin> rows)
            throws RequestFailedException {
        List<String> paths = new ArrayList<>(Capabilities.paths());
        mounts.stream().limit(MOUNTS).map(m -> Capabilities.tune(m.path())).forEach(paths::add);
        mounts.stream()
                .limit(MOUNTS)
                .flatMap(m ->
                        Stream.of(
                                Capabilities.entry(m.path().type(), m.plugin()),
                                Capabilities.pin(m.path().type(), m.plugin())))
                .distinct()
                .forEach(paths::add);
        rows.stream()
                .map(p -> Capabilities.entry(p.type(), p.name()))
                .distinct()
                .limit(MOUNTS)
                .filter(path -> !paths.contains(path))
                .forEachOrdered(paths::add);
        if (namespace.root()) {
            return new Capabilities(capabilities(paths, namespace));
        }
        List<String> inRoot = paths.stream().filter(Capabilities::onlyInRoot).toList();
        paths.removeAll(inRoot);
        Map<String, Set<String>> all = capabilities(paths, namespace);
        try {
            all.putAll(capabilities(inRoot, Namespace.ROOT));
        } catch (RequestFailedException e) {
            if (e.why() instanceof VaultFailure.Denied
                    || e.why() instanceof VaultFailure.TokenRefused) {
                // The token belongs to a child namespace, so the root refuses whatever it sends.
                inRoot.forEach(path -> all.put(path, Set.of()));
            }
        }
        return new Capabilities(all);
    }

    private Map<String, Set<String>> capabilities(List<String> paths, Namespace namespace)
            throws RequestFailedException {
        ObjectNode body = JSON.createObjectNode();
        ArrayNode asked = body.putArray("paths");
        paths.forEach(p -> asked.add(HiddenCharacters.original(p)));
        ReadRequest q =
                ReadRequest.get(at, "sys/capabilities-self")
                        .body(body.toString())
                        .needs(new RequiredRight("update", "sys/capabilities-self"))
                        .in(namespace);
        JsonNode data = client.ask(q).data();
        Map<String, Set<String>> byPath = new HashMap<>();
        for (String path : paths) {
            byPath.put(path, new HashSet<>(ReadResponse.texts(data.path(path))));
        }
        return byPath;
    }
}
