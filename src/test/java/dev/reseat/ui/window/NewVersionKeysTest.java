package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.Environment;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

@Headless
class NewVersionKeysTest {
    @Test
    void tabLeavesArgumentsAndVariablesAndTypesNothing() {
        KeyboardWindow window = KeyboardWindow.at(Screen.MOUNTS, Environment.LOCAL, 1280);
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.at("#reload-version-new").type(KeyCode.SPACE);
        window.at("#version-more").type(KeyCode.SPACE);
        String arguments = text(window, "#version-arguments");

        assertEquals(
                "#version-variables", window.at("#version-arguments").type(KeyCode.TAB).keyboard());
        assertEquals("#version-ticket", window.type(KeyCode.TAB).keyboard());
        window.type(KeyCode.TAB, KeyCode.SHIFT).type(KeyCode.TAB, KeyCode.SHIFT);

        assertEquals("#version-arguments", window.keyboard());
        assertEquals(arguments, text(window, "#version-arguments"));
        assertEquals("", text(window, "#version-variables"));
    }

    private static String text(KeyboardWindow window, String id) {
        TextArea area = (TextArea) window.node(id);
        return Toolkit.on(area::getText);
    }
}
