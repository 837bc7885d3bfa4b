package dev.reseat.ui.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.ui.window.fixtures.Clicks;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.List;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.event.ActionEvent;
import javafx.scene.control.Button;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;
import org.junit.jupiter.api.Test;

@Headless
class ClickGuardTest {
    @Test
    void aHeldButtonIsReleasedAtTheTimeLimitAlthoughThePointerRests() {
        Toolkit.run(() -> {
            Button button = new Button("Reload");
            StackPane area = new StackPane(button);
            PauseTransition limit = new PauseTransition(Duration.hours(1));
            ClickGuard guard = new ClickGuard(area, limit);
            Clicks.click(area);

            guard.hold(List.of(button));
            assertTrue(button.isMouseTransparent());
            assertEquals(Animation.Status.RUNNING, limit.getStatus());

            limit.getOnFinished().handle(new ActionEvent());
            assertFalse(button.isMouseTransparent());
            assertEquals(1, button.getOpacity());
        });
    }
}
