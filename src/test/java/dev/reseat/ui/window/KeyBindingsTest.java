package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.search.Command;
import dev.reseat.ui.search.Shortcut;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;

@Headless
class KeyBindingsTest {
    private static final List<String> BOTH = List.of("Alt+3", "F5");

    /// Presses Alt+3 and F5 in a control, and returns the shortcuts that ran.
    private static List<String> ran(Node focused, boolean mac) {
        List<String> ran = new ArrayList<>();
        List<Command> commands = BOTH.stream().map(keys -> command(keys, ran)).toList();
        VBox window = new VBox(focused);
        Scene scene = new Scene(window);
        new KeyBindings(() -> commands, mac).listen(window);
        focused.requestFocus();
        assertEquals(focused, scene.getFocusOwner());
        focused.fireEvent(press(KeyCode.DIGIT3, true));
        focused.fireEvent(press(KeyCode.F5, false));
        return ran;
    }

    private static Command command(String keys, List<String> ran) {
        Command.Doing doing = new Command.Doing(() -> true, () -> ran.add(keys));
        return new Command(keys, "", Icon.INFO, keys, List.of(new Shortcut(keys)), doing);
    }

    private static KeyEvent press(KeyCode key, boolean alt) {
        return new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, alt, false);
    }

    @Test
    void optionWithADigitIsLeftToATextFieldOnAMac() {
        Toolkit.run(() -> {
            assertEquals(List.of("F5"), ran(new TextField(), true));
            ComboBox<String> choice = new ComboBox<>();
            choice.setEditable(true);
            assertEquals(List.of("F5"), ran(choice, true));
        });
    }

    @Test
    void optionWithADigitWorksOutsideOfTextFieldsOnAMac() {
        Toolkit.run(() -> assertEquals(BOTH, ran(new Button(), true)));
    }

    @Test
    void altWithADigitWorksInATextFieldOnOtherSystems() {
        Toolkit.run(() -> assertEquals(BOTH, ran(new TextField(), false)));
    }
}
