package dev.reseat.client.http;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.Pacing;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Paces the requests of one connection, with a [NodePace] for each node. Repeats the readings that a limit has refused, and
/// nothing else. Thread-safe.
public final class RequestPace implements Pacing {
    /// Sends each request at once, and only once.
    public static final RequestPace OFF = new RequestPace(new SystemTime());

    private static final String BLOCKED =
            "a quota or rate limit has blocked Reseat’s address twice";
    private static final String GATEWAY =
            "status 503 from something other than the server, possibly its rate limit or connection limit";

    /// Readings with the token that don't wait behind others. They renew it, and tell a mount that hangs from one that reloads.
    private static final Set<String> URGENT =
            Set.of("/v1/auth/token/lookup-self", "/v1/sys/in-flight-req");

    private final Time time;
    private final QueueTime queueTime;
    private final Map<NodeAddress, NodePace> nodes = new ConcurrentHashMap<>();
    private final Set<Object> runs = ConcurrentHashMap.newKeySet();

    /// Results that stand until the next step, because a second attempt could succeed where the first has failed. They outlast
    /// their run by [NodePace#QUIET], for the check that follows it.
    private final Map<ReadRequest, Attempt> standing = new ConcurrentHashMap<>();

    private volatile Duration runEnded = Duration.ZERO;
    private volatile Duration lastRequest;

    /// Stays true during a run, also if the nodes' paces recover.
    private volatile boolean refused;

    /// Monotonic time. Tests replace it.
    public interface Time {
        Duration elapsed();

        void pause(Duration time) throws InterruptedException;
    }

    public record SystemTime() implements Time {
        @Override
        public Duration elapsed() {
            return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            Thread.sleep(time);
        }
    }

    /// Sends a request once.
    interface Attempt {
        ReadResponse send() throws RequestFailedException;
    }

    enum Kind {
        /// Without the token. It doesn't wait behind other readings.
        HEALTH,
        READING,
        /// A probe or test read that isn't repeated after a gateway's 503, which may have replaced an error that shows only once.
        EVIDENCE,
        /// A probe whose mount may have a limit of its own. A refusal is its result, and slows no other request.
        OPTIONAL
    }

    public RequestPace(Time time) {
        this.time = time;
        this.queueTime = new QueueTime(time);
        this.lastRequest = time.elapsed();
    }

    /// Returns the first answer that no limit has refused, or the last 429.
    ///
    /// @param afterBlock runs before an attempt that follows a long wait
    ReadResponse send(ReadRequest question, Kind kind, Attempt attempt, Runnable afterBlock)
            throws RequestFailedException {
        if (equals(OFF)) {
            return attempt.send();
        }
        if (!question.reads()) {
            beforeChange(question.at());
            ReadResponse reply = attempt.send();
            if (FailureParser.isRateLimit(reply)) {
                noteRefusal(question.at());
            }
            return reply;
        }
        if (runs.isEmpty() && time.elapsed().minus(runEnded).compareTo(NodePace.QUIET) >= 0) {
            standing.clear();
        }
        Attempt earlier = kind == Kind.EVIDENCE ? standing.get(question) : null;
        return earlier == null ? read(question, kind, attempt, afterBlock) : earlier.send();
    }

    private ReadResponse read(ReadRequest question, Kind kind, Attempt attempt, Runnable afterBlock)
            throws RequestFailedException {
        NodePace node = node(question.at());
        boolean urgent = kind == Kind.HEALTH || URGENT.contains(question.path());
        var reading = new NodePace.Reading(question, kind != Kind.HEALTH, urgent);
        while (true) {
            ReadResponse reply;
            NodePace.Next next;
            try {
                if (!node.enter(reading)) {
                    throw limited(question, BLOCKED, "");
                }
                reply = noted(attempt);
                if (kind == Kind.OPTIONAL && reply.mayBeLimit()) {
                    node.forget(reading);
                    return reply;
                }
                if (!isRefusal(reply, node, reading)) {
                    return reply.status() == 429 ? stand(question, kind, () -> reply) : reply;
                }
                refused = true;
                next = node.refuse(reading, FailureParser.pauseAfter(reply));
            } finally {
                node.leave(reading);
            }
            if (reply.status() == 503 && (kind == Kind.EVIDENCE || next == NodePace.Next.GIVE_UP)) {
                return stand(
                        question,
                        kind,
                        () -> {
                            throw limited(question, GATEWAY, reply.excerpt());
                        });
            }
            if (next == NodePace.Next.GIVE_UP) {
                if (node.blocked()) {
                    throw limited(question, BLOCKED, reply.excerpt());
                }
                return reply;
            }
            queueTime.pause(FailureParser.pauseAfter(reply));
            if (next == NodePace.Next.REPEAT_AFTER_BLOCK) {
                afterBlock.run();
            }
        }
    }

    private ReadResponse noted(Attempt attempt) throws RequestFailedException {
        lastRequest = time.elapsed();
        try {
            return attempt.send();
        } finally {
            lastRequest = time.elapsed();
        }
    }

    /// Judges an answer, and tells the node's pace if the server has given it.
    private static boolean isRefusal(ReadResponse reply, NodePace node, NodePace.Reading reading) {
        if (FailureParser.isRateLimit(reply)) {
            return true;
        }
        if (reply.status() >= 500 && reply.form() == AnswerForm.OTHER) {
            return reply.status() == 503 && node.othersSucceed(reading);
        }
        node.pass(reading);
        return false;
    }

    private ReadResponse stand(ReadRequest question, Kind kind, Attempt result)
            throws RequestFailedException {
        if (kind == Kind.EVIDENCE && !runs.isEmpty()) {
            standing.put(question, result);
        }
        return result.send();
    }

    private static RequestFailedException limited(
            ReadRequest question, String clause, String words) {
        return new RequestFailedException(
                new VaultFailure.RateLimited(question.tried(), clause, words));
    }

    private NodePace node(NodeAddress at) {
        return nodes.computeIfAbsent(at, _ -> new NodePace(time, queueTime, () -> !runs.isEmpty()));
    }

    /// Begins a run. Until it ends, readings wait longer, and go on after a second block.
    public Cluster.Hold beginRun() {
        if (runs.isEmpty()) {
            standing.clear();
            refused = nodes.values().stream().anyMatch(NodePace::limited);
        }
        Object run = new Object();
        runs.add(run);
        return () -> {
            runEnded = time.elapsed();
            runs.remove(run);
        };
    }

    /// Lets all probes and test reads be sent again, because they judge another change from now on.
    public void beginStep() {
        standing.clear();
    }

    /// Waits for the turn of a request that opens a stream. It takes no lane.
    public void beforeStream(ReadRequest question) {
        NodePace node = node(question.at());
        var reading = new NodePace.Reading(question, true, true);
        try {
            var _ = node.enter(reading);
            lastRequest = time.elapsed();
        } finally {
            node.leave(reading);
        }
    }

    /// Waits until a change may leave. It waits for no reading.
    public void beforeChange(NodeAddress at) {
        makeRoom();
        lastRequest = time.elapsed();
        node(at).reserve(lastRequest);
    }

    /// Lowers a node's pace after a 429 for a change or a stream.
    public void noteRefusal(NodeAddress at) {
        if (!equals(OFF)) {
            refused = true;
            node(at).refuse();
        }
    }

    /// Leaves all nodes a second without requests. They share their quotas' settings, and standbys forward requests.
    @Override
    public void makeRoom() {
        Duration turn = lastRequest.plus(NodePace.SECOND);
        Duration wait = turn.minus(time.elapsed());
        if (refused && wait.isPositive()) {
            nodes.values().forEach(node -> node.reserve(turn));
            queueTime.pause(wait);
        }
    }

    /// Returns true if a slow reading may only be waiting for its turn, at a node that has just answered another.
    public boolean explainsDelay(NodeAddress at) {
        return node(at).limited() && node(at).passedLately();
    }

    @Override
    public Duration queued() {
        return queueTime.total();
    }

    @Override
    public Duration queuedHere() {
        return queueTime.ofThisThread();
    }

    @Override
    public int longWaits() {
        return nodes.values().stream().mapToInt(NodePace::longWaits).sum();
    }

    @Override
    public Optional<String> blocked() {
        return nodes.values().stream().anyMatch(NodePace::blocked)
                ? Optional.of(BLOCKED)
                : Optional.empty();
    }
}
