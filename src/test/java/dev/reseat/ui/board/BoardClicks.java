package dev.reseat.ui.board;

import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardPlan;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.board.model.ScrollPosition;
import dev.reseat.ui.window.fixtures.Clicks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;

/// Clicks on the cards of a window's board. FX thread only.
public final class BoardClicks {
    private final BoardSurface surface;

    public BoardClicks(Node window) {
        surface = (BoardSurface) window.lookup("#board-surface");
    }

    public List<Element> cards() {
        return surface.state().scrolled().plan().lanes().stream()
                .flatMap(BoardColumn::slots)
                .map(BoardColumn.Slot::element)
                .filter(e -> e.target().isPresent())
                .toList();
    }

    /// Returns where the cards in sight are in the window, by their identities.
    public Map<Object, Bounds> places() {
        Map<Object, Bounds> places = new HashMap<>();
        ScrollPosition scrolled = surface.state().scrolled();
        double unit = surface.unit();
        for (BoardColumn lane : scrolled.plan().lanes()) {
            Columns.Band band = surface.columns().of(scrolled.plan(), lane);
            double up = scrolled.of(lane);
            for (BoardColumn.Slot slot : lane.between(up, up + scrolled.height())) {
                Bounds card =
                        new BoundingBox(
                                band.left(),
                                Math.rint((slot.y() - up) * unit),
                                band.width(),
                                slot.height() * unit);
                places.put(slot.element().key(), surface.localToScene(card));
            }
        }
        return places;
    }

    public Element card(String name) {
        return cards().stream().filter(e -> e.label().equals(name)).findFirst().orElseThrow();
    }

    public void click(Element card) {
        click(card, 60, 1);
    }

    public void doubleClick(Element card) {
        click(card, 60, 2);
    }

    public void clickInfo(Element card) {
        click(card, 14, 1);
    }

    private void click(Element card, double fromRight, int times) {
        BoardPlan plan = surface.state().scrolled().plan();
        BoardColumn lane = plan.laneOf(card.key());
        double x = surface.columns().of(plan, lane).right() - fromRight * surface.unit();
        double y =
                plan.slot(card.key()).orElseThrow().middle() - surface.state().scrolled().of(lane);
        for (int count = 1; count <= times; count++) {
            Clicks.click(surface, x, y * surface.unit(), count);
        }
    }
}
