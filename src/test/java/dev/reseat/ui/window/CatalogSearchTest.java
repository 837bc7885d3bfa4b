package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.search.Rows;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import org.junit.jupiter.api.Test;

@Headless
class CatalogSearchTest {
    @Test
    void theSearchFindsPluginsByTheServersWordForThem() {
        Toolkit.run(() -> {
            WindowModel model = SampleWindow.connected().model;
            model.palette().queryProperty().set("catalog");

            assertEquals("Go to Plugins", Rows.entry(model.palette(), 0).title());
        });
    }
}
