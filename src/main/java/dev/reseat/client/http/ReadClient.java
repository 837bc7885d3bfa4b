package dev.reseat.client.http;

import dev.reseat.client.tls.Handshakes;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okio.ByteString;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Sends read requests and returns the answer or the reason for a failure. Sends the token to [TrustedAddresses] only, and
/// follows one redirect between them.
public final class ReadClient {
    private static final System.Logger LOG = System.getLogger(ReadClient.class.getName());

    /// Connections after which a load balancer has all but surely chosen each of five nodes.
    public static final int TURNS = 40;

    private static final String NODES = "sys/ha-status";
    private static final List<String> STATES =
            List.of(
                    "uninit",
                    "sealed",
                    "standby",
                    "drsecondary",
                    "performancestandby",
                    "removed",
                    "haunhealthy");

    private final HttpClients clients;
    private final TrustedAddresses addresses;
    private volatile @Nullable Token token;
    private volatile TokenRedactor redactor;
    private volatile ControlGroupReads held = new ControlGroupReads();
    private RequestPace.Kind probes = RequestPace.Kind.EVIDENCE;

    /// Parses a long answer while it arrives.
    public interface Reading<T> {
        T read(InputStream in) throws IOException;
    }

    public ReadClient(HttpClients clients, TrustedAddresses addresses, @Nullable Token token) {
        this(clients, addresses, token, clients.network().redactor(token));
    }

    public ReadClient(
            HttpClients clients,
            TrustedAddresses addresses,
            @Nullable Token token,
            TokenRedactor redactor) {
        this.clients = clients;
        this.addresses = addresses;
        this.token = token;
        this.redactor = redactor;
    }

    /// Sends another token from now on. Still redacts the old one.
    public void use(Token next) {
        redactor = redactor.and(next.reveal());
        token = next;
        held = new ControlGroupReads();
    }

    public Optional<Token> token() {
        return Optional.ofNullable(token);
    }

    public TokenRedactor redactor() {
        return redactor;
    }

    public Handshakes handshakes() {
        return clients.network().handshakes();
    }

    /// Sends one request for data that a server shows to everyone.
    public ReadResponse askWithoutToken(ReadRequest question) throws RequestFailedException {
        return paced(
                question,
                RequestPace.Kind.HEALTH,
                () -> whole(question, clients.single(), question.request().build()));
    }

    /// Sends one request. The answer may be an error of the server. A request that must not be forwarded isn't redirected
    /// either.
    ///
    /// @throws RequestFailedException if there was no answer, a control group holds it, or the token must not be sent there
    public ReadResponse ask(ReadRequest question) throws RequestFailedException {
        ReadResponse reply = askHere(question);
        Optional<NodeAddress> elsewhere =
                reply.status() == 307
                        ? target(question, reply.headers().get("Location"))
                        : Optional.empty();
        return elsewhere.isPresent() ? askHere(question.at(elsewhere.get())) : reply;
    }

    /// Lists what is below a path. An empty list is a 404 without text (recorded as "db-config-list-empty" and
    /// "namespaces-list-empty").
    public JsonNode keys(ReadRequest question) throws RequestFailedException {
        ReadResponse reply = ask(question.query("list", "true"));
        return reply.status() == 404
                        && reply.form() == AnswerForm.ERRORS
                        && reply.errors().bare().isEmpty()
                ? MissingNode.getInstance()
                : reply.data();
    }

    /// Sends one request with another token.
    public ReadResponse ask(ReadRequest question, Token other) throws RequestFailedException {
        return new ReadClient(clients, addresses, other).ask(question);
    }

    private ReadResponse askHere(ReadRequest question) throws RequestFailedException {
        return unheld(
                paced(
                        question,
                        RequestPace.Kind.READING,
                        () -> whole(question, clients.single(), signed(question).build())));
    }

    public RequestPace pace() {
        return clients.network().pace();
    }

    private ReadResponse paced(
            ReadRequest question, RequestPace.Kind kind, RequestPace.Attempt attempt)
            throws RequestFailedException {
        NodeAddress at = question.at();
        boolean checks = kind != RequestPace.Kind.HEALTH && at.local();
        return pace().send(question, kind, attempt, checks ? () -> checkCluster(at) : () -> {});
    }

    /// Withholds the token from a forward that has been restarted to another cluster.
    private void checkCluster(NodeAddress at) {
        try {
            var _ = health(at);
        } catch (RequestFailedException _) {
            // The trusted addresses have noted another cluster. The reading itself meets any other
            // failure.
        }
    }

    /// Fails if a control group holds the read. Waits for the beginning of the body, and leaves it unread.
    public void requireUnheld(ReadRequest question, Response response)
            throws IOException, RequestFailedException {
        held.check(question, response.peekBody(ControlGroupReads.LONGEST).byteString());
    }

    private ReadResponse unheld(ReadResponse reply) throws RequestFailedException {
        if (reply.ok()) {
            held.check(reply.question(), reply.body());
        }
        return reply;
    }

    /// Sends a request that reaches its mount once at most. A rate limit refuses it before that.
    public ReadResponse askOnce(ReadRequest question) throws RequestFailedException {
        ReadResponse reply = paced(question, probes, () -> sendOnce(question));
        // A login is no read, and its answer can be wrapped for other reasons.
        return question.body() == null && token != null ? unheld(reply) : reply;
    }

    private ReadResponse sendOnce(ReadRequest question) throws RequestFailedException {
        SendState sent = new SendState(redactor);
        Request request =
                signed(question)
                        .header("Accept-Encoding", "identity")
                        .tag(SendState.class, sent)
                        .build();
        try {
            whole(question, clients.probe(), request);
        } catch (RequestFailedException u) {
            if (sent.answer().isEmpty()) {
                throw u;
            }
        }
        SendState.Whole answer = sent.answer().orElseThrow();
        return new ReadResponse(
                question, answer.status(), answer.headers(), answer.body(), null, redactor);
    }

    public <T> T list(ReadRequest question, Function<JsonParser, T> reading)
            throws RequestFailedException {
        return stream(question, in -> reading.apply(new ServerJson(redactor).open(in)));
    }

    /// Requests a long answer and parses it while it arrives. The limits for lists apply.
    public <T> T stream(ReadRequest question, Reading<T> reading) throws RequestFailedException {
        try {
            return streamHere(question, reading);
        } catch (RequestFailedException u) {
            Optional<NodeAddress> elsewhere =
                    u.why() instanceof VaultFailure.Standby s
                            ? target(question, s.hint())
                            : Optional.empty();
            if (elsewhere.isEmpty()) {
                throw u;
            }
            return streamHere(question.at(elsewhere.get()), reading);
        }
    }

    private <T> T streamHere(ReadRequest question, Reading<T> reading)
            throws RequestFailedException {
        List<T> parsed = new ArrayList<>();
        Use<ReadResponse> parse =
                response -> {
                    if (!response.isSuccessful()) {
                        return whole(question, response);
                    }
                    requireUnheld(question, response);
                    InputStream in = response.body().byteStream();
                    parsed.add(reading.read(new CountedStream(in, HttpClients.LARGEST)));
                    return new ReadResponse(
                            question,
                            response.code(),
                            response.headers(),
                            ByteString.EMPTY,
                            null,
                            redactor);
                };
        ReadResponse reply =
                paced(
                        question,
                        RequestPace.Kind.READING,
                        () -> call(question, clients.list(), signed(question).build(), parse));
        if (!reply.ok()) {
            throw new RequestFailedException(FailureParser.of(reply));
        }
        return parsed.getFirst();
    }

    private ReadResponse whole(ReadRequest question, OkHttpClient client, Request request)
            throws RequestFailedException {
        return call(question, client, request, response -> whole(question, response));
    }

    public ReadResponse whole(ReadRequest question, Response response) throws IOException {
        InputStream in = response.body().byteStream();
        return new ReadResponse(
                question,
                response.code(),
                response.headers(),
                ByteString.of(new CountedStream(in, ServerJson.LARGEST_SINGLE).readAllBytes()),
                response.handshake(),
                redactor);
    }

    /// Declares an exception that OkHttp throws without declaring it.
    private interface Use<T> {
        T of(Response response) throws IOException, RequestFailedException, InterruptedException;
    }

    private <T> T call(ReadRequest question, OkHttpClient client, Request request, Use<T> use)
            throws RequestFailedException {
        long begun = System.nanoTime();
        int status = 0;
        FailedRequest tried = question.tried();
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the user has canceled");
        }
        try (Response response = RetryOn412.execute(client, request)) {
            status = response.code();
            return use.of(response);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the user has canceled while connecting");
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("the user has canceled while waiting");
            }
            throw new RequestFailedException(trouble(tried, e, client, begun));
        } catch (IllegalArgumentException | JacksonException e) {
            // Jackson wraps exceptions of the connection.
            throw new RequestFailedException(
                    e.getCause() instanceof IOException io
                            ? trouble(tried, io, client, begun)
                            : new VaultFailure.NotVault(
                                    tried,
                                    200,
                                    "not JSON of the form that Vault and OpenBao give"));
        } finally {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "{0} {1} {2} {3} ms",
                    tried.method(),
                    tried.address() + tried.path(),
                    status,
                    (System.nanoTime() - begun) / 1_000_000);
        }
    }

    /// Names the time limit that ended the call: the total one, or the one for a pause.
    private VaultFailure trouble(
            FailedRequest tried, IOException trouble, OkHttpClient client, long begun) {
        Duration whole = Duration.ofMillis(client.callTimeoutMillis());
        boolean ended = System.nanoTime() - begun >= whole.toNanos();
        Duration limit = ended ? whole : Duration.ofMillis(client.readTimeoutMillis());
        return ConnectionErrors.of(tried, trouble, limit, redactor, clients.network());
    }

    public Request.Builder signed(ReadRequest question) throws RequestFailedException {
        held.requireNotHeldBefore(question);
        Request.Builder request = question.request();
        if (addresses.relays(question.at())) {
            // Only the active node runs plugins there, so a forwarded answer is its own.
            request.removeHeader(ReadRequest.NO_FORWARDING);
        }
        if (token == null) {
            return request;
        }
        Optional<VaultFailure> withheld = addresses.withheld(question.tried());
        if (withheld.isPresent()) {
            throw new RequestFailedException(withheld.get());
        }
        if (!ReadRequest.fitsHeader(token.reveal())) {
            // No server issues such a token, and OkHttp's exception would contain it.
            throw new RequestFailedException(new VaultFailure.TokenRefused(question.tried()));
        }
        return token.isEmpty() ? request : request.header("X-Vault-Token", token.reveal());
    }

    /// Finds the node that a redirect leads to. A relative redirect only corrects the path and names none.
    private Optional<NodeAddress> target(ReadRequest question, @Nullable String location) {
        HttpUrl url = location == null ? null : HttpUrl.parse(location);
        if (url == null || question.exact()) {
            return Optional.empty();
        }
        Optional<NodeAddress> known = addresses.target(url);
        if (known.isPresent() || question.path().equals("/v1/" + NODES)) {
            return known;
        }
        String namespace = question.headers().get(ReadRequest.NAMESPACE);
        learnNodes(question.at(), new Namespace(namespace == null ? "" : namespace));
        return addresses.target(url);
    }

    /// Reads the cluster's list of nodes, so that a redirect to one of them can be trusted.
    public void learnNodes(NodeAddress at, Namespace namespace) {
        try {
            nodes(at, namespace);
        } catch (RequestFailedException u) {
            LOG.log(System.Logger.Level.DEBUG, "no list of nodes: {0}", u.why().brief());
        }
    }

    /// Reads the cluster's list of nodes, and remembers their addresses.
    public List<Node> nodes(NodeAddress at, Namespace namespace) throws RequestFailedException {
        List<Node> published =
                HaStatusParser.parse(
                        ask(ReadRequest.get(at, NODES).in(namespace)).data().path("nodes"));
        published.forEach(n -> addresses.mention(Node.identified(n.clusterAddress())));
        if (pods().isEmpty()) {
            addresses.list(published.stream().map(Node::apiAddress).toArray(NodeAddress[]::new));
            return published;
        }
        return published.stream().map(n -> inPod(n, pods().orElseThrow())).toList();
    }

    private Node inPod(Node n, PodAddresses pods) {
        addresses.mention(n.apiAddress());
        Optional<NodeAddress> pod = pods.of(n.name(), n.clusterAddress());
        if (pod.isEmpty()) {
            return n;
        }
        addresses.accept(pod.stream().toList());
        if (n.active()) {
            addresses.lead(n.apiAddress(), pod.get());
        }
        return Node.listed(
                n.name(), pod.get(), n.role(), n.version(), n.lastEcho(), n.clusterAddress());
    }

    public Optional<PodAddresses> pods() {
        return clients.network().transport().pods();
    }

    /// Returns a client that opens a new connection for each single read.
    public ReadClient unpooled() {
        ReadClient other = new ReadClient(clients.unpooled(), addresses, token, redactor);
        other.held = held;
        return other;
    }

    /// Returns a client whose single reads leave their connections open for probes.
    public ReadClient onProbeConnections() {
        return new ReadClient(clients.onProbeConnections(), addresses, token, redactor);
    }

    /// Returns a client whose probes judge no reload, so that they may be repeated after a gateway's limit.
    public ReadClient repeatingProbes() {
        ReadClient other = new ReadClient(clients, addresses, token, redactor);
        other.held = held;
        other.probes = RequestPace.Kind.READING;
        return other;
    }

    /// Returns a client whose probes wait for no limit, and don't lower the pace of other requests.
    public ReadClient optionalProbes(Duration limit) {
        ReadClient other = probingWithin(limit);
        other.held = held;
        other.probes = RequestPace.Kind.OPTIONAL;
        return other;
    }

    public ReadClient probingWithin(Duration limit) {
        return new ReadClient(clients.probingWithin(limit), addresses, token, redactor);
    }

    /// Reads a node's health in any state, without token and namespace: OpenBao refuses it in a namespace. Requests status 299
    /// for every state, because 429 can mean a standby, a used-up quota or a missing index.
    public JsonNode health(NodeAddress at) throws RequestFailedException {
        ReadRequest question = ReadRequest.get(at, "sys/health");
        for (String state : STATES) {
            question = question.query(state + "code", "299");
        }
        ReadResponse reply = askWithoutToken(question);
        if (reply.isNodeState()) {
            JsonNode health = reply.json();
            Optional<VaultFailure> other =
                    addresses.misrouted(
                            question.tried(),
                            health.path("cluster_id").asString(""),
                            health.path("cluster_name").asString(""));
            if (other.isPresent()) {
                throw new RequestFailedException(other.get());
            }
            return health;
        }
        throw new RequestFailedException(reply.ok() ? reply.notVault() : FailureParser.of(reply));
    }

    /// Returns since when a node has been active. Empty if it isn't, or doesn't tell.
    public Optional<Instant> activeSince(NodeAddress node) {
        return activeSince(ownLeader(node));
    }

    /// Takes that time from an answer of [#ownLeader].
    public static Optional<Instant> activeSince(JsonNode leader) {
        return Optional.ofNullable(ReadResponse.instant(leader.path("active_time").asString("")));
    }

    /// Reads a node's own `sys/leader`. Without an answer, all fields are missing.
    public JsonNode ownLeader(NodeAddress node) {
        try {
            return addresses.relays(node)
                    ? leaderItself(node).orElse(MissingNode.getInstance())
                    : leader(node).json();
        } catch (RequestFailedException _) {
            return MissingNode.getInstance();
        }
    }

    /// Reads a node's raft index. A lasting refusal, such as a proxy's, counts as a node without an index.
    public RaftPosition raftPosition(NodeAddress node) throws RequestFailedException {
        ReadResponse reply = leader(node);
        if (reply.status() == 429 || reply.status() >= 500) {
            throw new RequestFailedException(FailureParser.of(reply));
        }
        JsonNode leader = reply.json();
        return new RaftPosition(
                leader.path("raft_applied_index").asLong(0),
                leader.path("is_self").asBoolean(false));
    }

    /// Asks the server for its leader, which every client may see.
    public ReadResponse leader(NodeAddress at) throws RequestFailedException {
        ReadResponse reply = askWithoutToken(ReadRequest.get(at, "sys/leader"));
        JsonNode leader = reply.json();
        addresses.mention(new NodeAddress(leader.path("leader_address").asString("")));
        addresses.mention(new NodeAddress(leader.path("leader_cluster_address").asString("")));
        return reply;
    }

    /// Asks a load balancer for the leader until that answers itself. Empty if only standbys answer.
    public Optional<JsonNode> leaderItself(NodeAddress balancer) throws RequestFailedException {
        ReadClient fresh = unpooled();
        for (int i = 0; i < TURNS; i++) {
            JsonNode answer = fresh.leader(balancer).json();
            if (answer.path("is_self").asBoolean(false)) {
                return Optional.of(answer);
            }
        }
        return Optional.empty();
    }
}
