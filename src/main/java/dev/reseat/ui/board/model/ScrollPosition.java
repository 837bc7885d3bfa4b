package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.Range;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The scroll position of the board. The offset moves the longest column, and the others in proportion, so that all reach their
/// ends together.
///
/// @param height visible height in layout units
/// @param offset 0 to `range()`
/// @param held how far each column was moved up before the layout changed; empty once the user has scrolled
public record ScrollPosition(BoardPlan plan, double height, double offset, List<Double> held) {
    /// Space around an element after scrolling to it.
    private static final double MARGIN = 8;

    public ScrollPosition {
        offset = Math.clamp(offset, 0, range(plan, height, held));
    }

    public ScrollPosition(BoardPlan plan, double height, double offset) {
        this(plan, height, offset, List.of());
    }

    /// Returns the position in another layout. Each column stays where it is, as far as it is long enough.
    ///
    /// @param gap the empty space that may open below a column that is as long as before
    ScrollPosition kept(BoardPlan newPlan, double newHeight, double gap) {
        List<Double> ups = new ArrayList<>();
        for (int i = 0; i < plan.lanes().size(); i++) {
            BoardColumn before = plan.lanes().get(i);
            BoardColumn lane = newPlan.lanes().get(i);
            double below = lane.height() == before.height() ? gap : 0;
            ups.add(Math.min(of(before), range(lane, newHeight - below)));
        }
        return new ScrollPosition(newPlan, newHeight, Collections.max(ups), List.copyOf(ups));
    }

    private static double range(BoardPlan plan, double height, List<Double> held) {
        return held.stream().reduce(range(plan, height), Math::max);
    }

    private static double range(BoardPlan plan, double height) {
        return plan.lanes().stream().mapToDouble(l -> range(l, height)).max().orElse(0);
    }

    private static double range(BoardColumn lane, double height) {
        return Math.max(0, lane.height() - height);
    }

    public double range() {
        return range(plan, height, held);
    }

    /// Returns how far a column is moved up.
    public double of(BoardColumn lane) {
        if (!held.isEmpty()) {
            return held.get(plan.lanes().indexOf(lane));
        }
        return offset == 0 ? 0 : offset * range(lane, height) / range();
    }

    ScrollPosition at(double newOffset) {
        return new ScrollPosition(plan, height, newOffset);
    }

    /// Returns the position at which a column is moved up by a distance, as far as possible.
    private ScrollPosition at(BoardColumn lane, double up) {
        double own = range(lane, height);
        return own == 0 ? this : at(up * range(plan, height) / own);
    }

    /// Returns the closest position at which an element is completely visible.
    ScrollPosition reveal(BoardColumn lane, BoardColumn.Slot slot) {
        // include the heading above the first element
        double top = slot.y() < 40 ? 0 : slot.y() - MARGIN;
        double bottom = slot.bottom() + MARGIN - height;
        double here = of(lane);
        return top < here ? at(lane, top) : bottom > here ? at(lane, bottom) : this;
    }

    /// Returns the position with a part of a mounts row in the middle.
    ///
    /// @param number one of the numbers that the row contains
    ScrollPosition center(BoardColumn.Slot slot, int number) {
        Range own = slot.element().mounts();
        double part = (number - own.from() + 0.5) / Math.max(1, own.size());
        return at(plan.mounts(), slot.y() + part * slot.height() - height / 2);
    }

    /// Returns the numbers of the visible rows, including those in collapsed groups. The numbers after the mounts belong to the
    /// unreadable namespaces.
    public Range seen() {
        double up = of(plan.mounts());
        int first = -1;
        int last = 0;
        for (BoardColumn.Slot slot : plan.mounts().between(up, up + height)) {
            Range own = slot.element().own();
            if (own.size() > 0) {
                first = first < 0 ? own.from() : first;
                last = own.to();
            }
        }
        // if only the heading of the unreadable namespaces is visible, all mounts are above
        boolean behind = first < 0 && up > 0 && !plan.all().unread().isEmpty();
        int mounts = plan.all().size();
        return behind ? new Range(mounts, mounts) : new Range(Math.max(0, first), last);
    }
}
