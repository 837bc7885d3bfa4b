package dev.reseat.app;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javafx.application.Platform;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first window's place once the start is over.
@Headless
class WindowPlaceTest {
    @TempDir Path folder;

    /// On X11, JavaFX sometimes moves it past the top left corner when it learns the size of the frame. The headless platform
    /// can't paint above its screen, so this one only goes left.
    @Test
    void aWindowThatIsPushedOffTheScreenIsCenteredAgain() {
        Rectangle2D window = afterAStartAt(-20);
        Rectangle2D screen = Toolkit.on(() -> Screen.getPrimary().getVisualBounds());

        assertEquals((screen.getWidth() - window.getWidth()) / 2, window.getMinX());
    }

    @Test
    void aWindowThatIsMovedWithinTheScreenStaysThere() {
        assertEquals(3, afterAStartAt(3).getMinX());
    }

    private Rectangle2D afterAStartAt(double x) {
        try (App app = Toolkit.on(() -> OpenProgram.app(folder, Map.of(), Platform::runLater))) {
            Stage stage =
                    Toolkit.on(() -> {
                        Stage shown = app.open(new Options(), new CompletableFuture<>()).stage();
                        shown.setX(x);
                        return shown;
                    });
            // the icons are the last step of a start
            until(() -> !stage.getIcons().isEmpty());
            return Toolkit.on(() ->
                    new Rectangle2D(
                            stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight()));
        }
    }
}
