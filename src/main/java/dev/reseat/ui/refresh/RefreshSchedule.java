package dev.reseat.ui.refresh;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Decides what to read next and when, based on earlier reads. Immutable: the same reads always give the same schedule.
///
/// @param line how often in a row nodes and token could not be read
/// @param lists how often in a row catalog or mount tables failed while nodes and token were readable
/// @param fullReadDue true if a full read is due as soon as possible, for example after reconnecting
public record RefreshSchedule(
        Optional<RefreshResult> nodes,
        Optional<RefreshResult> all,
        int line,
        int lists,
        boolean fullReadDue) {
    private static final Duration NODES = Duration.ofSeconds(10);
    private static final Duration ALL = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofMinutes(5);

    /// Limits the load on slow servers. Reads of nodes take at most a tenth of the time, full reads a twentieth.
    private static final int REST_NODES = 10;

    private static final int REST_ALL = 20;

    /// Further doublings would exceed the longest interval anyway.
    private static final int MOST_DOUBLINGS = 6;

    public static final RefreshSchedule FRESH =
            new RefreshSchedule(Optional.empty(), Optional.empty(), 0, 0, false);

    public RefreshSchedule after(RefreshResult reading) {
        boolean whole = reading.depth() == RefreshScope.EVERYTHING;
        boolean cut = reading.line().isPresent();
        boolean recovered = line > 0 && !cut && !whole;
        int listsNow = lists;
        if (whole && !cut) {
            listsNow = reading.lists().isPresent() ? lists + 1 : 0;
        }
        return new RefreshSchedule(
                Optional.of(reading),
                whole ? Optional.of(reading) : all,
                cut ? line + 1 : 0,
                listsNow,
                recovered || (fullReadDue && !whole));
    }

    /// Returns what is due now, if anything. After a connection failure, only nodes and token are read until that works again.
    ///
    /// @param held true during a reload, for which lists would wait
    public Optional<RefreshScope> due(Instant now, WindowVisibility visibility, boolean held) {
        if (!held && line == 0 && (fullReadDue || passed(all, allEvery(visibility), now))) {
            return Optional.of(RefreshScope.EVERYTHING);
        }
        return passed(nodes, nodesEvery(visibility), now)
                ? Optional.of(RefreshScope.NODES)
                : Optional.empty();
    }

    /// Returns when the parts that failed are read again.
    public Instant next(Instant now, WindowVisibility visibility) {
        Duration wait = line > 0 ? nodesEvery(visibility) : allEvery(visibility);
        return (line > 0 ? nodes : all).map(r -> r.endedAt().plus(wait)).orElse(now);
    }

    public Duration nodesEvery(WindowVisibility visibility) {
        // A read that only waited for an answer put no load on the server.
        Optional<RefreshResult> last = line > 0 ? Optional.empty() : nodes;
        return every(NODES, last, REST_NODES, doublings(nodes, line), visibility);
    }

    public Duration allEvery(WindowVisibility visibility) {
        return every(ALL, all, REST_ALL, doublings(all, lists), visibility);
    }

    /// An outage doesn't slow the reads down, because the user waits for its end.
    private static int doublings(Optional<RefreshResult> last, int failures) {
        return last.filter(RefreshResult::outage).isPresent() ? 0 : failures;
    }

    private static Duration every(
            Duration usual,
            Optional<RefreshResult> last,
            int rest,
            int failures,
            WindowVisibility visibility) {
        Duration pause = last.map(r -> r.took().multipliedBy(rest)).orElse(usual);
        Duration base = longer(usual, pause);
        Duration doubled =
                base.multipliedBy(visibility.intervalFactor())
                        .multipliedBy(1L << Math.min(failures, MOST_DOUBLINGS));
        return failures == 0 || doubled.compareTo(LONGEST) <= 0 ? doubled : longer(base, LONGEST);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    /// Returns true if a read is due. It is also due if the clock was set back, because the wait could take forever.
    private static boolean passed(Optional<RefreshResult> last, Duration wait, Instant now) {
        return last.map(RefreshResult::endedAt)
                .map(at -> now.isBefore(at.minusSeconds(1)) || !now.isBefore(at.plus(wait)))
                .orElse(true);
    }
}
