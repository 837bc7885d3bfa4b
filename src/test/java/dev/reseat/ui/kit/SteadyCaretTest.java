package dev.reseat.ui.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FixedAppearance;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.List;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/// The caret is visible while the user types, and doesn't blink.
@Headless
class SteadyCaretTest {
    private final QuickRobot robot = new QuickRobot();

    private List<TextField> open() {
        Stage stage = Toolkit.stage();
        List<TextField> fields =
                Toolkit.on(() ->
                        List.of(
                                SteadyCaret.in(new TextField()),
                                SteadyCaret.in(new PasswordField()),
                                new FilterField("filter", new SimpleStringProperty(""), () -> {})));
        robot.interact(() -> {
            VBox box = new VBox(10, new Button("elsewhere"));
            box.getChildren().addAll(fields);
            Scene scene = new Scene(box, 300, 200);
            FixedAppearance.of(Theme.LIGHT).applyTo(scene);
            stage.setScene(scene);
            stage.show();
        });
        return fields;
    }

    private boolean shown(TextField field) {
        return Toolkit.on(() -> {
            Node caret =
                    field.lookupAll("*").stream()
                            .filter(n ->
                                    n instanceof Path
                                            && n.getParent() instanceof javafx.scene.Group)
                            .findFirst()
                            .orElseThrow();
            return caret.getOpacity() == 1;
        });
    }

    @Test
    void itIsShownWhereSomethingCanBeTyped() {
        for (TextField field : open()) {
            assertFalse(shown(field), "elsewhere");
            robot.clickOn(field);
            assertTrue(shown(field), "before anything is typed");
            robot.type(KeyCode.A, KeyCode.B, KeyCode.LEFT);
            assertTrue(shown(field), "while it is typed");
            robot.press(KeyCode.SHIFT).type(KeyCode.LEFT).release(KeyCode.SHIFT);
            assertFalse(shown(field), "what is marked says where the keyboard is");
            robot.type(KeyCode.C);
            assertEquals("cb", field.getText());
            assertTrue(shown(field));
            robot.interact(() -> field.setEditable(false));
            assertFalse(shown(field), "nothing can be typed");
        }
    }
}
