package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;

/// The ways to the manual.
@Headless
class ManualLinksTest {
    private final AtomicInteger opened = new AtomicInteger();

    private SampleWindow counted(SampleWindow window) {
        window.parts.window().addEventHandler(OpenLink.MANUAL, _ -> opened.incrementAndGet());
        return window;
    }

    private static void typeF1(SampleWindow window) {
        MainWindow content = window.parts.window();
        content.fireEvent(
                new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.F1, false, false, false, false));
    }

    @Test
    void leadThereBeforeSomebodyIsConnected() throws Exception {
        Toolkit.run(() -> {
            SampleWindow window =
                    counted(
                            SampleWindow.before(
                                    FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                                    Pictures.OFFER));
            window.press("#connect-manual");
            typeF1(window);
        });
        assertEquals(2, opened.get());
    }

    @Test
    void leadThereFromTheMenuAndTheShortcuts() throws Exception {
        Toolkit.run(() -> {
            SampleWindow window = counted(SampleWindow.connected());
            typeF1(window);
            assertEquals(0, opened.get(), "F1 shows the shortcuts");
            window.press("#shortcuts-manual");
            MenuButton menu = (MenuButton) window.laidOut().lookup("#window-connection");
            menu.getItems().stream()
                    .filter(item -> "window-manual".equals(item.getId()))
                    .forEach(item -> item.getOnAction().handle(null));
        });
        assertEquals(2, opened.get());
    }
}
