package dev.reseat.ui.board;

import dev.reseat.screen.Eyes;
import dev.reseat.screen.Shown;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardPlan;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.Set;
import java.util.function.Predicate;
import javafx.geometry.Point2D;
import javafx.scene.image.Image;
import javafx.scene.robot.Robot;

/// A window on the screen with a cluster's board.
final class ShownBoard implements AutoCloseable {
    private final Shown shown;
    private final BoardSurface surface;

    ShownBoard(ClusterSnapshot snapshot) {
        shown = new Shown(snapshot);
        surface = (BoardSurface) shown.node("#board-surface");
        Eyes.until("the board", () -> state().scrolled().plan().mounts().size() > 0);
        Eyes.frame();
    }

    Shown shown() {
        return shown;
    }

    BoardSurface surface() {
        return surface;
    }

    BoardState state() {
        return surface.state();
    }

    /// Returns the middle of the element with this name, in screen coordinates.
    Point2D place(String name) {
        return place(e -> e.label().equals(name));
    }

    Point2D place(Predicate<Element> wanted) {
        return Toolkit.on(() -> {
            BoardPlan plan = state().scrolled().plan();
            for (BoardColumn lane : plan.lanes()) {
                Columns.Band band = surface.columns().of(plan, lane);
                for (int i = 0; i < lane.size(); i++) {
                    BoardColumn.Slot slot = lane.get(i);
                    if (slot.reachable() && wanted.test(slot.element())) {
                        double y = slot.y() + slot.height() / 2 - state().scrolled().of(lane);
                        return surface.localToScreen(
                                (band.left() + band.right()) / 2, y * surface.unit());
                    }
                }
            }
            throw new AssertionError("not on the board");
        });
    }

    Set<MountPath> selected() {
        return shown.model().selection().mounts();
    }

    String pointedAt() {
        return state().pointedAt().map(Element::label).orElse("");
    }

    /// Returns the end of the cable at a mount.
    Point2D cableEnd(String mount) {
        Point2D middle = place(mount);
        return Toolkit.on(() -> {
            BoardPlan plan = state().scrolled().plan();
            double left = surface.columns().of(plan, plan.mounts()).left();
            return new Point2D(surface.localToScreen(left + 2, 0).getX(), middle.getY());
        });
    }

    Image picture() {
        return Toolkit.on(() -> {
            var there = surface.localToScreen(surface.getLayoutBounds());
            return new Robot()
                    .getScreenCapture(
                            null,
                            there.getMinX(),
                            there.getMinY(),
                            there.getWidth(),
                            there.getHeight());
        });
    }

    Point2D inPicture(String name) {
        Point2D at = place(name);
        return Toolkit.on(() -> surface.screenToLocal(at));
    }

    /// Returns the largest difference in brightness around a position, 0 to 1.
    static double contrast(Image image, Point2D at) {
        double least = 1;
        double most = 0;
        for (int dx = -60; dx < 60; dx++) {
            for (int dy = -8; dy < 8; dy++) {
                double b =
                        image.getPixelReader()
                                .getColor((int) at.getX() + dx, (int) at.getY() + dy)
                                .getBrightness();
                least = Math.min(least, b);
                most = Math.max(most, b);
            }
        }
        return most - least;
    }

    @Override
    public void close() {
        shown.close();
    }
}
