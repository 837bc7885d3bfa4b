package dev.reseat.ui.kit;

import dev.reseat.ui.text.LineBreaks;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.text.Text;

/// A label that wraps. The toolkit breaks only at spaces, and otherwise inside a word, so monospaced text gets its own line breaks.
final class WrappingLabel extends Label {
    /// The last answer: while the boxes around it are laid out, each asks for the same height once more.
    private double measuredWidth = Double.NaN;

    private double measuredHeight;

    WrappingLabel(String text) {
        super(text);
        setWrapText(true);
        setMinHeight(USE_PREF_SIZE);
    }

    /// Returns the lines of a monospaced text that is wider than the label. Empty for others.
    private List<String> lines(double width) {
        double around = snappedLeftInset() + snappedRightInset();
        if (width <= around || !getStyleClass().contains("code")) {
            return List.of();
        }
        double whole = super.computePrefWidth(-1) - around;
        int longest = getText().lines().mapToInt(String::length).max().orElse(0);
        int letters = (int) ((width - around) * longest / whole);
        return letters < 1 || letters >= longest
                ? List.of()
                : getText()
                        .lines()
                        .flatMap(line -> LineBreaks.of(line, _ -> letters).stream())
                        .toList();
    }

    /// Returns the width of the last line of a monospaced text that wraps. Otherwise the given width.
    double lastLineWidth(double width) {
        List<String> lines = getGraphic() == null ? lines(width) : List.of();
        return lines.isEmpty()
                ? width
                : prefWidth(-1) * lines.getLast().length() / getText().length();
    }

    @Override
    public void requestLayout() {
        measuredWidth = Double.NaN;
        super.requestLayout();
    }

    @Override
    protected double computePrefHeight(double width) {
        if (width != measuredWidth) {
            measuredHeight = measure(width);
            measuredWidth = width;
        }
        return measuredHeight;
    }

    private double measure(double width) {
        int lines = lines(width).size();
        int given = (int) getText().lines().count();
        double around = snappedTopInset() + snappedBottomInset();
        return lines == 0
                ? LongWords.height(this, width, super.computePrefHeight(width))
                : snapSizeY(around + lines * (super.computePrefHeight(-1) - around) / given);
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        List<String> lines = lines(getWidth());
        if (lines.isEmpty()) {
            LongWords.draw(this);
            return;
        }
        for (Node child : getChildren()) {
            if (child instanceof Text drawn) {
                drawn.setText(String.join("\n", lines));
                // The toolkit would also break a line whose last blank has no room.
                drawn.setWrappingWidth(0);
                drawn.relocate(
                        snappedLeftInset(),
                        (getHeight() - drawn.getLayoutBounds().getHeight()) / 2);
            }
        }
    }
}
