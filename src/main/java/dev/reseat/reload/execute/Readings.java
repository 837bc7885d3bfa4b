package dev.reseat.reload.execute;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.wave.Lanes;
import dev.reseat.wave.Wave;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Answers the questions of checks that run one after the other. It can ask them ahead in one wave, so the checks keep their order
/// and share a round trip. Thread-safe.
///
/// An answer from the wave is used once. It is outdated after a pause, and if a check before it has got its answer much later. The
/// server is then asked again.
final class Readings {
    private static final System.Logger LOG = System.getLogger(Readings.class.getName());

    /// Time by which an answer may be older than that of an earlier check.
    static final Duration FRESH = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final RunClock clock;
    private final AtomicInteger pauses = new AtomicInteger();
    private final Map<Question<?>, Timed<?>> ahead = new ConcurrentHashMap<>();
    private volatile @Nullable Timed<Cluster.Identified> identified;
    private int pausesBeforeWave;

    /// The longest time that a check has waited for an answer since the last wave.
    private Duration slowest = Duration.ZERO;

    /// Arrival of the newest answer that a check has used, and of the newest that was no probe.
    private Duration newest;

    private Duration newestReading;

    /// An answer with its times, by [RunClock#elapsed()].
    ///
    /// @param took the server's own time, by [RunClock#elapsedHere()]
    /// @param pauses the number of pauses before it was asked for
    record Timed<T>(T answer, Duration asked, Duration arrived, Duration took, int pauses) {}

    Readings(Cluster cluster, RunClock clock) {
        this.cluster = cluster;
        this.clock = clock;
        this.newest = clock.elapsed();
        this.newestReading = newest;
    }

    Cluster cluster() {
        return cluster;
    }

    /// The clock for checks that use these readings. Its pause outdates all answers.
    RunClock clock() {
        return new RunClock() {
            @Override
            public Instant now() {
                return clock.now();
            }

            @Override
            public Duration elapsed() {
                return clock.elapsed();
            }

            @Override
            public Duration elapsedHere() {
                return clock.elapsedHere();
            }

            @Override
            public void pause(Duration time) {
                pauses.incrementAndGet();
                clock.pause(time);
            }
        };
    }

    /// Asks the nodes for their health, as the first round trip of the next wave.
    void identify() {
        identified = timed(cluster::identify);
    }

    /// Asks the first questions at once, as many as each node gets at a time. Sends nothing to a node that hasn't just shown its
    /// cluster.
    ///
    /// @param questions in the order of the checks
    void askAhead(List<Question<?>> questions, Executor threads) {
        ahead.clear();
        Cluster.Identified nodes = identifiedNodes();
        beginWave();
        try (Wave wave = new Wave(threads)) {
            for (Question<?> question : fitting(questions, nodes)) {
                wave.run(() -> askAhead(question, nodes));
            }
        }
        if (nodes.outdated()) {
            ahead.clear();
        }
    }

    private synchronized void beginWave() {
        pausesBeforeWave = pauses.get();
        slowest = Duration.ZERO;
    }

    private void askAhead(Question<?> question, Cluster.Identified nodes) {
        try {
            ahead.put(question, timed(() -> question.ask(cluster, nodes)));
        } catch (RuntimeException e) {
            // Its check asks again, and deals with the bug in its turn.
            LOG.log(System.Logger.Level.ERROR, "a reading ended badly", e);
        }
    }

    private Cluster.Identified identifiedNodes() {
        Timed<Cluster.Identified> first =
                Objects.requireNonNullElseGet(identified, () -> timed(cluster::identify));
        identified = null;
        return first.pauses() == pauses.get() && isFresh(first.arrived(), clock.elapsed())
                ? first.answer()
                : cluster.identify();
    }

    private static List<Question<?>> fitting(
            List<Question<?>> questions, Cluster.Identified nodes) {
        // Any node can be the one at the connection's address.
        long general = questions.stream().filter(q -> !(q instanceof Question.AtNode<?>)).count();
        Map<NodeAddress, Integer> counts = new HashMap<>();
        List<Question<?>> fitting = new ArrayList<>();
        for (Question<?> question : new LinkedHashSet<>(questions)) {
            if (!(question instanceof Question.AtNode<?> at)
                    || (nodes.includes(at.node())
                            && general + counts.merge(at.node(), 1, Integer::sum)
                                    <= Lanes.PER_NODE)) {
                fitting.add(question);
            }
        }
        return fitting;
    }

    /// Returns true if a check has paused since the last wave, or has had an answer that took this long.
    synchronized boolean waited(Duration slow) {
        return pauses.get() > pausesBeforeWave || slowest.compareTo(slow) >= 0;
    }

    /// Drops all answers of the wave, because somebody else is changing the mounts.
    void discard() {
        ahead.clear();
    }

    <T> Part<T> part(Question<Part<T>> question) {
        return ask(question).answer();
    }

    /// Takes the wave's answer if it still holds, or else asks the server.
    <T> Timed<T> ask(Question<T> question) {
        // Only its own question has stored an answer.
        @SuppressWarnings("unchecked")
        Timed<T> early = (Timed<T>) ahead.remove(question);
        Timed<T> answer =
                early != null && holds(question, early)
                        ? early
                        : timed(() -> question.ask(cluster));
        used(question, answer);
        return answer;
    }

    private synchronized void used(Question<?> question, Timed<?> answer) {
        Duration arrived = answer.arrived();
        slowest = Collections.max(List.of(slowest, arrived.minus(answer.asked())));
        newest = Collections.max(List.of(newest, arrived));
        if (!(question instanceof Question.OfProbe)) {
            newestReading = Collections.max(List.of(newestReading, arrived));
        }
    }

    private synchronized boolean holds(Question<?> question, Timed<?> early) {
        // Nodes and their probes are checked side by side, so a slow probe outdates none of them.
        Duration before = question instanceof Question.AtNode<?> ? newestReading : newest;
        // A failed probe can leave a process behind, and some errors show only once.
        boolean unrepeatable = early.answer() instanceof Probe.Down;
        return unrepeatable || (early.pauses() == pauses.get() && isFresh(early.arrived(), before));
    }

    private static boolean isFresh(Duration since, Duration now) {
        return now.minus(since).compareTo(FRESH) < 0;
    }

    private <T> Timed<T> timed(Supplier<T> reading) {
        int before = pauses.get();
        Duration asked = clock.elapsed();
        Duration begun = clock.elapsedHere();
        T answer = reading.get();
        return new Timed<>(
                answer, asked, clock.elapsed(), clock.elapsedHere().minus(begun), before);
    }
}
