package dev.reseat.ui.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.paint.ElementTooltip;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The board with the mounts of all namespaces. All are visible, and those of the current namespace are selectable.
class AllNamespacesOnBoardTest {
    private static final MountPath CORP = MountPath.auth("corp");

    private final List<OtherNamespace> gone = new ArrayList<>();
    private BoardState board = Boards.ofAll(SampleCluster.full(), SpreadCluster.all(), gone::add);
    private final BoardModel model = board.model();
    private final BoardKeyboard walk = new BoardKeyboard(board);

    private Element below() {
        return Boards.element(board, List.of(SpreadCluster.EU, CORP));
    }

    @Test
    void mountsStandByNamespaceEachNamespaceBeforeThoseBelowIt() {
        List<String> column = Boards.column(board);
        assertEquals("team-payments", column.getFirst());
        int eu = column.indexOf("team-payments/eu");
        assertEquals(
                List.of(
                        "team-payments/eu/auth/corp/",
                        "team-payments/eu/auth/corp-guests/",
                        "team-payments/eu/kv/",
                        "team-payments/eu/pki/",
                        "team-payments/eu/cards",
                        "team-payments/eu/cards/transit/"),
                column.subList(eu + 1, eu + 7));
    }

    @Test
    void theSamePathInTwoNamespacesIsTwoMounts() {
        assertFalse(Boards.element(board, CORP).key().equals(below().key()));
        board.focus(below());
        assertEquals("team-payments/eu/auth/corp/", Boards.focus(board));
    }

    @Test
    void onlyMountsOfTheWindowsNamespaceCanBeSelectedWhicheverWay() {
        board.focus(below());
        board.selection().toggle(below());
        assertEquals(Set.of(), model.selection().mounts());
        board.selection().plugin();
        model.select(MountFilter.DUE);
        model.selectShown();
        Set<MountPath> here = new HashSet<>();
        SampleCluster.full().mounts().forEach(m -> here.add(m.path()));
        assertTrue(model.selection().mounts().contains(CORP));
        assertTrue(here.containsAll(model.selection().mounts()));
        assertFalse(board.selection().selected(below()));
        String why = new ElementTooltip(board).of(below());
        assertTrue(why.contains("Enter goes to team-payments/eu"), why);
    }

    @Test
    void enterGoesToTheMountInItsNamespace() {
        walk.enter(below());
        assertEquals(List.of(new OtherNamespace(SpreadCluster.EU, Optional.of(CORP))), gone);
        assertEquals("team-payments/auth/corp/", Boards.focus(board), "as if it was there now");
        walk.enter(Boards.element(board, CORP));
        assertEquals(1, gone.size(), "its details open where it is");
    }

    @Test
    void theFilterFindsAMountByItsNamespace() {
        model.filterProperty().set("eu/cards");
        board.renew();
        assertEquals(
                List.of("team-payments/eu/cards", "team-payments/eu/cards/transit/"),
                Boards.column(board));
    }

    @Test
    void nextProblemLeadsThroughAllNamespaces() {
        Set<String> visited = new LinkedHashSet<>();
        for (int i = 0; i < model.picture().all().problems().cardinality(); i++) {
            walk.nextProblem(1);
            visited.add(Boards.focus(board));
        }
        assertTrue(visited.contains("team-payments/auth/corp/"), visited::toString);
        assertTrue(visited.contains("team-payments/eu/auth/corp-guests/"), visited::toString);
        assertEquals(model.picture().all().problems().cardinality(), visited.size());
    }

    @Test
    void thousandsOfNamespacesFoldIntoARowEachOrStandByPath() {
        board = Boards.ofAll(SpreadCluster.wide(3_000), gone::add);
        assertEquals(15_000, board.model().picture().all().size());
        List<String> column = Boards.column(board);
        assertEquals("NAMESPACES", column.getFirst());
        assertEquals("[team-payments/n00000]", column.get(1));
        assertEquals(3_001, column.size());
        Boards.group(board, Grouping.PATH);
        board.renew();
        assertTrue(Boards.column(board).size() < 200, () -> Boards.column(board).size() + " rows");
        Boards.group(board, Grouping.PLUGIN);
        board.renew();
        assertTrue(Boards.column(board).size() < 20);
    }
}
