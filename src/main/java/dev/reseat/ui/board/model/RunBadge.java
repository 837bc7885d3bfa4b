package dev.reseat.ui.board.model;

import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.CellStatus;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.StatusCounts;

/// The reload state on a card of the board.
public record RunBadge(CellStatus standing, BadgeText badge) {
    static RunBadge of(StatusCounts mounts) {
        CellStatus together = mounts.together();
        return new RunBadge(
                together,
                new BadgeText(
                        mounts.words(), together.tone(), mounts.sentence("board.stage.node")));
    }

    /// Returns the state alone. A count of what is done stays, because *not reloaded* would deny it.
    String brief() {
        return standing.begun() ? standing.word() : badge.word();
    }

    public boolean reloading() {
        return standing == CellStatus.RELOADING;
    }

    public String sentence() {
        return badge.why().isEmpty()
                ? badge.word()
                : Messages.text("board.stage.why", badge.word(), badge.why());
    }
}
