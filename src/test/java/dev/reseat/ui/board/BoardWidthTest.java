package dev.reseat.ui.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.window.MainWindow;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// All three columns of the board are visible at every window size and text size.
@Tag("pictures")
@Headless
class BoardWidthTest {
    record Sight(int mounts, int width, int height, int percent, Theme theme) {
        String picture() {
            return "board-width-%d-%dx%d-%d-%s"
                    .formatted(mounts, width, height, percent, theme)
                    .toLowerCase(Locale.ROOT);
        }
    }

    static Stream<Sight> sights() {
        return Stream.of(26, 14_000)
                .flatMap(n ->
                        Stream.of(100, 150, 200)
                                .flatMap(p ->
                                        Stream.of(
                                                new Sight(n, 900, 640, p, Theme.DARK),
                                                new Sight(n, 900, 640, p, Theme.LIGHT),
                                                new Sight(n, 1280, 800, p, Theme.DARK),
                                                new Sight(n, 1280, 800, p, Theme.LIGHT))));
    }

    /// Call this on the FX thread.
    private static BoardSurface show(Sight sight) {
        WindowModel model =
                Pictures.connected(
                        sight.mounts() == 26
                                ? SampleCluster.full()
                                : LargeCluster.of(sight.mounts()));
        model.themeProperty().set(sight.theme());
        model.textPercentProperty().set(sight.percent());
        model.go(Screen.BOARD);
        MainWindow window = Pictures.window(model);
        Pictures.shown(model, window, sight.width(), sight.height());
        window.applyCss();
        window.layout();
        return (BoardSurface) window.lookup("#board-surface");
    }

    private static void allInside(BoardSurface surface) {
        Columns c = surface.columns();
        double bar = ((Region) surface.lookup("#board-scroll")).getWidth();
        double end = surface.getWidth() - bar;
        String all = c + " in " + end;
        assertTrue(c.plugins().left() >= 0, all);
        assertTrue(c.plugins().right() < c.mounts().left(), all);
        assertTrue(c.mounts().right() < c.strip().left(), all);
        assertTrue(c.strip().width() >= 6, all);
        assertTrue(c.strip().right() < c.nodes().left(), all);
        assertTrue(c.nodes().right() <= end, all);
    }

    @ParameterizedTest
    @MethodSource("sights")
    void everyColumnIsInside(Sight sight) {
        Toolkit.run(() -> {
            BoardSurface surface = show(sight);
            Pictures.write(sight.picture(), surface.getScene());
            allInside(surface);
        });
    }

    @Test
    void whereTheUsualFitsNothingIsNarrower() {
        assertEquals(
                List.of(158.0, 282.0, 131.0),
                Stream.of(Columns.of(700, 1))
                        .flatMap(c -> Stream.of(c.plugins(), c.mounts(), c.nodes()))
                        .map(Columns.Band::width)
                        .toList());
    }

    @Test
    void aColumnNeverGrowsWhileTheWindowIsMadeNarrower() {
        Columns before = Columns.of(1600, 1);
        for (int width = 1600; width > 440; width--) {
            Columns now = Columns.of(width, 1);
            assertTrue(now.nodes().right() <= width, now::toString);
            assertTrue(now.plugins().width() <= before.plugins().width(), now::toString);
            assertTrue(now.mounts().width() <= before.mounts().width() + 1, now::toString);
            assertTrue(now.nodes().width() <= before.nodes().width(), now::toString);
            before = now;
        }
    }

    @Test
    void aZoomThatDoesNotFitIsLimitedButStaysStored() {
        Toolkit.run(() -> {
            BoardSurface surface = show(new Sight(14_000, 900, 640, 200, Theme.LIGHT));
            double usual = surface.unit();
            surface.state().model().settings().zoom(1_000);
            surface.layout();
            allInside(surface);
            assertTrue(surface.unit() >= usual);
            surface.state().model().settings().zoom(-1_000);
            surface.layout();
            allInside(surface);
            assertEquals(1.2, surface.unit(), 0.05, "60 % of text of twice the size");
            surface.state().model().settings().denseProperty().set(true);
            surface.layout();
            allInside(surface);
        });
    }
}
