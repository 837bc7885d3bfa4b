package dev.reseat.ui.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.screen.Eyes;
import dev.reseat.screen.Hands;
import dev.reseat.screen.OnScreen;
import dev.reseat.screen.Shown;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Set;
import javafx.geometry.Point2D;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnScreen
class BoardMouseTest {
    private final Hands hands = new Hands();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private ShownBoard board;

    @Test
    void whatIsPointedAtStaysBrightAndAllElseStepsBack() {
        board = new ShownBoard(SampleCluster.full());
        hands.moveTo(board.shown().node("#board-filter"));
        Image even = board.picture();
        hands.moveTo(board.place("auth/corp/"));
        Eyes.until("it is pointed at", () -> board.pointedAt().equals("auth/corp/"));
        Point2D itself = board.inPicture("auth/corp/");
        Point2D another = board.inPicture("auth/kubernetes/");
        Eyes.until(
                "another steps back",
                () ->
                        ShownBoard.contrast(board.picture(), another)
                                < ShownBoard.contrast(even, another) * 0.7);
        assertTrue(
                ShownBoard.contrast(board.picture(), itself) >= ShownBoard.contrast(even, itself),
                "it stays as it was");
        hands.moveTo(board.shown().node("#board-filter"));
        Eyes.until("nothing is pointed at", () -> board.pointedAt().isEmpty());
    }

    @Test
    void hoveringShowsTheReasonForABadge() {
        board = new ShownBoard(SampleCluster.full());
        hands.moveTo(board.place("auth/corp/"));
        Eyes.until("why it is marked", () -> Shown.tells("v0.9.2"));
        hands.moveTo(board.shown().node("#board-filter"));
        Eyes.until("no word about it", () -> !Shown.tells("v0.9.2"));
    }

    @Test
    void clicksChooseOneMoreAndFromHereToThere() {
        board = new ShownBoard(SampleCluster.full());
        hands.click(board.place("auth/corp-ci/"));
        Eyes.until("one", () -> board.selected().equals(Set.of(MountPath.auth("corp-ci"))));
        hands.click(board.place("auth/corp/"), KeyCode.SHIFT);
        Eyes.until(
                "from there to here",
                () -> board.selected().containsAll(mounts("corp-ci", "corp-partners", "corp")));
        hands.click(board.place("auth/corp-partners/"), KeyCode.CONTROL);
        Eyes.until(
                "without one", () -> !board.selected().contains(MountPath.auth("corp-partners")));
        hands.doubleClick(board.place("auth/kubernetes/"));
        Eyes.until("the details", () -> Shown.look("#details-close").isPresent());
        assertEquals(
                2, Toolkit.on(() -> board.selected().size()), "a double click leaves the choice");
    }

    private static List<MountPath> mounts(String... names) {
        return java.util.Arrays.stream(names).map(MountPath::auth).toList();
    }

    @Test
    void theWheelScrollsAndWhatComesUnderTheMouseIsPointedAt() {
        board = new ShownBoard(LargeCluster.of(56));
        hands.moveTo(board.place(e -> e instanceof Element.OfMount));
        Eyes.until("something is pointed at", () -> !board.pointedAt().isEmpty());
        String before = Toolkit.on(board::pointedAt);
        hands.wheel(5);
        Eyes.until("the board has moved", () -> board.state().scrolled().offset() > 0);
        Eyes.until("another is pointed at", () -> !board.pointedAt().equals(before));
        hands.wheel(-50);
        Eyes.until("the top", () -> board.state().scrolled().offset() == 0);
    }

    @Test
    void theWheelWithControlMakesTheBoardLarger() {
        board = new ShownBoard(SampleCluster.full());
        hands.moveTo(Hands.in(board.surface(), 300, 200));
        double before = Toolkit.on(() -> board.surface().unit());
        hands.wheel(-1, KeyCode.CONTROL);
        Eyes.until("larger", () -> board.surface().unit() > before);
        hands.wheel(1, KeyCode.CONTROL);
        Eyes.until("as before", () -> board.surface().unit() == before);
    }

    @Test
    @Tag("layout")
    void theScrollBarIsDraggedToTheEnd() {
        board = new ShownBoard(LargeCluster.of(56));
        Point2D thumb = Hands.middle(board.shown().node("#board-scroll .thumb"));
        hands.drag(thumb, thumb.add(0, 900));
        Eyes.until(
                "the end",
                () -> board.state().scrolled().offset() > board.state().scrolled().range() * 0.95);
    }

    @Test
    void whoDragsAlongTheStripSeesThatPartOfTheBoard() {
        board = new ShownBoard(LargeCluster.of(14_000));
        hands.click(board.place(e -> e instanceof Element.OfGroup g && g.group().size() > 5000));
        Eyes.until("more than there is room for", () -> board.state().scrolled().range() > 50);
        Eyes.until("the strip", () -> board.surface().strip().isPresent());
        double x =
                Toolkit.on(() -> {
                    Columns.Band band = board.surface().strip().orElseThrow().band();
                    return (band.left() + band.right()) / 2;
                });
        hands.drag(Hands.in(board.surface(), x, 40), Hands.in(board.surface(), x, 500));
        Eyes.until(
                "far down",
                () -> board.state().scrolled().offset() > board.state().scrolled().range() / 2);
        hands.drag(Hands.in(board.surface(), x, 500), Hands.in(board.surface(), x, 2));
        Eyes.until("the top", () -> board.state().scrolled().offset() < 10);
        assertEquals(Set.of(), Toolkit.on(board::selected), "dragging there is no click");
    }

    /// The end of a cable is on the edge of its card. The second click undoes the selection by the first.
    @Test
    void aDoubleClickOnTheEndOfACableOpensItsMountAndChoosesNothing() {
        board = new ShownBoard(SampleCluster.full());
        hands.doubleClick(board.cableEnd("auth/corp/"));
        Eyes.until(
                "the details",
                () ->
                        board.shown()
                                .model()
                                .detailsHistory()
                                .openedProperty()
                                .get()
                                .filter(o -> o.name().equals("auth/corp/"))
                                .isPresent());
        hands.settled(board.shown().stage());
        assertEquals(Set.of(), Toolkit.on(board::selected));
    }
}
