package dev.reseat.ui.connect;

import java.util.ArrayList;
import java.util.List;
import javafx.event.Event;
import javafx.event.EventHandler;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Background;
import javafx.scene.layout.BackgroundFill;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.CornerRadii;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;

/// The window's first frame: plain areas with the colors and positions of the Connect screen, which follows a moment later. It
/// needs no stylesheet, control or font, because those take the longest at startup. Keeps keys that the user types meanwhile.
public final class StartupPlaceholder extends BorderPane {
    /// Copies of the stylesheets' colors, which aren't loaded yet. A test compares them.
    record Colors(Color ground, Color side, Color line) {
        static final Colors LIGHT = of("#f6f8fa", "#ffffff", "#d1d9e0");
        static final Colors DARK = of("#0d1117", "#151b23", "#3d444d");

        private static Colors of(String ground, String side, String line) {
            return new Colors(Color.web(ground), Color.web(side), Color.web(line));
        }
    }

    private final List<KeyEvent> typed = new ArrayList<>();
    private final EventHandler<KeyEvent> keep =
            e -> {
                typed.add(e);
                e.consume();
            };

    /// @param dark selects the dark colors
    public StartupPlaceholder(boolean dark) {
        Colors colors = dark ? Colors.DARK : Colors.LIGHT;
        Region side = new Region();
        ConnectView.keepWidth(side, widthProperty());
        side.setBackground(
                new Background(
                        fill(colors.line(), Insets.EMPTY),
                        fill(colors.side(), new Insets(0, 1, 0, 0))));
        Region rest = new Region();
        HBox.setHgrow(rest, Priority.ALWAYS);
        Region edge = new Region();
        edge.setMinHeight(3);
        setTop(edge);
        setCenter(new HBox(side, rest));
        setBackground(new Background(fill(colors.ground(), Insets.EMPTY)));
    }

    /// Creates a scene that records typed keys.
    public Scene scene(double width, double height) {
        Scene scene = new Scene(this, width, height);
        scene.addEventFilter(KeyEvent.ANY, keep);
        return scene;
    }

    private static BackgroundFill fill(Color color, Insets insets) {
        return new BackgroundFill(color, CornerRadii.EMPTY, insets);
    }

    /// Replays the recorded keys to the focused node of the scene.
    public void replayKeys(Scene scene) {
        scene.removeEventFilter(KeyEvent.ANY, keep);
        for (KeyEvent key : typed) {
            Node owner = scene.getFocusOwner();
            Event.fireEvent(owner == null ? scene.getRoot() : owner, key);
        }
        typed.clear();
    }
}
