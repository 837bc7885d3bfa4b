package dev.reseat.client.send;

import dev.reseat.client.http.ConnectionErrors;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.SendState;
import dev.reseat.client.http.Transport;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.nodes.NodeHealth;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// Sends reloads, each exactly once and over its own connection. None is aborted, because `ConnectionLeases` waits for their runs.
///
/// A separate thread holds the connection, so interrupting the waiting thread does no harm. After a long silence, or once its
/// node hangs, the answer is *lost*, but the connection stays open until the server answers or closes it.
public final class ReloadSender implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ReloadSender.class.getName());

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Longest time between the checks of a request and its tunnel being open. A login may wait for the user.
    private static final Duration LOGIN = Duration.ofMinutes(1);

    /// Time limits of a request.
    ///
    /// @param setup for connecting, including TLS; nothing has been sent before that, so the attempt can be canceled
    /// @param silence for any sign of life on an open connection
    public record Limits(Duration setup, Duration silence) {
        public static final Limits USUAL =
                new Limits(Duration.ofSeconds(30), Duration.ofMinutes(10));
    }

    private final HttpClients clients;
    private final TrustedAddresses addresses;
    private volatile Token token;
    private final Limits limits;
    private final Map<Call, CompletableFuture<Void>> out = new ConcurrentHashMap<>();

    /// Open connections to nodes that hang.
    private final Set<Call> abandoned = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    public ReloadSender(
            HttpClients clients, TrustedAddresses addresses, Token token, Limits limits) {
        this.clients = clients;
        this.addresses = addresses;
        this.token = token;
        this.limits = limits;
    }

    public void use(Token next) {
        token = next;
    }

    /// Sends a request once, and waits for its answer.
    ///
    /// @param hangs asked each second while the answer is slow; true if the node answers no other request either
    public Answer send(NodeAddress node, PlannedRequest wire, BooleanSupplier hangs) {
        Token now = token;
        Optional<String> objection = addresses.objection(node);
        if (objection.isPresent()) {
            return new Answer.Refused(0, objection.get(), "nothing was sent");
        }
        if (!ReadRequest.fitsHeader(now.reveal())) {
            return new Answer.Refused(
                    0, "the token has signs that no header can carry", "nothing was sent");
        }
        long checked = System.nanoTime();
        Transport.DedicatedClient dedicated;
        try {
            Transport transport = clients.network().transport();
            dedicated =
                    wire.onlyChecksFile()
                            ? transport.withoutLogin(clients.reload(), node)
                            : transport.own(clients.reload(), node);
        } catch (TunnelFailure e) {
            return new Answer.Refused(
                    0,
                    ConnectionErrors.words(e, clients.network().redactor(now)),
                    "nothing was sent");
        }
        if (System.nanoTime() - checked > LOGIN.toNanos()) {
            dedicated.close();
            return new Answer.Refused(
                    0,
                    "the tunnel’s login took so long that the last check is out of date",
                    "nothing was sent");
        }
        SendState sent = new SendState(clients.network().redactor(now).sending(wire.body()));
        Request request;
        try {
            request = request(node, wire, sent, now);
        } catch (IllegalArgumentException e) {
            dedicated.close();
            return new Answer.Refused(0, "the request cannot be put into HTTP", "nothing was sent");
        }
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        Call call = dedicated.client().newCall(request);
        out.put(call, released);
        if (closed) {
            // Checked after the call is registered, so that a concurrent close() can't miss it.
            dedicated.close();
            out.remove(call);
            released.complete(null);
            return new Answer.Refused(0, "the connection was ended", "nothing was sent");
        }
        Thread.ofVirtual()
                .name("reload")
                .start(() -> {
                    try (dedicated) {
                        hold(call, wire, sent, answer);
                    }
                    out.remove(call);
                    abandoned.remove(call);
                    released.complete(null);
                });
        return await(answer, call, sent, hangs);
    }

    private static Request request(
            NodeAddress node, PlannedRequest wire, SendState sent, Token token) {
        // An uncompressed answer can be read as it arrives.
        Headers.Builder headers = new Headers.Builder().add("Accept-Encoding", "identity");
        for (PlannedRequest.Header h : wire.headers()) {
            headers.addUnsafeNonAscii(h.name(), ReadRequest.oneLine(h.value()));
        }
        if (!token.isEmpty()) {
            headers.set("X-Vault-Token", token.reveal());
        }
        RequestBody body = RequestBody.create(wire.body().getBytes(StandardCharsets.UTF_8), null);
        return new Request.Builder()
                .url(node.value() + wire.path())
                .headers(headers.build())
                .method(wire.method(), body)
                .tag(SendState.class, sent)
                .build();
    }

    /// Holds the connection to its end. Delivers the answer before the connection counts as released, because the process
    /// may end then.
    private void hold(
            Call call, PlannedRequest wire, SendState sent, CompletableFuture<Answer> answer) {
        try {
            answer.complete(exchange(call, wire, sent));
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "a reload's line ended in a defect", e);
            answer.complete(new Answer.Lost("Reseat failed while it read the answer: " + e));
        }
    }

    private Answer exchange(Call call, PlannedRequest wire, SendState sent) {
        long begun = System.nanoTime();
        @Nullable IOException trouble = null;
        try (Response response = call.execute()) {
            LOG.log(System.Logger.Level.TRACE, "{0}", response.code());
        } catch (IOException e) {
            trouble = e;
        } catch (RuntimeException e) {
            // A bug must not leave the user waiting, so it counts as a broken connection.
            LOG.log(System.Logger.Level.WARNING, "a reload ended in a defect", e);
            trouble = new IOException(e.getClass().getSimpleName());
        }
        Answer answer = ReloadAnswerParser.of(wire, sent, trouble);
        LOG.log(
                System.Logger.Level.DEBUG,
                "{0} {1} {2} {3} ms",
                wire.method(),
                call.request().url().host() + ":" + call.request().url().port() + wire.path(),
                sent.answer().map(SendState.Whole::status).orElse(0),
                (System.nanoTime() - begun) / 1_000_000);
        return answer;
    }

    private Answer await(
            CompletableFuture<Answer> answer, Call call, SendState sent, BooleanSupplier hangs) {
        boolean interrupted = false;
        try {
            while (true) {
                boolean stands = sent.mayHaveLeft();
                Duration limit = stands ? limits.silence() : limits.setup();
                long left = limit.toNanos() - sent.silentNanos();
                if (left <= 0 && stands) {
                    return silent(sent);
                }
                if (left <= 0) {
                    // Claim the single send, unless the connection was established just now.
                    if (sent.begin()) {
                        return notStanding(call);
                    }
                    continue;
                }
                try {
                    return answer.get(Math.min(left, LOOK_NANOS), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    boolean slow = sent.silentNanos() >= NodeHealth.SLOW.toNanos();
                    if (stands && slow && hangs.getAsBoolean() && !answer.isDone()) {
                        abandoned.add(call);
                        return new Answer.Lost("the node has stopped answering");
                    }
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a reload's line ended in a defect", e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Answer notStanding(Call call) {
        call.cancel();
        String words = "no connection within " + inWords(limits.setup());
        return new Answer.Refused(0, words, "no connection was made, so nothing was sent");
    }

    private Answer silent(SendState sent) {
        return new Answer.Lost(
                (sent.overflowing()
                                ? "the answer is larger than any and has not ended for "
                                : "the server has been silent for ")
                        + inWords(limits.silence())
                        + "; the connection stays open, but Reseat no longer waits");
    }

    private static String inWords(Duration d) {
        return d.toMinutes() > 0 ? d.toMinutes() + " minutes" : d.toSeconds() + " s";
    }

    /// Returns true while a connection is open, even if its answer already counts as lost. One to a node that hangs
    /// doesn't count, because it delays no other node.
    public boolean held() {
        return !abandoned.containsAll(out.keySet());
    }

    /// Blocks until no connection is open, with no time limit.
    public void awaitReleased() {
        for (CompletableFuture<Void> released : List.copyOf(out.values())) {
            released.join();
        }
    }

    /// Prevents new reloads, and cancels what a defect has left open.
    @Override
    public void close() {
        closed = true;
        out.keySet().forEach(Call::cancel);
    }
}
