package dev.reseat.client;

import dev.reseat.client.http.ConnectionAttempt;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.login.ServerProbe;
import dev.reseat.client.login.TokenReader;
import dev.reseat.client.login.TokenRenewal;
import dev.reseat.client.nodes.NodesReader;
import dev.reseat.client.nodes.ServerFacts;
import dev.reseat.client.read.CatalogReader;
import dev.reseat.client.read.MountTableReader;
import dev.reseat.client.read.NodeMountReader;
import dev.reseat.client.read.ReloadStatusReader;
import dev.reseat.exchanges.Exchange;
import dev.reseat.exchanges.Recording;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Describes in a few words how the client understands a recorded exchange. Only covers requests that Reseat sends.
final class Meaning {
    private static final TokenRenewal NEVER =
            new TokenRenewal(InstantSource.system(), false, Optional::empty);

    private static final Set<String> OWN_HEADERS =
            Set.of(
                    "X-Vault-Request",
                    "X-Vault-Token",
                    "X-Vault-Namespace",
                    "Content-Type",
                    ReadRequest.NO_FORWARDING);

    private static final Set<String> OPEN =
            Set.of("/v1/sys/health", "/v1/sys/seal-status", "/v1/sys/leader");

    private final Replay replay;
    private final Recording recording;
    private final HttpClients clients;

    Meaning(Replay replay, Recording recording) {
        this.replay = replay;
        this.recording = recording;
        this.clients = replay.unconnected();
    }

    /// The description. Empty if Reseat never sends such a request.
    Optional<String> of(Exchange exchange) {
        if (!exchange.answered() || !plain(exchange)) {
            return Optional.empty();
        }
        replay.play(List.of(exchange));
        ReadClient client =
                new ReadClient(
                        clients, new TrustedAddresses(replay.address()), new Token("s.test"));
        Namespace namespace =
                new Namespace(exchange.request().headers().getOrDefault("X-Vault-Namespace", ""));
        String path = exchange.request().path().substring("/v1/".length());
        if (exchange.request().method().equals("POST")) {
            return posted(exchange, path, client, namespace);
        }
        return exchange.request().method().equals("GET")
                ? got(exchange, path, client, namespace)
                : Optional.empty();
    }

    /// Returns false if the request has headers that Reseat never sends.
    private static boolean plain(Exchange exchange) {
        boolean namespace = exchange.request().headers().containsKey("X-Vault-Namespace");
        // Requests without a token have no namespace. Health requests ask for one status in all
        // states, or use the server's defaults.
        boolean open = OPEN.contains(exchange.request().path());
        boolean odd = exchange.situation().endsWith("bad-code");
        return OWN_HEADERS.containsAll(exchange.request().headers().keySet())
                && !(open && namespace)
                && !odd;
    }

    private Optional<String> posted(
            Exchange exchange, String path, ReadClient client, Namespace namespace) {
        NodeAddress at = replay.address();
        if (path.equals("sys/plugins/reload/backend")) {
            JsonNode body = exchange.request().body();
            List<PlannedRequest.Header> headers =
                    exchange.request().headers().entrySet().stream()
                            .filter(h -> !h.getKey().equals("X-Vault-Token"))
                            .map(h -> new PlannedRequest.Header(h.getKey(), h.getValue()))
                            .toList();
            PlannedRequest wire =
                    new PlannedRequest(
                            "POST",
                            "/v1/" + path,
                            headers,
                            body.isString() ? body.asString() : body.toString());
            return Optional.of(Sayings.of(Reloads.line(at, clients).send(at, wire, () -> false)));
        }
        if (path.equals("sys/capabilities-self")) {
            return Optional.of(
                    read(() ->
                            new TokenReader(client, at, namespace, NEVER, client::use)
                                            .rights(List.of(), List.of()).byPath().values().stream()
                                                    .anyMatch(c ->
                                                            !c.isEmpty() && !c.contains("deny"))
                                    ? "some rights"
                                    : "no rights"));
        }
        return Optional.empty();
    }

    private Optional<String> got(
            Exchange exchange, String path, ReadClient client, Namespace namespace) {
        NodeAddress at = replay.address();
        if (exchange.request().query().equals("help=1")) {
            return path.endsWith("/")
                    ? Optional.of(
                            Sayings.of(
                                    new NodeMountReader(client, namespace).probe(at, mount(path))))
                    : Optional.empty();
        }
        if (path.startsWith("sys/mounts/") && !path.endsWith("/tune") && !path.endsWith("/")) {
            MountPath mount = mount(path.substring("sys/mounts/".length()) + "/");
            return Optional.of(Sayings.of(new NodeMountReader(client, namespace).read(at, mount)));
        }
        return switch (path) {
            case "sys/mounts" ->
                    Optional.of(
                            mounts(
                                    exchange,
                                    () ->
                                            size(
                                                    new MountTableReader(
                                                                    client, () -> at, namespace)
                                                            .secrets(InstantSource.system()))));
            case "sys/auth" ->
                    Optional.of(
                            mounts(
                                    exchange,
                                    () ->
                                            size(
                                                    new MountTableReader(
                                                                    client, () -> at, namespace)
                                                            .auths(InstantSource.system()))));
            case "sys/plugins/catalog" ->
                    exchange.request().query().isEmpty()
                            ? Optional.of(
                                    catalog(
                                            exchange,
                                            () ->
                                                    new CatalogReader(client, at, namespace)
                                                            .read(false)
                                                            .plugins()
                                                            .size()))
                            : Optional.empty();
            case "auth/token/lookup-self" ->
                    Optional.of(
                            read(() ->
                                    "token "
                                            + new TokenReader(
                                                            client,
                                                            at,
                                                            namespace,
                                                            NEVER,
                                                            client::use)
                                                    .facts()
                                                    .policies()));
            case "sys/ha-status" ->
                    Optional.of(
                            read(() ->
                                    nodes(
                                            new NodesReader(
                                                            client,
                                                            addresses(),
                                                            namespace,
                                                            "",
                                                            () -> false)
                                                    .part(InstantSource.system()))));
            case "sys/plugins/reload/backend/status" ->
                    Optional.of(
                            read(() ->
                                    new ReloadStatusReader(client, at, namespace)
                                                    .read("id")
                                                    .reports()
                                                    .size()
                                            + " reports"));
            case "sys/seal-status" -> Optional.of(greeting(exchange));
            case "sys/health" ->
                    Optional.of(
                            read(() -> {
                                JsonNode health = client.health(at);
                                return ServerFacts.role(health).label()
                                        + ", "
                                        + ServerFacts.seal(health).label();
                            }));
            default -> Optional.empty();
        };
    }

    private TrustedAddresses addresses() {
        return new TrustedAddresses(replay.address());
    }

    private static String nodes(List<Node> nodes) {
        return nodes.stream()
                .map(n -> n.active() ? "active " + n.name() : n.name())
                .map(n -> n.replaceFirst("http://.*", "this node"))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /// Result of probing the server, with the health that the same node reported at about that time.
    private String greeting(Exchange seal) {
        List<Exchange> played = new ArrayList<>(List.of(seal));
        recording
                .exchanges()
                .filter(e ->
                        e.request().path().equals("/v1/sys/health") && e.answered() && plain(e))
                .filter(e ->
                        e.node().equals(seal.node())
                                && e.role().equals(seal.role())
                                && e.group().equals(seal.group()))
                .min(Comparator.comparingInt(e -> Math.abs(e.seq() - seal.seq())))
                .ifPresent(played::add);
        replay.play(played);
        ReadClient client = new ReadClient(clients, addresses(), null);
        return switch (new ServerProbe(client, new ConnectionAttempt(_ -> {}))
                .greet(replay.address())) {
            case SignIn.Greeting.NotMet no -> Sayings.of(no.why());
            case SignIn.Greeting.Met met ->
                    "met "
                            + (slug(met.traits()).equals(recording.name())
                                    ? "it"
                                    : met.traits().label())
                            + ": "
                            + met.role().label()
                            + ", "
                            + met.seal().label();
        };
    }

    private static String slug(ServerTraits traits) {
        String product = traits.product() == Product.OPENBAO ? "openbao-" : "vault-";
        return product + traits.version().text();
    }

    private static int size(Part<List<Mount>> mounts) throws RequestFailedException {
        return value(mounts).size();
    }

    private static <T> T value(Part<T> part) throws RequestFailedException {
        if (part instanceof Part.Unreadable<T> u) {
            throw new RequestFailedException(u.why());
        }
        return part.known().orElseThrow();
    }

    private String nodes(Part<List<Node>> part) throws RequestFailedException {
        String lacks =
                part instanceof Part.Partial<List<Node>> p
                        ? p.why() instanceof VaultFailure.Denied d
                                ? ", lacks " + d.right().needed()
                                : ", maybe more"
                        : "";
        return nodes(value(part)) + lacks;
    }

    private interface Reading {
        String read() throws RequestFailedException;
    }

    private interface Counting {
        int count() throws RequestFailedException;
    }

    /// All mounts, or the number found and the total.
    private static String mounts(Exchange exchange, Counting counting) {
        int all = exchange.response().body().path("data").size();
        return read(() -> {
            int count = counting.count();
            return count == all ? "all mounts" : count + " of " + all + " mounts";
        });
    }

    private static String catalog(Exchange exchange, Counting counting) {
        int all = exchange.response().body().path("data").path("detailed").size();
        return read(() -> {
            int count = counting.count();
            return count == all ? "all rows" : count + " of " + all + " rows";
        });
    }

    private static MountPath mount(String encoded) {
        return new MountPath(URLDecoder.decode(encoded, StandardCharsets.UTF_8));
    }

    private static String read(Reading reading) {
        try {
            return reading.read();
        } catch (RequestFailedException u) {
            return Sayings.of(u.why());
        }
    }
}
