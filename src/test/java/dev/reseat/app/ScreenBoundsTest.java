package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreenBoundsTest {
    /// The screens are 1920 x 1080 at 100, 150 and 200 % with a task bar below, and one with a dock and a menu bar.
    @ParameterizedTest
    @CsvSource({"0, 0, 1920, 1032", "0, 0, 1280, 672", "0, 0, 960, 492", "66, 32, 894, 508"})
    void aNewWindowIsOnTheScreenWithItsFrameWhateverSizeWasSaved(
            int x, int y, int width, int height) {
        Rectangle2D visible = new Rectangle2D(x, y, width, height);
        ScreenBounds room = new ScreenBounds(visible);
        for (Settings saved :
                new Settings[] {Settings.USUAL, new Settings("DARK", 100, 3840, 2100)}) {
            int contentWidth = room.contentWidth(saved.width());
            int contentHeight = room.contentHeight(saved.height());
            Rectangle2D place = room.centered(contentWidth, contentHeight);
            // the frame of Windows
            assertTrue(
                    visible.contains(
                            place.getMinX(),
                            place.getMinY(),
                            contentWidth + 16,
                            contentHeight + 39),
                    place::toString);
        }
    }

    @Test
    void aSizeThatFitsStays() {
        ScreenBounds room = new ScreenBounds(new Rectangle2D(0, 0, 1920, 1032));
        assertEquals(1280, room.contentWidth(1280));
        assertEquals(800, room.contentHeight(800));
        Rectangle2D window = new Rectangle2D(600, 200, 1280, 800);
        assertEquals(window, room.fit(window));
    }

    @Test
    void aWindowFromAScreenThatIsGoneComesBack() {
        ScreenBounds laptop = new ScreenBounds(new Rectangle2D(0, 25, 1280, 647));
        assertEquals(
                new Rectangle2D(280, 25, 1000, 647),
                laptop.fit(new Rectangle2D(2000, -300, 1000, 1200)));
    }
}
