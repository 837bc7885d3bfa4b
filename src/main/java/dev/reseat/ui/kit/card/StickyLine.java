package dev.reseat.ui.kit.card;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.DoubleBinding;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// Holds a line of a card at the lower edge of a scrolling page, until the user has scrolled to its place.
public final class StickyLine {
    private static final PseudoClass STUCK = PseudoClass.getPseudoClass("stuck");

    /// The margin above and below the line, as in the stylesheet.
    private static final double GAP = 6;

    private final ScrollPane page;
    private final Region free;
    private @Nullable TextLineView held;
    private Subscription holding = Subscription.EMPTY;

    /// @param free a part above the line that it never covers
    public StickyLine(ScrollPane page, Region free) {
        this.page = page;
        this.free = free;
    }

    /// Holds the line of a button instead of the former one.
    ///
    /// @param button null for none
    public void hold(@Nullable Node button) {
        Node around = button;
        while (around != null && !(around instanceof TextLineView)) {
            around = around.getParent();
        }
        if (around != null && around.equals(held)) {
            return;
        }
        holding.unsubscribe();
        holding = Subscription.EMPTY;
        held = (TextLineView) around;
        if (held != null) {
            hold(held, held.getParent());
        }
    }

    private void hold(TextLineView line, Parent card) {
        DoubleBinding lift =
                Bindings.createDoubleBinding(
                        () -> liftOf(line, card),
                        card.localToSceneTransformProperty(),
                        line.layoutYProperty(),
                        line.heightProperty(),
                        page.heightProperty(),
                        free.localToSceneTransformProperty(),
                        free.heightProperty());
        holding =
                lift.subscribe(by -> lift(line, by.doubleValue()))
                        .and(lift::dispose)
                        .and(() -> lift(line, 0));
    }

    private double liftOf(TextLineView line, Parent card) {
        double top = y(card, line.getLayoutY());
        double belowEdge = top + line.getHeight() + GAP - y(page, page.getHeight());
        double spaceAbove = top - GAP - y(free, free.getHeight());
        return Math.max(0, Math.min(belowEdge, spaceAbove));
    }

    /// Reads the property, which otherwise reports no further change.
    private static double y(Node node, double inside) {
        return node.getLocalToSceneTransform().transform(0, inside).getY();
    }

    private static void lift(TextLineView line, double by) {
        line.setTranslateY(-by);
        line.pseudoClassStateChanged(STUCK, by > 0);
    }
}
