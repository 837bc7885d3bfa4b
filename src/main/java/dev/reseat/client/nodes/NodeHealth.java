package dev.reseat.client.nodes;

import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.RequestPace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Asks nodes for their health, and remembers those that hang: frozen, or behind a firewall that drops packets. Only the first
/// request waits for such a node. Later ones fail at once, while a request in the background finds out when it is back.
/// Thread-safe.
public final class NodeHealth {
    /// A request that takes longer triggers a health check of its node.
    public static final Duration SLOW = Duration.ofSeconds(2);

    /// Time that a node which hung gets to show that it is back.
    private static final Duration BRIEFLY = Duration.ofMillis(250);

    private final Source source;
    private final RequestPace pace;
    private final Map<NodeAddress, VaultFailure> hanging = new ConcurrentHashMap<>();
    private final Map<NodeAddress, Asking> asking = new ConcurrentHashMap<>();

    @FunctionalInterface
    interface Source {
        JsonNode health(NodeAddress node) throws RequestFailedException;
    }

    /// A request in the background.
    ///
    /// @param briefly completes when the request ends, or once it has taken [#BRIEFLY]
    private record Asking(
            CompletableFuture<Boolean> ended, CompletableFuture<Boolean> briefly, long begun) {
        boolean slow() {
            return !ended.isDone() && System.nanoTime() - begun > SLOW.toNanos();
        }
    }

    NodeHealth(Source source, RequestPace pace) {
        this.source = source;
        this.pace = pace;
    }

    /// Reads a node's health. Fails at once if it still hangs.
    JsonNode of(NodeAddress node) throws RequestFailedException {
        return of(node, source);
    }

    JsonNode of(NodeAddress node, Source through) throws RequestFailedException {
        requireAnswering(node);
        return ask(node, through);
    }

    /// Fails if the node hung when it was last asked, and still does.
    public void requireAnswering(NodeAddress node) throws RequestFailedException {
        Optional<VaultFailure> why = hangs(node, true);
        if (why.isPresent()) {
            throw new RequestFailedException(why.get());
        }
    }

    /// Sends a request to a node, unless that hangs. Checks the node meanwhile if the request is slow.
    ///
    /// @param unsent the result for a node that hangs
    public <T> T at(NodeAddress node, Supplier<T> request, Function<VaultFailure, T> unsent) {
        Optional<VaultFailure> why = hangs(node, true);
        if (why.isPresent()) {
            return unsent.apply(why.get());
        }
        CompletableFuture<Boolean> slow = new CompletableFuture<>();
        var _ =
                slow.completeOnTimeout(true, SLOW.toMillis(), TimeUnit.MILLISECONDS)
                        .thenAccept(late -> {
                            if (late && !pace.explainsDelay(node)) {
                                check(node);
                            }
                        });
        try {
            return request.get();
        } finally {
            slow.complete(false);
        }
    }

    /// Reads a node's health, but waits only until that is slow.
    void checkBriefly(NodeAddress node) {
        Asking now = check(node);
        (hanging.containsKey(node)
                        ? now.briefly()
                        : now.ended()
                                .copy()
                                .completeOnTimeout(false, SLOW.toMillis(), TimeUnit.MILLISECONDS))
                .join();
    }

    /// Checks a node in the background. Returns true if an earlier check has found that it hangs.
    public boolean checkInBackground(NodeAddress node) {
        check(node);
        return hangs(node, false).isPresent();
    }

    /// @param waits true to wait for a check that is slow already
    private Optional<VaultFailure> hangs(NodeAddress node, boolean waits) {
        Asking last = asking.get(node);
        if (hanging.containsKey(node)) {
            check(node).briefly().join();
        } else if (waits && last != null && last.slow()) {
            // That check ends sooner than a new request would.
            last.ended().join();
        }
        return Optional.ofNullable(hanging.get(node));
    }

    private Asking check(NodeAddress node) {
        return asking.compute(
                node, (_, last) -> last == null || last.ended().isDone() ? begin(node) : last);
    }

    private Asking begin(NodeAddress node) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Thread.ofVirtual()
                .name("health")
                .start(() -> {
                    try {
                        ask(node, source);
                    } catch (RequestFailedException _) {
                        // The failure is remembered.
                    } finally {
                        ended.complete(true);
                    }
                });
        return new Asking(
                ended,
                ended.copy().completeOnTimeout(false, BRIEFLY.toMillis(), TimeUnit.MILLISECONDS),
                System.nanoTime());
    }

    private long unqueuedNanos() {
        return System.nanoTime() - pace.queuedHere().toNanos();
    }

    private JsonNode ask(NodeAddress node, Source through) throws RequestFailedException {
        long begun = unqueuedNanos();
        try {
            JsonNode health = through.health(node);
            hanging.remove(node);
            return health;
        } catch (RequestFailedException u) {
            boolean slow = unqueuedNanos() - begun > SLOW.toNanos();
            if (u.why() instanceof VaultFailure.TimedOut
                    || (slow && u.why() instanceof VaultFailure.Unreachable)) {
                hanging.put(node, u.why());
            } else {
                hanging.remove(node);
            }
            throw u;
        }
    }
}
