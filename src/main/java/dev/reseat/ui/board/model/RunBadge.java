package dev.reseat.ui.board.model;

import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.EngineStates;
import dev.reseat.ui.runstate.StatusCounts;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;

/// The reload state on a card of the board.
public record RunBadge(CellStatus standing, BadgeText badge) {
    /// @param unfinished true if one of the mounts was reloaded on only some of its nodes
    static RunBadge of(StatusCounts mounts, boolean unfinished) {
        CellStatus together = mounts.together();
        boolean noneDone = mounts.count(CellStatus.NOT_RELOADED) == mounts.all();
        String word = unfinished && noneDone ? Messages.text("run.unfinished") : mounts.words();
        return new RunBadge(
                together,
                new BadgeText(word, together.tone(), mounts.sentence("board.stage.node")));
    }

    static RunBadge ofEngine(EngineStates.State state) {
        return new RunBadge(state.status(), state.badge());
    }

    /// Returns the state alone. A count of what is done stays, because *not reloaded* would deny it.
    String brief() {
        return standing.begun() ? standing.word() : badge.word();
    }

    public boolean reloading() {
        return standing == CellStatus.RELOADING;
    }

    /// Gives the reason a line of its own, because it may begin with a node or mount.
    public String sentence() {
        return (badge.word() + "\n" + badge.why()).strip();
    }
}
