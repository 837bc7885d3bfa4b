package dev.reseat.tour;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.tour.ModelThread.Stuck;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Headless
class TourStageTest {
    @TempDir Path folder;

    @Test
    void aButtonThatIsDisabledJustBeforeItsPressIsPressedLaterAndOnce() throws Stuck {
        AtomicInteger presses = new AtomicInteger();
        Button button = Toolkit.on(Button::new);
        Stage window =
                Toolkit.on(() -> {
                    button.setId("go");
                    button.setOnAction(_ -> presses.incrementAndGet());
                    Stage made = new Stage();
                    made.setScene(new Scene(new Pane(button)));
                    return made;
                });
        // The first task begins to wait for the button, and the second one presses it.
        AtomicInteger tasks = new AtomicInteger();
        Executor disabledForTheSecond =
                task ->
                        Platform.runLater(() -> {
                            button.setDisable(tasks.incrementAndGet() == 2);
                            task.run();
                        });
        WindowModel model = Toolkit.on(() -> Pictures.connected(SampleCluster.full()));

        new TourStage(window, disabledForTheSecond, model, folder).press("go");

        assertEquals(1, presses.get());
    }
}
