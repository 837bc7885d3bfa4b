package dev.reseat.ui.runstate;

import static dev.reseat.ui.runstate.CellStatus.DONE;
import static dev.reseat.ui.runstate.CellStatus.DOWN;
import static dev.reseat.ui.runstate.CellStatus.FAILED;
import static dev.reseat.ui.runstate.CellStatus.NOT_RELOADED;
import static dev.reseat.ui.runstate.CellStatus.RELOADING;
import static dev.reseat.ui.runstate.CellStatus.REPORTED;
import static dev.reseat.ui.runstate.CellStatus.UNCONFIRMED;
import static dev.reseat.ui.runstate.CellStatus.UNKNOWN;
import static dev.reseat.ui.runstate.CellStatus.UNVERIFIED;
import static dev.reseat.ui.runstate.CellStatus.VERIFIED;
import static dev.reseat.ui.runstate.CellStatus.WAITING;

import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.OwnAnswers;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnnamedFailure;
import dev.reseat.ui.text.Messages;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/// Counts mounts or cells by their reload state, and summarizes them.
public final class StatusCounts {
    private final Map<CellStatus, Integer> counts = new EnumMap<>(CellStatus.class);

    /// Counts the cells of a node.
    public static StatusCounts ofNode(ReloadRun run, int node) {
        Cells.Counts c = run.cells().countsOf(node);
        // Whichever mount it was, the reload has failed at this node.
        int failed = (int) UnnamedFailure.all(run).stream().filter(p -> p.node() == node).count();
        return of(run, c, c.unverified() > 0 && OwnAnswers.at(run, node))
                .add(FAILED, failed)
                .add(UNKNOWN, -failed);
    }

    private static StatusCounts of(ReloadRun run, Cells.Counts c, boolean ownAnswers) {
        return new StatusCounts()
                .add(CellStatus.of(run, new CellState.Waiting()), c.waiting())
                .add(CellStatus.of(run, new CellState.Reloading()), c.reloading())
                .add(VERIFIED.in(run), c.verified())
                .add(CellStatus.unverified(run, ownAnswers), c.unverified())
                .add(FAILED, c.failed())
                .add(DOWN, c.down())
                .add(UNKNOWN, c.unknown());
    }

    /// Counts the cells of a mount. Before its request is sent, all are waiting.
    public static StatusCounts ofMount(ReloadRun run, int mount) {
        Cells.Counts c = run.cells().countsOfMount(mount);
        if (!run.touched(mount)) {
            return of(run, new Cells.Counts(c.all(), 0, 0, 0, 0, 0, 0), false);
        }
        if (c.failed() + c.down() == 0 && CellBadge.failedByReport(run, mount)) {
            // Nothing tells which node has failed, but the mount has.
            return of(run, c, false).add(FAILED, 1).add(c.unknown() > 0 ? UNKNOWN : RELOADING, -1);
        }
        if (c.unverified() + c.unknown() == 0) {
            return of(run, c, false);
        }
        StatusCounts counts = new StatusCounts();
        for (int node = 0; node < c.all(); node++) {
            counts.add(CellStatus.of(run, mount, node), 1);
        }
        return counts;
    }

    /// Counts everything that is done as unconfirmed.
    public StatusCounts unconfirmed() {
        counts.put(UNCONFIRMED, good());
        Stream.of(VERIFIED, REPORTED, DONE, UNVERIFIED).forEach(counts::remove);
        return this;
    }

    public StatusCounts add(CellStatus status, int more) {
        counts.merge(status, more, Integer::sum);
        return this;
    }

    public int count(CellStatus status) {
        return counts.getOrDefault(status, 0);
    }

    public int all() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    int good() {
        return count(VERIFIED)
                + count(REPORTED)
                + count(DONE)
                + count(UNVERIFIED)
                + count(UNCONFIRMED);
    }

    /// Returns the summary state. Failures take precedence, and nothing counts as done until everything is. Without any count
    /// it is unknown.
    public CellStatus together() {
        return Stream.of(
                        DOWN,
                        FAILED,
                        CellStatus.SUSPECTED,
                        RELOADING,
                        UNKNOWN,
                        WAITING,
                        NOT_RELOADED,
                        UNCONFIRMED,
                        UNVERIFIED,
                        DONE,
                        REPORTED,
                        VERIFIED)
                .filter(s -> count(s) > 0)
                .findFirst()
                .orElse(UNKNOWN);
    }

    /// Returns one word if all are done or have the same state. Otherwise counts those that failed or are unknown, or else the finished ones.
    public String words() {
        CellStatus status = together();
        int these = count(status);
        if (these == all() || status.done()) {
            return status.word();
        }
        if (status.bad() || status == UNKNOWN) {
            return Messages.text("board.stage.some", these, status.word());
        }
        String key = status == RELOADING ? "board.stage.reloading" : "board.stage.done";
        return Messages.text(key, good(), all());
    }

    /// Returns a sentence about all of them.
    ///
    /// @param key message key, which depends on what is counted
    public String sentence(String key) {
        return Messages.text(key, good(), all(), count(VERIFIED));
    }
}
