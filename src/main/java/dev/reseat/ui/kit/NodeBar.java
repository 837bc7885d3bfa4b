package dev.reseat.ui.kit;

import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.StatusCounts;
import dev.reseat.ui.text.Tone;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;

/// A bar that shows which shares of a node's mounts are in which state.
public final class NodeBar extends Pane {
    private static final List<CellStatus> ORDER =
            List.of(
                    CellStatus.VERIFIED,
                    CellStatus.REPORTED,
                    CellStatus.DONE,
                    CellStatus.UNVERIFIED,
                    CellStatus.UNCONFIRMED,
                    CellStatus.FAILED,
                    CellStatus.DOWN,
                    CellStatus.UNKNOWN,
                    CellStatus.RELOADING);

    private static final PseudoClass GRAY = PseudoClass.getPseudoClass("gray");

    private final Rectangle outline = new Rectangle();
    private StatusCounts counts = new StatusCounts();

    public NodeBar() {
        getStyleClass().add("reload-bar");
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setClip(outline);
        for (CellStatus status : ORDER) {
            Region part = new Region();
            part.getStyleClass().addAll("reload-bar-part", status.tone().styleClass());
            getChildren().add(part);
        }
    }

    public void show(NodeFact fact) {
        counts = fact.counts();
        pseudoClassStateChanged(GRAY, fact.tone() == Tone.NEUTRAL && counts.together().done());
        setAccessibleText(fact.name() + ": " + counts.sentence("board.stage.node"));
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        outline.setWidth(getWidth());
        outline.setHeight(getHeight());
        outline.setArcWidth(getHeight());
        outline.setArcHeight(getHeight());
        double x = 0;
        for (int i = 0; i < ORDER.size(); i++) {
            int count = counts.count(ORDER.get(i));
            double share = getWidth() * count / Math.max(1, counts.all());
            // one failure among thousands must show
            double width = count > 0 && ORDER.get(i).bad() ? Math.max(share, getHeight()) : share;
            getChildren()
                    .get(i)
                    .resizeRelocate(Math.min(x, getWidth() - width), 0, width, getHeight());
            x += width;
        }
    }
}
