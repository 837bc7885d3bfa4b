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
    LOOKED_AT(1),
    /// The window is visible, but another one has the focus.
    BESIDE(3),
    AWAY(10);

    private final int patience;

    WindowVisibility(int patience) {
        this.patience = patience;
    }

    int patience() {
        return patience;
    }

    /// Reports the state of the window around a node, now and after each change. The window's own menus and dialogs don't count as
    /// losing the focus.
    public static void follow(Node inside, Consumer<WindowVisibility> told) {
        inside.sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(WindowVisibility::of)
                .orElse(LOOKED_AT)
                .subscribe(told);
    }

    private static ObservableValue<WindowVisibility> of(Window window) {
        ObservableValue<WindowVisibility> shown =
                window.focusedProperty().map(focused -> focused ? LOOKED_AT : BESIDE);
        ObservableValue<Boolean> minimized =
                window instanceof Stage stage
                        ? stage.iconifiedProperty()
                        : new ReadOnlyBooleanWrapper();
        return minimized.flatMap(away -> away ? new ReadOnlyObjectWrapper<>(AWAY) : shown);
    }
}
