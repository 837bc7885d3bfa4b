package dev.reseat.ui.kit;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Labeled;

/// Shows and hides parts of the window.
public final class Visibility {
    private Visibility() {}

    /// Shows or hides a part. A hidden part takes no space.
    public static void show(Node part, boolean shown) {
        part.setVisible(shown);
        part.setManaged(shown);
    }

    /// Shows a control as unavailable meanwhile. A disabled one would lose the focus, so its action has to ignore the user.
    public static void fade(Node control, ObservableValue<Boolean> meanwhile) {
        control.opacityProperty().bind(meanwhile.map(faded -> faded ? 0.5 : 1));
    }

    /// Shows a label or button only while it has a text.
    public static void whileNotEmpty(Labeled words) {
        words.visibleProperty().bind(words.textProperty().isNotEmpty());
        words.managedProperty().bind(words.visibleProperty());
    }
}
