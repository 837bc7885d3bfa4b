package dev.reseat.tour;

import dev.reseat.tour.ModelThread.Stuck;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.kit.desktop.Png;
import dev.reseat.ui.window.WindowModel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import javafx.animation.AnimationTimer;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.image.Image;
import javafx.scene.image.PixelReader;
import javafx.scene.image.WritableImage;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// Controls the window for a tour from another thread: presses buttons, waits for conditions, takes screenshots.
public final class TourStage extends ModelThread {
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    /// Even one antialiased letter has more colors.
    private static final int FEWEST_COLORS = 16;

    private final Stage window;
    private final WindowModel model;
    private final Path folder;

    /// @param thread runs work on the window's thread
    public TourStage(Stage window, Executor thread, WindowModel model, Path folder) {
        super(thread);
        this.window = window;
        this.model = model;
        this.folder = folder;
    }

    /// Waits until a condition is true. Checks it once per frame on the window's thread.
    public void await(String what, BooleanSupplier condition) throws Stuck {
        CompletableFuture<Boolean> holds = new CompletableFuture<>();
        run(() ->
                new AnimationTimer() {
                    @Override
                    public void handle(long now) {
                        if (holds.isDone() || condition.getAsBoolean()) {
                            stop();
                            holds.complete(true);
                        }
                    }
                }.start());
        try {
            result(holds, WAIT_LIMIT, what);
        } finally {
            holds.complete(false);
        }
    }

    /// Waits until a button is enabled, and presses it. It may be disabled again before its turn, and then the wait goes on.
    public void press(String id) throws Stuck {
        boolean pressed = false;
        while (!pressed) {
            await("#" + id + " can be pressed", () -> button(id) != null);
            pressed =
                    call(() -> {
                        ButtonBase button = button(id);
                        if (button != null) {
                            button.fire();
                        }
                        return button != null;
                    });
        }
    }

    private @Nullable ButtonBase button(String id) {
        Node node = window.getScene().lookup("#" + id);
        return node instanceof ButtonBase b && !b.isDisabled() ? b : null;
    }

    /// Takes screenshots in light and dark, in two sizes.
    public void picture(String name) throws Stuck {
        inBothThemes(() -> {
            take(name, 1280, 800);
            take(name, 900, 640);
        });
    }

    /// Takes screenshots like [#picture(String)], with the side panel opened in the narrow window.
    public void pictureWithPanel(String name) throws Stuck {
        inBothThemes(() -> {
            take(name, 1280, 800);
            run(() -> resize(900, 640));
            twoFrames();
            press("window-panel");
            take(name, 900, 640);
        });
    }

    /// Takes screenshots in light and dark in the wide size only, which is fast enough for changing content.
    public void widePicture(String name) throws Stuck {
        inBothThemes(() -> take(name, 1280, 800));
    }

    private interface Pictures {
        void take() throws Stuck;
    }

    /// Begins with the theme that is shown, because each change styles the whole window anew.
    private void inBothThemes(Pictures pictures) throws Stuck {
        boolean dark = model.themeProperty().get() == Theme.DARK;
        List<Theme> themes = List.of(Theme.LIGHT, Theme.DARK);
        for (Theme theme : dark ? themes.reversed() : themes) {
            run(() -> model.themeProperty().set(theme));
            pictures.take();
        }
        run(() -> resize(1280, 800));
    }

    private void take(String name, int width, int height) throws Stuck {
        run(() -> resize(width, height));
        twoFrames();
        WritableImage image = call(() -> window.getScene().snapshot(null));
        String tone = model.themeProperty().get().name().toLowerCase(Locale.ROOT);
        String file = "%s-%s-%sx%s".formatted(name, tone, width, height);
        if (isBlank(image)) {
            throw new Stuck(
                    "the picture "
                            + file
                            + " shows nothing, so this computer can’t draw the window.");
        }
        try {
            Png.write(image, folder.resolve(file + ".png"));
        } catch (IOException e) {
            throw new Stuck("the picture " + file + " could not be written: " + e.getMessage());
        }
    }

    /// Returns true for a picture with hardly any colors. Without a working graphics library it is black, and nothing reports that.
    public static boolean isBlank(Image image) {
        PixelReader pixels = image.getPixelReader();
        Set<Integer> colors = new HashSet<>();
        for (int y = 0; y < image.getHeight() && colors.size() < FEWEST_COLORS; y += 3) {
            for (int x = 0; x < image.getWidth(); x++) {
                colors.add(pixels.getArgb(x, y));
            }
        }
        return colors.size() < FEWEST_COLORS;
    }

    private void resize(int width, int height) {
        window.setWidth(width);
        window.setHeight(height);
    }

    private void twoFrames() throws Stuck {
        int[] frames = {0};
        await("the window paints", () -> ++frames[0] > 2);
    }
}
