package dev.reseat.ui.window;

import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;

final class Sidebar extends VBox {
    Sidebar(WindowModel model, ReloadModel reload) {
        getStyleClass().add("rail");
        for (Screen place : Screen.values()) {
            ToggleButton button = new ToggleButton(place.label(), place.icon().node(20));
            button.setId("window-go-" + place.id());
            button.getStyleClass().setAll("rail-button");
            button.setOnAction(_ -> {
                model.go(place);
                button.setSelected(true);
            });
            model.screenProperty().subscribe(now -> button.setSelected(now == place));
            if (place == Screen.RESULTS) {
                follow(button, reload);
            }
            getChildren().add(button);
        }
    }

    /// Marks the Results button with a dot while a reload is running, and tells screen readers.
    private static void follow(ToggleButton results, ReloadModel reload) {
        Circle lamp = new Circle(4);
        lamp.setId("window-run-lamp");
        lamp.getStyleClass().addAll("lamp", Tone.ACCENT.styleClass());
        lamp.setTranslateX(6);
        lamp.setTranslateY(-2);
        Node icon = results.getGraphic();
        StackPane both = new StackPane(icon, lamp);
        both.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        StackPane.setAlignment(lamp, Pos.TOP_RIGHT);
        results.setGraphic(both);
        reload.stateProperty()
                .subscribe(state -> {
                    lamp.setVisible(state.underWay());
                    results.setAccessibleText(
                            state.underWay()
                                    ? Messages.text("shell.evidence.running")
                                    : Screen.RESULTS.label());
                });
    }
}
