package dev.reseat.ui.board.canvas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import javafx.scene.canvas.Canvas;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Headless
class BoardCanvasTest {
    /// The colors of texts have just enough contrast, so fading them would make them unreadable.
    @Test
    @Tag("layout")
    void aTextOnAFadedCardIsMutedButNotFaded() {
        Color drawn =
                Toolkit.on(() -> {
                    Canvas canvas = new Canvas(40, 40);
                    BoardCanvas brush =
                            new BoardCanvas(
                                    canvas.getGraphicsContext2D(),
                                    c -> c == BoardColor.MUTED ? Color.BLUE : Color.RED,
                                    new TextMetrics(),
                                    1);
                    brush.g().setGlobalAlpha(0.6);
                    brush.text("\u2588\u2588\u2588", FontFace.NAME, BoardColor.TEXT, 4, 20);
                    assertEquals(0.6, brush.g().getGlobalAlpha(), "the next shape is faded again");
                    return canvas.snapshot(null, null).getPixelReader().getColor(14, 20);
                });
        assertEquals(Color.BLUE, drawn);
    }
}
