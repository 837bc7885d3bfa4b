package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.screen.Eyes;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The side panel keeps its width.
@Tag("pictures")
@Headless
class SidePanelTest {
    private static final double USUAL = 360;

    @Test
    void itIsAsWideAsBeforeWhenTheWindowHasBeenSmallOrLarge() {
        Stage stage =
                Toolkit.on(() -> {
                    WindowModel model = Pictures.connected(SampleCluster.full());
                    MainWindow window = Pictures.window(model);
                    Scene scene = Pictures.shown(model, window, 1280, 800);
                    Stage made = new Stage();
                    made.setScene(scene);
                    made.show();
                    return made;
                });
        for (double width : new double[] {1280, 900, 1280, 900, 1280, 1800, 1100, 1280}) {
            double panel = resized(stage, width);
            if (width > 900) {
                assertEquals(USUAL, panel, 12, "in a window of " + width);
            }
        }
        Toolkit.run(() -> stage.close());
    }

    @Test
    void aClickThatDragsNothingStoresNoWidth() {
        Toolkit.run(() -> {
            WindowModel model = Pictures.connected(SampleCluster.full());
            MainWindow window = Pictures.window(model);
            Pictures.shown(model, window, 1280, 800).snapshot(null);
            Node panel = window.lookup(".panel");
            for (var type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
                panel.fireEvent(
                        new MouseEvent(
                                type,
                                0,
                                0,
                                0,
                                0,
                                MouseButton.PRIMARY,
                                1,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                true,
                                null));
            }
            assertEquals(Optional.empty(), model.services().remembered().read("side-panel"));
        });
    }

    @Test
    void escapeClosesItWhereItCoversTheScreen() {
        Toolkit.run(() -> {
            MainWindow window = Pictures.window(Pictures.connected(SampleCluster.full()));
            Pictures.scene(window, Theme.LIGHT, 900, 640).snapshot(null);
            window.shown();
            window.getScene().snapshot(null);
            ((Button) window.lookup("#window-panel")).fire();
            Node panel = window.lookup(".panel.floating");
            assertNotNull(panel);

            Events.press(panel, KeyCode.ESCAPE);

            assertNull(window.lookup(".panel.floating"));
        });
    }

    @Test
    void itLeavesWhenNothingIsSelectedAnyMoreWhereItCoversTheScreen() {
        Toolkit.run(() -> {
            WindowModel model = Pictures.connected(SampleCluster.full());
            MainWindow window = Pictures.window(model);
            Scene scene = Pictures.shown(model, window, 900, 640);
            scene.snapshot(null);
            model.selection().set(List.of(MountPath.auth("corp")));
            ((Button) window.lookup("#window-panel")).fire();
            assertNotNull(window.lookup(".panel.floating"));

            ((Hyperlink) window.lookup("#reload-clear")).fire();

            assertNull(window.lookup(".panel.floating"));
        });
    }

    @Test
    void itReturnsWithItsPlanAfterSigningInAgain() {
        Toolkit.run(() -> {
            WindowModel model = Pictures.connected(SampleCluster.full());
            MainWindow window = Pictures.window(model);
            Pictures.shown(model, window, 900, 640).snapshot(null);
            model.selection().set(List.of(MountPath.auth("corp")));
            ((Button) window.lookup("#window-panel")).fire();

            model.signInAgain().run();
            assertNull(window.lookup(".panel.floating"));
            model.connect().signIn();

            assertNotNull(window.lookup(".panel.floating"));
        });
    }

    private static double resized(Stage stage, double width) {
        Toolkit.run(() -> {
            stage.setWidth(width);
            stage.setHeight(width == 900 ? 640 : 800);
        });
        Eyes.frame();
        return Toolkit.on(() -> {
            stage.getScene().snapshot(null);
            return stage.getScene().lookup(".panel") instanceof Region r ? r.getWidth() : 0.0;
        });
    }
}
