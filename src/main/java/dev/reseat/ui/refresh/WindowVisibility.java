package dev.reseat.ui.refresh;

import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.stage.Window;

/// Visibility of the window. The less visible it is, the less often it refreshes.
public enum WindowVisibility {
    FOCUSED(1),
    /// The window is visible, but another one has the focus.
    UNFOCUSED(3),
    MINIMIZED(10);

    private final int intervalFactor;

    WindowVisibility(int intervalFactor) {
        this.intervalFactor = intervalFactor;
    }

    int intervalFactor() {
        return intervalFactor;
    }

    /// Reports the state of the window around a node, now and after each change. The window's own menus and dialogs don't count as
    /// losing the focus.
    public static void follow(Node inside, Consumer<WindowVisibility> listener) {
        inside.sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(WindowVisibility::of)
                .orElse(FOCUSED)
                .subscribe(listener);
    }

    private static ObservableValue<WindowVisibility> of(Window window) {
        ObservableValue<WindowVisibility> shown =
                window.focusedProperty().map(focused -> focused ? FOCUSED : UNFOCUSED);
        ObservableValue<Boolean> minimized =
                window instanceof Stage stage
                        ? stage.iconifiedProperty()
                        : new ReadOnlyBooleanWrapper();
        return minimized.flatMap(
                iconified -> iconified ? new ReadOnlyObjectWrapper<>(MINIMIZED) : shown);
    }
}
