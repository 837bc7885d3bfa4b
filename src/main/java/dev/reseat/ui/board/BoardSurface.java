package dev.reseat.ui.board;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.BoardColors;
import dev.reseat.ui.board.canvas.TextMetrics;
import dev.reseat.ui.board.content.AccessibleText;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.board.model.BoardPlan;
import dev.reseat.ui.board.model.BoardSettings;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.CardWidths;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.board.model.ScrollPosition;
import dev.reseat.ui.board.paint.BoardPainter;
import dev.reseat.ui.board.paint.ElementTooltip;
import dev.reseat.ui.board.paint.Minimap;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import java.util.Optional;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.SnapshotParameters;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.Tooltip;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Region;

/// Draws the board and its scroll bar. Draws at most once per frame, and only the visible part.
final class BoardSurface extends Region {
    private static final double LEAST_THUMB = 36;

    /// The smallest readable zoom. If the board is still too wide, a part of it is cut off.
    private static final int LEAST_PERCENT = 30;

    private final BoardColors colors = new BoardColors(this::requestLayout);
    private final TextMetrics metrics = new TextMetrics();
    private final Canvas canvas = new Canvas();
    private final ScrollBar bar = new ScrollBar();
    private final Tooltip tooltip = PanelWidgets.tooltip("");
    private final BoardState board;
    private final ElementTooltip reasons;
    private boolean following;
    // tooltip of the minimap at the mouse position
    private String tick = "";
    private boolean pointsAtInfo;

    BoardSurface(BoardModel model) {
        this.board = new BoardState(model, this::changed);
        this.reasons = new ElementTooltip(board);
        setId("board-surface");
        getStyleClass().add("board-surface");
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.TEXT);
        setMinSize(0, 0);
        bar.setId("board-scroll");
        bar.setOrientation(Orientation.VERTICAL);
        bar.valueProperty().addListener((_, _, now) -> barMoved(now.doubleValue()));
        canvas.setMouseTransparent(true);
        getChildren().addAll(colors, canvas, bar);
        getChildren().addAll(metrics.samples());
        metrics.samples().forEach(l -> l.fontProperty().addListener((_, _, _) -> requestLayout()));
        focusedProperty().addListener((_, _, _) -> changed());
        // changes are skipped while the board isn't in a scene
        sceneProperty().addListener((_, _, _) -> changed());
        model.selection().mountsProperty().addListener((_, _, _) -> changed());
        model.shownProperty().addListener((_, _, _) -> board.renew());
        model.changedProperty().addListener((_, _, _) -> changed());
        model.runProperty().addListener((_, _, _) -> board.renew());
        model.settings().denseProperty().addListener((_, _, _) -> board.renew());
        model.settings().zoomProperty().addListener((_, _, _) -> zoomed());
        zoomed();
    }

    WritableImage picture() {
        SnapshotParameters how = new SnapshotParameters();
        how.setFill(colors.of(BoardColor.GROUND));
        return canvas.snapshot(how, null);
    }

    BoardState state() {
        return board;
    }

    /// Screen pixels per layout unit.
    double unit() {
        return metrics.size() / 13;
    }

    Columns columns() {
        return Columns.of(getWidth(), unit());
    }

    private void zoomed() {
        zoom();
        requestLayout();
    }

    /// Applies the user's zoom, but limits it to the width of the window, because the board doesn't scroll horizontally.
    private void zoom() {
        int wanted = board.model().settings().zoomProperty().get();
        // whole percents, so that resizing the window doesn't create a font for each pixel
        double available = Math.floor(100 * Columns.largest(getWidth()) / textUnit());
        board.model()
                .settings()
                .limitZoom(getWidth() > 0 ? (int) available : BoardSettings.LARGEST);
        metrics.zoom(
                getWidth() > 0
                        ? Math.clamp(available, LEAST_PERCENT, wanted) / 100
                        : wanted / 100.0);
    }

    /// Screen pixels per layout unit without zoom.
    private double textUnit() {
        return metrics.unzoomed() / 13;
    }

    /// Sets the zoom so that the longest column just fits.
    void fit() {
        double tall = board.scrolled().height() + board.scrolled().range();
        board.model().settings().fit(getHeight(), tall * textUnit());
    }

    Optional<Minimap> strip() {
        return Minimap.of(board, columns());
    }

    Optional<Element> at(double x, double y) {
        Columns columns = columns();
        BoardPlan plan = board.scrolled().plan();
        return plan.lanes().stream()
                .filter(l -> columns.of(plan, l).has(x))
                .findFirst()
                .flatMap(l -> l.at(y / unit() + board.scrolled().of(l)))
                .filter(BoardColumn.Slot::reachable)
                .map(BoardColumn.Slot::element)
                .filter(e -> e.indent() == 0 || x >= columns.mounts().left() + e.indent() * unit());
    }

    /// Returns true if a position on a card belongs to the icon that opens its details.
    boolean onInfo(Element element, double x) {
        Columns.Band band =
                element instanceof Element.OfPlugin ? columns().plugins() : columns().mounts();
        return element.hasInfo() && x >= band.right() - CardWidths.right(element) * unit();
    }

    /// Updates texts and layout. Does nothing while another screen is shown.
    private void changed() {
        if (getScene() == null) {
            return;
        }
        Optional<Element> focused = board.focused();
        String said =
                focused.map(reasons::accessibleText).orElse(Messages.text("board.say.nothing"));
        if (!said.equals(getAccessibleText())) {
            setAccessibleRoleDescription(focused.map(AccessibleText::role).orElse(null));
            setAccessibleText(said);
            // changing the properties doesn't notify screen readers
            notifyAccessibleAttributeChanged(AccessibleAttribute.ROLE_DESCRIPTION);
            notifyAccessibleAttributeChanged(AccessibleAttribute.TEXT);
        }
        showTooltip();
        requestLayout();
    }

    void point(double x, double y) {
        tick = strip().filter(s -> s.band().has(x)).map(s -> reasons.of(s, y)).orElse("");
        Optional<Element> pointed = at(x, y);
        pointsAtInfo = pointed.filter(element -> onInfo(element, x)).isPresent();
        setCursor(pointsAtInfo ? Cursor.HAND : null);
        board.point(pointed);
        // the hovered element stays the same between minimap ticks, so update the tooltip here
        showTooltip();
    }

    /// Shows a tooltip with the state of the hovered element.
    private void showTooltip() {
        String why =
                pointsAtInfo
                        ? Messages.text("board.menu.details")
                        : board.pointedAt().map(reasons::of).orElse(tick);
        if (why.isEmpty()) {
            tooltip.hide();
            Tooltip.uninstall(this, tooltip);
        } else if (!why.equals(tooltip.getText())) {
            Tooltip.install(this, tooltip);
        }
        tooltip.setText(why);
    }

    private void barMoved(double value) {
        if (!following) {
            board.scroll(value - board.scrolled().offset());
        }
    }

    @Override
    protected void layoutChildren() {
        zoom();
        double unit = unit();
        CardWidths available = new CardWidths(columns(), metrics);
        if (!available.equals(board.widths()) || board.scrolled().height() != getHeight() / unit) {
            board.resize(getHeight() / unit, available);
        }
        canvas.setWidth(getWidth());
        canvas.setHeight(getHeight());
        double wide = bar.prefWidth(-1);
        bar.resizeRelocate(getWidth() - wide, 0, wide, getHeight());
        ScrollPosition scrolled = board.scrolled();
        following = true;
        bar.setVisible(scrolled.range() > 0);
        bar.setMax(Math.max(1, scrolled.range()));
        bar.setVisibleAmount(
                // keep the thumb long enough to see and grab
                bar.getMax()
                        * Math.max(
                                LEAST_THUMB / Math.max(1, getHeight()),
                                scrolled.height() / (scrolled.range() + scrolled.height())));
        bar.setUnitIncrement(scrolled.plan().sizes().mount());
        bar.setBlockIncrement(scrolled.height() * 0.9);
        bar.setValue(scrolled.offset());
        following = false;
        BoardCanvas brush =
                new BoardCanvas(canvas.getGraphicsContext2D(), colors::of, metrics, unit);
        new BoardPainter(brush, board, columns(), isFocused()).paint(getWidth(), getHeight());
    }
}
