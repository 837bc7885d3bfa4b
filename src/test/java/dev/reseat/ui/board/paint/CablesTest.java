package dev.reseat.ui.board.paint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.canvas.CableLine;
import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CablesTest {
    private static final Columns COLUMNS = Columns.of(900, 1);

    private static List<Cables.Cable> cables(BoardState board) {
        return new Cables(board, COLUMNS, Highlighting.of(board)).all();
    }

    @Test
    void noCableEndsFarOutOfSightHoweverFarItsOtherEndIs() {
        BoardState board = Boards.of(LargeCluster.of(14_000));
        board.resize(600, board.widths());
        BoardGroup kv = Boards.group(board, "kv");
        board.fold(kv, true);
        for (int i = 0; i < 8; i++) {
            BoardColumn lane = board.scrolled().plan().mounts();
            for (int p = 0; p < lane.size(); p++) {
                if (lane.get(p).element() instanceof Element.OfMore more) {
                    board.more(more, more.group());
                    break;
                }
            }
        }
        assertTrue(board.scrolled().plan().mounts().size() > 9_000, "all of kv stands open");
        for (double part = 0; part <= 1; part += 0.05) {
            board.scroll(board.scrolled().range() * part - board.scrolled().offset());
            List<Cables.Cable> cables = cables(board);
            assertTrue(cables.size() <= 40, () -> cables.size() + " cables");
            for (Cables.Cable c : cables) {
                assertTrue(c.y1() >= -30 && c.y1() <= 630, c::toString);
                assertTrue(c.y2() >= -30 && c.y2() <= 630, c::toString);
            }
        }
    }

    @Test
    void aCableFromAPluginOutOfSightBeginsJustPastTheEdge() {
        BoardState board = Boards.of(LargeCluster.of(14_000));
        Boards.group(board, Grouping.PATH);
        board.resize(120, board.widths());
        boolean any = false;
        for (double part = 0; part <= 1; part += 0.05) {
            board.scroll(board.scrolled().range() * part - board.scrolled().offset());
            for (Cables.Cable c : cables(board)) {
                any |= c.y1() < 0 || c.y1() > 120;
                assertTrue(c.y1() >= -30 && c.y1() <= 150, c::toString);
            }
        }
        assertTrue(any, "some plugin is out of sight while its mounts are seen");
    }

    @Test
    void asManyCablesAsMountsStandAtTheirPluginsWhenAllIsSeen() {
        BoardState board = Boards.of(SampleCluster.full());
        board.resize(3_000, board.widths());
        assertEquals(26 + 2, cables(board).size(), "and as many as there are connections");
    }

    @Test
    void whatIsDueIsDashedAndABundleIsThickerTheMoreIsInIt() {
        BoardState board = Boards.of(LargeCluster.of(14_000));
        board.resize(3_000, board.widths());
        List<Cables.Cable> cables = cables(board);
        assertEquals(8 + 2, cables.size(), "one bundle per plugin, those of connections too");
        assertEquals(2, cables.stream().filter(c -> c.style().dashed()).count());
        assertTrue(Cables.thickness(9_120) > Cables.thickness(38));
        assertTrue(Cables.thickness(100_000) < 8, "a bundle stays a cable");
    }

    @Test
    void aChosenMountsCableLightsAndLiesOverTheOthers() {
        BoardState board = Boards.of(SampleCluster.full());
        board.resize(3_000, board.widths());
        board.model().selection().set(List.of(MountPath.secret("kv")));
        List<Cables.Cable> cables = cables(board);
        assertEquals(1, cables.stream().filter(c -> c.style().lights()).count());
        assertTrue(cables.getLast().style().lights());
        Highlighting light = Highlighting.of(board);
        Element selected = Boards.element(board, MountPath.secret("kv"));
        Element other = Boards.element(board, MountPath.secret("transit"));
        assertEquals(1, light.of(selected));
        assertEquals(1, light.of(other), "only pointing dims");
    }

    @Test
    void pointingLightsWhatHasToDoWithItAndLetsTheRestStepBack() {
        BoardState board = Boards.of(SampleCluster.full());
        Element mount = Boards.element(board, MountPath.auth("corp"));
        board.point(Optional.of(mount));
        Highlighting light = Highlighting.of(board);
        Element sibling = Boards.element(board, MountPath.auth("corp-ci"));
        assertEquals(1, light.of(mount));
        assertTrue(light.of(sibling) < 1);
        assertEquals(
                1 + 2 + 5,
                cables(board).stream().filter(c -> c.style().lights()).count(),
                "to its plugin, to the trunk, along it, and to each node");
        PluginName sso = ((Element.OfMount) mount).mount().plugin();
        assertEquals(1, light.of(Boards.element(board, sso)));
    }

    @Test
    void cablesToTheNodesCannotKnot() {
        BoardState board = Boards.of(SampleCluster.full());
        board.point(Optional.of(Boards.element(board, MountPath.auth("corp"))));

        List<Cables.Cable> toNodes =
                cables(board).stream().filter(c -> c.x1() > COLUMNS.mounts().right()).toList();

        assertEquals(1, toNodes.stream().filter(c -> c.x1() == c.x2()).count(), "one trunk");
        assertEquals(
                1 + 5, toNodes.stream().filter(c -> c.y1() == c.y2()).count(), "level branches");
    }

    /// On Vault and older OpenBao, standbys run no plugins.
    @Test
    void aMountHasCablesOnlyToNodesThatRunIt() {
        BoardState board = Boards.of(SampleCluster.full().withTraits(Example.VAULT_1_20));
        board.point(
                board.scrolled()
                        .plan()
                        .slot(MountPath.auth("corp"))
                        .map(BoardColumn.Slot::element));
        assertEquals(1 + 2 + 1, cables(board).stream().filter(c -> c.style().lights()).count());
    }

    @Test
    void theCableToANodeWhereTheMountIsDownEndsWithACross() {
        BoardState board = Boards.of(TroubledCluster.snapshot());
        board.point(
                board.scrolled()
                        .plan()
                        .slot(MountPath.auth("corp-ci"))
                        .map(BoardColumn.Slot::element));
        assertEquals(
                1,
                cables(board).stream().filter(c -> c.style().line() == CableLine.CROSSED).count());
    }

    @Test
    void theStripShowsWhereSomethingIsWrongAndWhatIsSeen() {
        BoardState board = Boards.of(LargeCluster.of(14_000));
        Boards.group(board, Grouping.PATH);
        board.resize(400, board.widths());
        Minimap strip = Minimap.of(board, COLUMNS).orElseThrow();
        MountIndex all = board.model().picture().all();
        int first = all.problems().nextSetBit(0);
        assertTrue(strip.worst(new Range(first, first + 100)).isPresent());
        int kv = all.of(new PluginName(PluginType.SECRET, "kv")).nextSetBit(0);
        assertTrue(strip.worst(new Range(kv, kv + 100)).isEmpty(), "kv is in order");

        int number = 9_000;
        assertEquals(number, strip.number(strip.y(number)), 60);
        board.center(strip.number(strip.y(number)));
        Minimap moved = Minimap.of(board, COLUMNS).orElseThrow();
        assertTrue(moved.frameTop() <= strip.y(number));
        assertTrue(moved.frameTop() + moved.frameHeight() >= strip.y(number));
    }

    @Test
    void aFewMountsHaveNoStrip() {
        assertTrue(Minimap.of(Boards.of(SampleCluster.full()), COLUMNS).isEmpty());
    }
}
