package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LayoutRest;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import javafx.geometry.Insets;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Headless
class ScrollBarTest {
    /// The text needs one line less if it gets the room of the scroll bar.
    @Tag("layout")
    @Test
    void aPageThatJustNeedsItsScrollBarComesToRest() {
        Toolkit.run(() -> {
            Label text =
                    PanelWidgets.words("Copy the program to the plugin directory of that node.");
            Region rest = PanelWidgets.row("edge");
            VBox body = PanelWidgets.column("reload-body", text, rest);
            VBox.setMargin(rest, new Insets(200, 0, 0, 0));
            ScrollPane page = PanelWidgets.scroll(body);
            page.setManaged(false);
            Scene scene = Pictures.scene(new Pane(page), Theme.LIGHT, 600, 400);
            double width = text.prefWidth(-1) + 28;
            double needed = body.prefHeight(width);
            for (int less = -4; less < 24; less += 4) {
                page.resize(width, needed - less);
                LayoutRest.await(scene);
                assertEquals(width - 32, text.getWidth(), 1);
            }
        });
    }
}
