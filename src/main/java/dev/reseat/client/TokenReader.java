package dev.reseat.client;

import dev.reseat.vault.HiddenCharacters;
import dev.reseat.vault.Mount;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.Plugin;
import dev.reseat.vault.Rights;
import dev.reseat.vault.Token;
import dev.reseat.vault.TokenFacts;
import dev.reseat.vault.VaultFailure;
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
record TokenReader(
        ReadClient client,
        NodeAddress at,
        Namespace namespace,
        TokenRenewal renewal,
        Consumer<Token> use) {
    private static final JsonMapper JSON = new JsonMapper();

    /// OpenBao accepts at most 1000 strings in a request.
    private static final int MOUNTS = 500;

    /// Reads the token's properties, and renews it first if that is due. The answer contains the token itself, so nothing else of it is stored or logged.
    TokenFacts facts() throws RequestFailedException {
        ReadRequest q = ReadRequest.get(at, "auth/token/lookup-self").in(namespace);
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
                ReadResponse.instant(data.path("expire_time").asString("")),
                data.path("num_uses").asInt(0));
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

    /// @param mounts mounts of which Reseat could set the version, or register a new one
    /// @param rows more entries of the catalog that Reseat would read
    Rights rights(List<Mount> mounts, List<Plugin> rows) throws RequestFailedException {
        List<String> paths = new ArrayList<>(Rights.paths());
        mounts.stream().limit(MOUNTS).map(m -> Rights.tune(m.path())).forEach(paths::add);
        mounts.stream()
                .limit(MOUNTS)
                .flatMap(m ->
                        Stream.of(
                                Rights.entry(m.path().type(), m.plugin()),
                                Rights.pin(m.path().type(), m.plugin())))
                .distinct()
                .forEach(paths::add);
        rows.stream()
                .map(p -> Rights.entry(p.type(), p.name()))
                .distinct()
                .limit(MOUNTS)
                .filter(path -> !paths.contains(path))
                .forEachOrdered(paths::add);
        if (namespace.root()) {
            return new Rights(capabilities(paths, namespace));
        }
        List<String> inRoot = paths.stream().filter(Rights::onlyInRoot).toList();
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
        return new Rights(all);
    }

    private Map<String, Set<String>> capabilities(List<String> paths, Namespace namespace)
            throws RequestFailedException {
        ObjectNode body = JSON.createObjectNode();
        ArrayNode asked = body.putArray("paths");
        paths.forEach(p -> asked.add(HiddenCharacters.original(p)));
        ReadRequest q =
                ReadRequest.get(at, "sys/capabilities-self")
                        .body(body.toString())
                        .needs("update on sys/capabilities-self")
                        .in(namespace);
        JsonNode data = client.ask(q).data();
        Map<String, Set<String>> byPath = new HashMap<>();
        for (String path : paths) {
            byPath.put(path, new HashSet<>(ReadResponse.texts(data.path(path))));
        }
        return byPath;
    }
}
