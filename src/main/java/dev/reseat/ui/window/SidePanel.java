package dev.reseat.ui.window;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.SplitPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.controlsfx.control.MasterDetailPane;
import org.jspecify.annotations.Nullable;

/// The panel on the right. It stands beside the screen with a draggable edge, or floats over it in a narrow window.
public final class SidePanel extends StackPane {
    private static final String NAME = "side-panel";

    /// In pixels at the default text size.
    private static final double USUAL_WIDTH = 360;

    private final StackPane screen;
    private final MasterDetailPane split;
    private final Preferences preferences;
    private final Button planButton = new Button();
    private final Button button =
            PanelWidgets.iconButton(
                    "window-panel",
                    Icon.PANEL.node(),
                    Messages.text("shell.panel"),
                    Messages.text("shell.panel.key"));
    private final ObjectProperty<Optional<ReloadPlan>> hidden =
            new SimpleObjectProperty<>(Optional.empty());
    private final Node usual;
    private final ObservableValue<Double> covered;
    private boolean narrow;
    private boolean brought;
    private double scale = 1;
    private double width;

    /// The divider's position when the user last pressed a mouse button.
    private double pressedAt;

    /// True if the panel was hidden at the first click of a double click.
    private boolean hiddenAtClick;

    /// @param screen the content beside or below the panel, with its notices
    /// @param usual the content while no item is open
    /// @param preferences stores the width
    SidePanel(StackPane screen, Node usual, Preferences preferences) {
        this.usual = usual;
        this.screen = screen;
        this.preferences = preferences;
        this.width = preferences.read(NAME).map(SidePanel::pixels).orElse(USUAL_WIDTH);
        this.covered =
                Bindings.createObjectBinding(
                        () -> floats() ? getWidth() : 0, screen.getChildren(), widthProperty());
        getStyleClass().add("panel");
        getChildren().setAll(usual);
        split = new MasterDetailPane(Side.RIGHT, screen, this, true);
        split.setAnimated(false);
        split.setFocusTraversable(false);
        split.setMinWidth(0);
        split.widthProperty().subscribe(this::keepWidth);
        split.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> pressedAt = split.getDividerPosition());
        split.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> rememberWidth());
        split.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                e -> {
                    if (e.getClickCount() == 1) {
                        hiddenAtClick = !shows();
                    }
                });
        // The first click can open the panel below the pointer, where the second must press
        // nothing.
        addEventFilter(
                MouseEvent.ANY,
                e -> {
                    if (hiddenAtClick && e.getClickCount() > 1) {
                        e.consume();
                    }
                });
        // An open item is closed by the window, which then hides the panel.
        screen.addEventHandler(
                KeyEvent.KEY_PRESSED,
                e -> {
                    boolean alone = floats() && getChildren().contains(usual);
                    if (e.getCode() == KeyCode.ESCAPE && alone) {
                        hide();
                        e.consume();
                    }
                });
        button.setOnAction(_ -> toggle());
        planButton.setId("window-plan");
        planButton.setMnemonicParsing(false);
        // The keyboard has the other button, which stays when the panel opens.
        planButton.setFocusTraversable(false);
        planButton.setOnAction(_ -> show());
        button.visibleProperty().bind(Bindings.not(split.showDetailNodeProperty()));
        button.managedProperty().bind(button.visibleProperty());
    }

    private static double pixels(String kept) {
        try {
            return Math.clamp(Double.parseDouble(kept), 100, 2000);
        } catch (NumberFormatException e) {
            return USUAL_WIDTH;
        }
    }

    private void keepWidth() {
        if (split.getWidth() > 0) {
            // otherwise the split pane would correct the position once more
            SplitPane.setResizableWithParent(this, true);
            split.setDividerPosition(Math.clamp(1 - width * scale / split.getWidth(), 0.2, 0.9));
        }
    }

    /// Stores the width only after a drag. Measures to the divider's middle, as [#keepWidth] does.
    private void rememberWidth() {
        double position = split.getDividerPosition();
        double now = Math.rint((1 - position) * split.getWidth() / scale);
        if (beside() && Math.abs(position - pressedAt) * split.getWidth() >= 1) {
            width = now;
            preferences.keep(NAME, String.valueOf(now));
        }
    }

    Region split() {
        return split;
    }

    /// The button that shows the panel. Visible only while the panel isn't beside the screen.
    ///
    /// @param plan the plan in the panel, which nobody would find otherwise
    /// @param alarming true for a plan that the user would have to reload anyway
    Node button(
            ObservableValue<Optional<ReloadPlan>> plan,
            Predicate<ReloadPlan> alarming,
            Supplier<NodeNames> names) {
        hidden.bind(
                Bindings.createObjectBinding(
                        () -> shows() ? Optional.empty() : plan.getValue(),
                        plan,
                        screen.getChildren(),
                        split.showDetailNodeProperty()));
        hidden.subscribe(p ->
                planButton.setText(
                        p.map(PlanSummary::brief)
                                .map(title -> names.get().shorten(title) + "…")
                                .orElse("")));
        Runnable paint = () -> paintButtons(alarming);
        hidden.subscribe(_ -> paint.run());
        planButton.visibleProperty().subscribe(paint);
        return button;
    }

    private void paintButtons(Predicate<ReloadPlan> alarming) {
        Optional<ReloadPlan> plan = hidden.get();
        boolean ready =
                plan.filter(ReloadPlan::sendable)
                        .filter(p ->
                                !alarming.test(p) && p.checks().stream().noneMatch(Check::denied))
                        .isPresent();
        PanelWidgets.emphasize(planButton, ready ? "primary" : "");
        PanelWidgets.emphasize(button, ready && !planButton.isVisible() ? "primary" : "");
        button.setAccessibleText(
                plan.isPresent() ? planButton.getText() : Messages.text("shell.panel"));
    }

    /// The button that names a hidden plan, and has no text otherwise. If there is no room for it, the other button turns blue.
    Button planButton() {
        return planButton;
    }

    /// @param isNarrow true if the panel doesn't fit beside the screen
    /// @param textScale the text size relative to the default
    void arrange(boolean isNarrow, double textScale) {
        scale = textScale;
        if (isNarrow != narrow) {
            narrow = isNarrow;
            hide();
            if (!narrow) {
                show();
            }
        }
        keepWidth();
    }

    boolean isNarrow() {
        return narrow;
    }

    /// Shows the panel until [#release()].
    void bring() {
        if (!shows()) {
            show();
            brought = true;
        }
    }

    /// Hides the panel again if only [#bring()] showed it.
    void release() {
        if (brought) {
            hide();
        }
    }

    void hide() {
        brought = false;
        split.setShowDetailNode(false);
        screen.getChildren().remove(this);
        getStyleClass().remove("floating");
    }

    void show() {
        brought = false;
        if (shows()) {
            return;
        }
        if (narrow) {
            getStyleClass().add("floating");
            StackPane.setAlignment(this, Pos.CENTER_RIGHT);
            screen.getChildren().add(this);
        } else {
            split.setShowDetailNode(true);
        }
    }

    void toggle() {
        if (shows()) {
            hide();
        } else {
            show();
        }
    }

    boolean shows() {
        return beside() || floats();
    }

    /// True while the panel is open and shows its default content.
    ObservableValue<Boolean> usualInSight() {
        return Bindings.createBooleanBinding(
                () -> shows() && getChildren().contains(usual),
                getChildren(),
                screen.getChildren(),
                split.showDetailNodeProperty());
    }

    /// The pixels at the right of the screen over which the panel floats.
    ObservableValue<Double> coveredWidth() {
        return covered;
    }

    private boolean beside() {
        return split.isShowDetailNode();
    }

    private boolean floats() {
        return screen.getChildren().contains(this);
    }

    /// Hides the panel if it covers the node to which the user moved the focus by keyboard. Focus set by the program doesn't
    /// count.
    ///
    /// @param before closes the panel's open item
    void uncover(@Nullable Node keyboard, Runnable before) {
        if (keyboard != null && keyboard.isFocusVisible() && covers(keyboard)) {
            before.run();
            hide();
        }
    }

    /// Returns true if the panel hides a node. A wide node such as a table is still partly visible, so it doesn't count.
    private boolean covers(Node node) {
        if (!floats() || !TabStops.holds(screen, node) || TabStops.holds(this, node)) {
            return false;
        }
        Bounds there = node.localToScene(node.getLayoutBounds());
        return there.getMaxX() > localToScene(0, 0).getX()
                && there.getWidth() < screen.getWidth() - getWidth();
    }

    /// Replaces the default content until [#showUsual()].
    void show(Node node) {
        getChildren().setAll(node);
    }

    void showUsual() {
        getChildren().setAll(usual);
    }
}
