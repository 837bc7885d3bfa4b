package dev.reseat.ui.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;

@Headless
class NamesOnButtonsTest {
    @Test
    void anUnderscoreIsPartOfTheName() {
        Toolkit.run(() -> {
            Button button = PanelWidgets.button("reload", "Reload team_a/…", () -> {});
            new Scene(button).snapshot(null);
            assertEquals("Reload team_a/…", ((Text) button.lookup(".text")).getText());
        });
    }
}
