package dev.reseat.ui.kit;

import java.util.List;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;

/// Two texts, or a text and a button, side by side. If they don't fit, the second goes below, so that neither is cut.
public final class PairPane extends WrappingPane {
    private static final double GAP = 10;

    /// The least width of the first column, in times of its font size.
    private static final double COLUMN = 6.8;

    private final boolean columns;
    private final Labeled left;
    private final Region right;
    private final boolean wraps;
    private List<PairPane> peers = List.of(this);
    private boolean aligned;
    private boolean atRight;

    /// Puts the second text at the right edge.
    public PairPane(Labeled left, Region right) {
        this(left, right, false, false);
    }

    private PairPane(Labeled left, Region right, boolean columns, boolean wraps) {
        this.columns = columns;
        this.wraps = wraps;
        this.left = left;
        this.right = right;
        getChildren().setAll(left, right);
    }

    /// Lets the second text begin after a column, so that texts below each other are aligned.
    ///
    /// @param prose true if the second text may take several lines in its column
    public static PairPane columns(Labeled left, Region right, boolean prose) {
        return new PairPane(left, right, true, prose);
    }

    /// Aligns the second text with those of other rows: all beside the first texts, or all below.
    ///
    /// @param rows including this one
    public void align(List<PairPane> rows) {
        peers = rows;
        aligned = true;
        requestLayout();
    }

    /// Keeps the second text at the right edge also when it goes below.
    public PairPane keepRight() {
        atRight = true;
        return this;
    }

    private double least() {
        return columns ? COLUMN * left.getFont().getSize() : 0;
    }

    private double column() {
        return snapSizeX(
                peers.stream().mapToDouble(p -> p.left.prefWidth(-1)).reduce(least(), Math::max));
    }

    private boolean fits(double width) {
        double beside = width - column() - GAP;
        if (columns && !aligned && width >= 0 && left.prefWidth(-1) > least()) {
            return false;
        }
        return width < 0
                || peers.stream()
                        .allMatch(p ->
                                p.right.prefWidth(-1) <= beside || (p.wraps && beside > width / 2));
    }

    /// Returns how far the second text moves up, because it has room beside the last line of the first.
    private double rise(double width) {
        boolean room =
                atRight
                        && left instanceof WrappingLabel path
                        && path.lastLineWidth(width) + GAP / 2 + right.prefWidth(-1) <= width;
        return room ? snapSizeY(right.prefHeight(width)) : 0;
    }

    private double inner(double width) {
        return width - snappedLeftInset() - snappedRightInset();
    }

    @Override
    protected double computePrefWidth(double height) {
        // wide enough for all rows, because the height for this width depends on them
        double widest = peers.stream().mapToDouble(p -> p.right.prefWidth(-1)).max().orElse(0);
        return snapSizeX(column() + GAP + widest) + snappedLeftInset() + snappedRightInset();
    }

    @Override
    protected double computePrefHeight(double width) {
        double inner = width < 0 ? -1 : inner(width);
        double beside = wraps && inner >= 0 ? inner - column() - GAP : -1;
        double content =
                fits(inner)
                        ? Math.max(left.prefHeight(-1), right.prefHeight(beside))
                        : left.prefHeight(inner) + right.prefHeight(inner) - rise(inner);
        return snapSizeY(content) + snappedTopInset() + snappedBottomInset();
    }

    @Override
    protected void layoutChildren() {
        double x = snappedLeftInset();
        double y = snappedTopInset();
        double inner = inner(getWidth());
        if (fits(inner)) {
            double width = columns ? inner - column() - GAP : snapSizeX(right.prefWidth(-1));
            // leaves room for a focus ring
            double end = columns ? snapSizeX(left.prefWidth(-1)) : inner - width - GAP / 2;
            double height = left.prefHeight(-1);
            // a button is higher than the text beside it
            double below = Math.max(0, right.prefHeight(-1) - height) / 2;
            left.resizeRelocate(x, y + (wraps ? 0 : snapPositionY(below)), end, height);
            right.resizeRelocate(x + inner - width, y, width, right.prefHeight(wraps ? width : -1));
        } else {
            double height = left.prefHeight(inner);
            left.resizeRelocate(x, y, inner, height);
            double width = Math.min(inner, snapSizeX(right.prefWidth(-1)));
            right.resizeRelocate(
                    atRight ? x + inner - width : x,
                    y + height - rise(inner),
                    width,
                    right.prefHeight(inner));
        }
    }
}
