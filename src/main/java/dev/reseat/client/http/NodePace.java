package dev.reseat.client.http;

import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The queue of one node, with its rate and its lanes: the number of readings that may be out at a time. A refusal halves both.
/// Thread-safe.
final class NodePace {
    /// The usual interval of a quota.
    static final Duration SECOND = Duration.ofSeconds(1);

    /// Refusals that last this long are a block.
    static final Duration BLOCK = Duration.ofSeconds(5);

    /// Time without a refusal that undoes one halving.
    static final Duration QUIET = Duration.ofMinutes(2);

    /// Time for which readings wait for refusals to end. It is twice as long during a run, which would otherwise stop half-way.
    static final Duration PATIENCE = Duration.ofMinutes(1);

    /// Time for which an answer shows that the node is up.
    private static final Duration LATELY = Duration.ofSeconds(2);

    private static final Duration MOMENT = Duration.ofMillis(10);
    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    /// Least rate or number of connections that is assumed of a limit. Other clients may have used it up before anything passed.
    private static final int LEAST_ASSUMED = 4;

    /// Most halvings for one series of refusals, or for one reading.
    private static final int HALVINGS = 3;

    private final RequestPace.Time time;
    private final QueueTime queueTime;
    private final BooleanSupplier running;
    private final List<Reading> queue = new ArrayList<>();
    private final List<Reading> out = new ArrayList<>();

    /// The readings of the last second that weren't refused, while the rate is unlimited.
    private final Deque<Reading> recent = new ArrayDeque<>();

    /// Not waited for again until they have passed, so that the quota of one mount delays the others only once.
    private final Set<ReadRequest> givenUp = new HashSet<>();

    private double rate = UNLIMITED;
    private int lanes = Lanes.PER_NODE;
    private Duration next;
    private Duration quietSince;
    private @Nullable Duration lastPass;
    private @Nullable Refusals refusals;
    private int blocks;
    private int longWaits;

    /// True from a failure that waiting can't mend until the next success. Spacing would only delay the same failure.
    private boolean failing;

    /// One reading, through all its attempts. Its node's lock guards the fields.
    static final class Reading {
        private final ReadRequest question;
        private final boolean withToken;
        private final boolean urgent;
        private Duration sent = Duration.ZERO;
        private double sentAtRate;
        private boolean unavailable;
        private int refused;
        private Duration refusedSince = Duration.ZERO;

        /// @param urgent true if it goes first, and needs no lane
        Reading(ReadRequest question, boolean withToken, boolean urgent) {
            this.question = question;
            this.withToken = withToken;
            this.urgent = urgent;
        }
    }

    /// A series of refusals without a success in between, and the pace before it.
    private static final class Refusals {
        private final Duration since;
        private int lanes;
        private double rate;
        private Duration until;
        private boolean block;

        Refusals(Duration since, double rate, int lanes) {
            this.since = since;
            this.until = since;
            this.rate = rate;
            this.lanes = lanes;
        }
    }

    /// The next step of a refused reading.
    enum Next {
        REPEAT,
        REPEAT_AFTER_BLOCK,
        GIVE_UP
    }

    /// @param running true while a run needs its readings, also after a second block
    NodePace(RequestPace.Time time, QueueTime queueTime, BooleanSupplier running) {
        this.time = time;
        this.queueTime = queueTime;
        this.running = running;
        this.next = time.elapsed();
        this.quietSince = next;
    }

    /// Waits for a reading's turn. Call [#leave] afterward in any case.
    ///
    /// @return false if it must not be sent, because the node has blocked the connection twice
    boolean enter(Reading reading) {
        if (!join(reading)) {
            queueTime.during(() -> {
                for (Duration wait = awaitTurn(reading);
                        wait.isPositive();
                        wait = awaitTurn(reading)) {
                    time.pause(wait);
                }
            });
        }
        return isOut(reading);
    }

    /// Returns true if the reading needn't wait.
    private synchronized boolean join(Reading reading) {
        recover();
        queue.add(reading);
        return isShut(reading) || (isFirst(reading) && !admit(reading).isPositive());
    }

    /// Waits until a reading is the first that may leave. Returns the time until then; zero once its wait is over.
    private synchronized Duration awaitTurn(Reading reading) throws InterruptedException {
        while (!isShut(reading) && !isFirst(reading)) {
            wait();
        }
        return isShut(reading) ? Duration.ZERO : admit(reading);
    }

    private boolean isShut(Reading reading) {
        return !reading.urgent && hasStopped();
    }

    private boolean hasStopped() {
        return blocked() && !running.getAsBoolean();
    }

    private boolean isFirst(Reading reading) {
        Reading first = queue.stream().filter(r -> r.urgent).findFirst().orElse(queue.getFirst());
        return first.equals(reading)
                && (reading.urgent || out.stream().filter(r -> !r.urgent).count() < lanes);
    }

    /// Lets a reading leave and returns zero, or returns the time until the rate allows that.
    private Duration admit(Reading reading) {
        Duration now = time.elapsed();
        if (!failing && now.compareTo(next) < 0) {
            return next.minus(now);
        }
        next = now.plus(gap());
        reading.sent = now;
        reading.sentAtRate = rate;
        reading.unavailable = false;
        if (!limited()) {
            recent.removeIf(r -> now.minus(r.sent).compareTo(SECOND) > 0);
            recent.add(reading);
        }
        queue.remove(reading);
        out.add(reading);
        notifyAll();
        return Duration.ZERO;
    }

    private Duration gap() {
        return Duration.ofNanos((long) (SECOND.toNanos() / rate));
    }

    private synchronized boolean isOut(Reading reading) {
        return out.contains(reading);
    }

    synchronized void leave(Reading reading) {
        queue.remove(reading);
        out.remove(reading);
        notifyAll();
    }

    /// Sends no reading until the request that leaves at that time has had its turn.
    synchronized void reserve(Duration turn) {
        next = Collections.max(List.of(next, turn.plus(gap())));
    }

    /// Leaves a refused reading out of the rate that has passed, without lowering the pace.
    synchronized void forget(Reading reading) {
        recent.remove(reading);
    }

    synchronized void pass(Reading reading) {
        lastPass = time.elapsed();
        givenUp.remove(reading.question);
        // A quota may exempt health, which then passes during a block.
        if ((reading.withToken || reading.refused > 0)
                && (refusals == null || reading.sent.compareTo(refusals.since) >= 0)) {
            refusals = null;
            failing = false;
        }
    }

    /// Tells a gateway's limit from its outage, after it has answered a reading with 503. Waits up to a second for the readings
    /// that are still out.
    boolean othersSucceed(Reading reading) {
        Duration answered = time.elapsed();
        List<Reading> others = markUnavailable(reading);
        while (!passedLately() && anyAwaited(others)) {
            if (time.elapsed().minus(answered).compareTo(SECOND) >= 0) {
                // The gateway has let the others in, and they may hang. A limit refuses at once.
                return answered.minus(reading.sent).compareTo(SECOND) < 0 || fail();
            }
            queueTime.pause(MOMENT);
        }
        return passedLately() || fail();
    }

    private synchronized List<Reading> markUnavailable(Reading reading) {
        reading.unavailable = true;
        return List.copyOf(out);
    }

    private synchronized boolean anyAwaited(List<Reading> readings) {
        return readings.stream().anyMatch(r -> !r.unavailable && out.contains(r));
    }

    private synchronized boolean fail() {
        failing = true;
        return false;
    }

    synchronized boolean passedLately() {
        return lastPass != null && time.elapsed().minus(lastPass).compareTo(LATELY) < 0;
    }

    /// Lowers the pace after a refusal of a reading.
    ///
    /// @param pause the time after which the reading could be sent again
    synchronized Next refuse(Reading reading, Duration pause) {
        Duration now = time.elapsed();
        recent.remove(reading);
        if (givenUp.contains(reading.question)) {
            if (refusals != null && lasts(refusals, now)) {
                refusals.until = now;
            }
            return Next.GIVE_UP;
        }
        Refusals series = note(now, reading.sentAtRate);
        if (reading.unavailable) {
            // The gateway may limit connections, to fewer than are out now.
            int assumed = Math.max(LEAST_ASSUMED, Integer.highestOneBit(out.size()));
            series.lanes = Math.min(series.lanes, assumed);
        }
        if (reading.refused++ == 0) {
            reading.refusedSince = series.since;
        }
        Duration patience = PATIENCE.multipliedBy(running.getAsBoolean() ? 2 : 1);
        failing = now.plus(pause).minus(reading.refusedSince).compareTo(patience) > 0;
        if (failing) {
            givenUp.add(reading.question);
        } else {
            // The pause ends with the first attempt that may pass.
            series.until = Collections.max(List.of(series.until, now.plus(pause).minus(SECOND)));
        }
        Duration lasted = series.until.minus(series.since);
        if (reading.refused <= HALVINGS) {
            slowDown(series, (int) Math.min(HALVINGS, 1 + lasted.toSeconds()));
        }
        if (lasted.compareTo(SECOND) >= 0) {
            longWaits++;
        }
        if (lasted.compareTo(BLOCK) >= 0 && !series.block) {
            series.block = true;
            blocks++;
        }
        if (failing || hasStopped()) {
            return Next.GIVE_UP;
        }
        return series.block ? Next.REPEAT_AFTER_BLOCK : Next.REPEAT;
    }

    /// Lowers the pace after a refusal of a request that is never repeated.
    synchronized void refuse() {
        slowDown(note(time.elapsed(), rate), 1);
    }

    /// Adds a refusal to its series, and gives the quota a second to fill up.
    private Refusals note(Duration now, double sentAtRate) {
        if (refusals == null || !lasts(refusals, now)) {
            refusals = new Refusals(now, sentAtRate, lanes);
        }
        if (Double.isInfinite(sentAtRate)) {
            // A second can span two intervals of a quota, so half of this is within the quota.
            refusals.rate = Math.min(refusals.rate, Math.max(LEAST_ASSUMED, recent.size()));
        }
        refusals.until = Collections.max(List.of(refusals.until, now));
        next = Collections.max(List.of(next, now.plus(SECOND)));
        quietSince = now;
        return refusals;
    }

    /// Returns false if nothing was tried for so long that the limit may have ended in between.
    private static boolean lasts(Refusals series, Duration now) {
        return now.minus(series.until).compareTo(BLOCK) < 0;
    }

    private void slowDown(Refusals series, int halvings) {
        rate = Math.max(1, Math.min(rate, series.rate / (1 << halvings)));
        lanes = Math.max(1, Math.min(lanes, series.lanes >> halvings));
    }

    private void recover() {
        while (lanes < Lanes.PER_NODE && time.elapsed().minus(quietSince).compareTo(QUIET) >= 0) {
            quietSince = quietSince.plus(QUIET);
            lanes *= 2;
            rate = lanes < Lanes.PER_NODE ? rate * 2 : UNLIMITED;
            blocks = lanes < Lanes.PER_NODE ? Math.min(blocks, 1) : 0;
        }
    }

    synchronized boolean limited() {
        recover();
        return Double.isFinite(rate);
    }

    synchronized boolean blocked() {
        recover();
        return blocks >= 2;
    }

    synchronized int longWaits() {
        return longWaits;
    }
}
