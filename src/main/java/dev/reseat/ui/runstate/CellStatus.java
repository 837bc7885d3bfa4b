package dev.reseat.ui.runstate;

import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.OwnAnswers;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnnamedFailure;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;

/// The state of a cell, mount or node in a reload, with its word and color. The board draws later constants on top.
public enum CellStatus {
    /// Its request was never sent.
    NOT_RELOADED("reload.cell.notReloaded", Tone.NEUTRAL),
    /// Its request has not been sent yet.
    WAITING("reload.cell.waiting", Tone.NEUTRAL),
    /// The node's own report verifies the reload.
    VERIFIED("board.stage.verified", Tone.SUCCESS),
    /// The node has reported success on a global reload of Vault Enterprise.
    REPORTED("reload.cell.reported", Tone.SUCCESS),
    /// The node has answered its own request, and the mount responds. Nothing shows its restart.
    DONE("reload.cell.done", Tone.SUCCESS),
    /// The mount responds after the reload, but nothing shows its restart.
    UNVERIFIED("reload.cell.responds", Tone.SUCCESS_OUTLINE),
    /// The server reports success, but the node hasn't shown that the reviewed build works.
    UNCONFIRMED("run.unconfirmed", Tone.ATTENTION),
    /// The result is unknown.
    UNKNOWN("reload.cell.unknown", Tone.UNKNOWN),
    /// Its request is in progress, or its effect isn't visible yet.
    RELOADING("reload.cell.reloading", Tone.ACCENT),
    /// The server has answered the reload of several mounts with an error, and nothing tells which of them has failed.
    SUSPECTED("reload.cell.suspected", Tone.DANGER),
    /// The reload had no effect.
    FAILED("reload.cell.failed", Tone.DANGER),
    /// The plugin doesn't answer requests.
    DOWN("reload.cell.down", Tone.DANGER);

    private final String key;
    private final Tone tone;

    CellStatus(String key, Tone tone) {
        this.key = key;
        this.tone = tone;
    }

    /// Converts the state of a cell. After the verdict, cells that are still awaited count as unknown.
    static CellStatus of(ReloadRun run, CellState state) {
        boolean over = run.verdict().isPresent();
        return switch (state) {
            case CellState.Waiting _ -> over || run.stopped().isPresent() ? NOT_RELOADED : WAITING;
            case CellState.Reloading _ -> over ? UNKNOWN : RELOADING;
            case CellState.Verified _ -> VERIFIED.in(run);
            case CellState.Unverified _ -> UNVERIFIED.in(run);
            case CellState.Failed _ -> FAILED;
            case CellState.Down _ -> DOWN;
            case CellState.Unknown _ -> UNKNOWN;
        };
    }

    /// Returns the state of a mount at a node, both by their number in the plan.
    public static CellStatus of(ReloadRun run, int mount, int node) {
        CellRef place = new CellRef(mount, node);
        CellState state = run.cells().at(place).state();
        if (UnnamedFailure.at(run, place)) {
            return UnnamedFailure.isAlone(run, place) ? FAILED : SUSPECTED;
        }
        if (!(state instanceof CellState.Unverified)) {
            return of(run, state);
        }
        if (run.verdict().isPresent() && !run.confirmed(place)) {
            return UNCONFIRMED;
        }
        return unverified(run, OwnAnswers.at(run, place));
    }

    /// Returns the state of cells that respond without a trace of their restart.
    ///
    /// @param ownAnswer true if their node has answered its own request
    static CellStatus unverified(ReloadRun run, boolean ownAnswer) {
        return (ownAnswer ? DONE : UNVERIFIED).in(run);
    }

    /// Returns this good state, unless the run goes by reports. All its nodes then have the same word.
    CellStatus in(ReloadRun run) {
        return run.plan().reporting().counted() ? REPORTED : this;
    }

    public String word() {
        return Messages.text(key);
    }

    public Tone tone() {
        return tone;
    }

    /// Returns true if its request has been sent.
    public boolean begun() {
        return this != WAITING && this != NOT_RELOADED;
    }

    public boolean done() {
        return this == VERIFIED
                || this == REPORTED
                || this == DONE
                || this == UNVERIFIED
                || this == UNCONFIRMED;
    }

    public boolean green() {
        return done() && this != UNCONFIRMED;
    }

    public boolean bad() {
        return this == SUSPECTED || this == FAILED || this == DOWN;
    }
}
