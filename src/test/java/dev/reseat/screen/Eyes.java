package dev.reseat.screen;

import dev.reseat.servers.Await;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import javafx.animation.AnimationTimer;
import org.jspecify.annotations.Nullable;
import org.testfx.util.WaitForAsyncUtils;

/// Waits for what a window shows.
public final class Eyes {
    /// The first two frames are laid out completely when the third begins.
    private static final int FRAMES = 3;

    private Eyes() {}

    /// Waits until something holds. Asks on the FX thread, because nodes may change meanwhile. A condition that fails, for
    /// example because a node is missing, is asked again.
    public static void until(String what, BooleanSupplier holds) {
        long end = System.nanoTime() + Await.PATIENCE.toNanos();
        AtomicReference<@Nullable Throwable> why = new AtomicReference<>();
        while (!Toolkit.on(() -> holds(holds, why))) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("never seen: " + what, why.get());
            }
            frame();
        }
    }

    private static boolean holds(
            BooleanSupplier condition, AtomicReference<@Nullable Throwable> why) {
        try {
            why.set(null);
            return condition.getAsBoolean();
        } catch (RuntimeException | AssertionError e) {
            why.set(e);
            return false;
        }
    }

    /// Waits until the window has dealt with all events, and with what they have put off. Throws what failed there.
    public static void frame() {
        CountDownLatch frames = new CountDownLatch(FRAMES);
        AnimationTimer counter =
                new AnimationTimer() {
                    @Override
                    public void handle(long now) {
                        frames.countDown();
                        if (frames.getCount() == 0) {
                            stop();
                        }
                    }
                };
        Toolkit.run(counter::start);
        try {
            if (!frames.await(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("the window draws nothing");
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        WaitForAsyncUtils.waitFor(WaitForAsyncUtils.asyncFx(() -> {}));
    }
}
