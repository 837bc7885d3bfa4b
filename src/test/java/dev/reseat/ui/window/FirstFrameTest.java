package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.connect.StartupPlaceholder;
import dev.reseat.ui.kit.Appearance;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.OfferedSettings;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCode;
import javafx.scene.paint.Color;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The first frame has the positions and colors of the Connect screen, and keeps typed keys.
@Headless
class FirstFrameTest {
    private final QuickRobot robot = new QuickRobot();

    private static MainWindow connect(WindowModel model) {
        return Pictures.window(model);
    }

    private static WindowModel model(Theme theme) {
        WindowModel model =
                Pictures.model(
                        FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                        OfferedSettings.NOTHING);
        model.themeProperty().set(theme);
        return model;
    }

    @ParameterizedTest
    @CsvSource({
        "LIGHT, 1280, 800, 100",
        "DARK, 1280, 800, 100",
        "DARK, 900, 640, 100",
        "LIGHT, 1000, 780, 150"
    })
    @Tag("layout")
    void nothingJumpsOrFlashesWhenConnectTakesItsPlace(
            Theme theme, int width, int height, int percent) {
        Toolkit.run(() -> {
            WindowModel model = model(theme);
            model.textPercentProperty().set(percent);
            Appearance look =
                    new Appearance(
                            model.themeProperty(),
                            model.textPercentProperty(),
                            model.darkDesktopProperty());
            StartupPlaceholder first = new StartupPlaceholder(look.isDark());
            Scene scene = first.scene(width, height);
            WritableImage before = scene.snapshot(null);
            look.applyTo(scene);
            scene.setRoot(connect(model));
            scene.snapshot(null);
            WritableImage after = scene.snapshot(null);
            for (int y : List.of(1, 10, height / 2, height - 2)) {
                for (int x : List.of(1, 10)) {
                    assertEquals(at(before, x, y), at(after, x, y), "side, at " + x + ", " + y);
                }
                for (int x : List.of(width - 1, width - 12)) {
                    assertEquals(at(before, x, y), at(after, x, y), "rest, at " + x + ", " + y);
                }
            }
            assertEquals(line(before), line(after), "where the side ends");
        });
    }

    private static Color at(WritableImage image, int x, int y) {
        return image.getPixelReader().getColor(x, y);
    }

    /// Returns the first position near the lower edge where the color changes.
    private static int line(WritableImage image) {
        int y = (int) image.getHeight() - 5;
        int x = 0;
        while (at(image, x, y).equals(at(image, 0, y))) {
            x++;
        }
        return x;
    }

    @ParameterizedTest
    @EnumSource(
            value = Theme.class,
            names = {"LIGHT", "DARK"})
    void whatIsTypedBeforeConnectIsThereIsTypedIntoIt(Theme theme) {
        Stage stage = Toolkit.stage();
        WindowModel model = Toolkit.on(() -> model(theme));
        Appearance look =
                Toolkit.on(() ->
                        new Appearance(
                                model.themeProperty(),
                                model.textPercentProperty(),
                                model.darkDesktopProperty()));
        StartupPlaceholder first = Toolkit.on(() -> new StartupPlaceholder(look.isDark()));
        robot.interact(() -> {
            stage.setScene(first.scene(1000, 700));
            stage.show();
        });
        robot.type(KeyCode.H, KeyCode.T, KeyCode.T, KeyCode.P, KeyCode.BACK_SPACE);
        robot.interact(() -> {
            Scene scene = stage.getScene();
            look.applyTo(scene);
            MainWindow made = connect(model);
            scene.setRoot(made);
            made.applyCss();
            made.shown();
            first.replayKeys(scene);
        });
        robot.type(KeyCode.A);
        Node owner = stage.getScene().getFocusOwner();
        assertNotNull(owner);
        assertEquals("connect-address", owner.getId());
        assertEquals("htta", ((TextField) owner).getText());
        assertEquals("htta", model.connect().form().address().get());
    }
}
