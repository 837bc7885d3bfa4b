package dev.reseat.ui.kit.popup;

import dev.reseat.ui.kit.PanelWidgets;
import java.util.List;
import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// A dialog over the whole window. It keeps the focus inside while open. Escape runs the harmless action.
public abstract class Overlay extends Popover {
    private final Runnable escape;

    public Overlay(String id, Runnable escape) {
        super(Pos.CENTER, () -> {});
        this.escape = escape;
        setId(id);
        getStyleClass().add("overlay");
    }

    public final void ask(Region card) {
        card.getStyleClass().add("overlay-card");
        card.setMaxHeight(USE_PREF_SIZE);
        hold(card);
    }

    /// The node that gets the focus on opening.
    public abstract Node first();

    public final void open() {
        if (!isVisible()) {
            toFront();
            open(first());
        }
    }

    @Override
    final void escape() {
        escape.run();
    }

    @Override
    final void tabOut(boolean backwards) {
        List<Node> stops = TabStops.in(this);
        if (!stops.isEmpty()) {
            (backwards ? stops.getLast() : stops.getFirst()).requestFocus();
        }
    }

    @Override
    final void left(@Nullable Node now) {
        // wait, because the focus is still moving
        PauseTransition soon = new PauseTransition(Duration.ONE);
        soon.setOnFinished(_ -> {
            Scene scene = getScene();
            Node owner = scene == null ? null : scene.getFocusOwner();
            // a dialog above this one keeps it
            while (owner != null && !(owner instanceof Overlay)) {
                owner = owner.getParent();
            }
            if (isVisible() && owner == null) {
                first().requestFocus();
            }
        });
        soon.play();
    }

    /// Creates the first row of a dialog: its title, and a badge at the right.
    protected static HBox heading(Label title, Node badge) {
        HBox.setHgrow(title, Priority.ALWAYS);
        title.setMaxWidth(Double.MAX_VALUE);
        return PanelWidgets.row("overlay-heading", title, badge);
    }
}
