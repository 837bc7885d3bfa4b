package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.board.BoardKeyboard;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.content.AccessibleText;
import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.BoardMount;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BoardStateTest {
    /// Leaves out `bao-4`, because F8 would also stop at its late heartbeat.
    private final BoardState large =
            Boards.of(LargeCluster.of(14_000).withNodes(SampleCluster.fourNodes().nodes()));

    private final BoardKeyboard walk = new BoardKeyboard(large);

    @Test
    void aNoticeAtTheBottomMovesNoColumnOfAScrolledBoard() {
        BoardState board = Boards.of(SampleCluster.full());
        board.resize(400, board.widths());
        board.scroll(200);
        List<Double> before = scrolled(board);

        board.resize(344, board.widths());
        assertEquals(before, scrolled(board));
        board.resize(400, board.widths());
        assertEquals(before, scrolled(board));
    }

    @Test
    void aBoardAtItsEndStaysWhenANoticeLeavesUntilTheUserScrolls() {
        BoardState board = Boards.of(SampleCluster.full());
        board.resize(344, board.widths());
        board.scroll(board.scrolled().range());
        List<Double> before = scrolled(board);

        board.resize(400, board.widths());
        board.renew();
        assertEquals(before, scrolled(board));

        board.scroll(-1);
        assertEquals(Collections.max(before) - 56, board.scrolled().range());
    }

    private static List<Double> scrolled(BoardState board) {
        return board.scrolled().plan().lanes().stream().map(board.scrolled()::of).toList();
    }

    @Test
    void unfoldingShowsTheFirstRowsAndOneThatStandsForTheRest() {
        Boards.group(large, Grouping.PATH);
        large.fold(Boards.group(large, "dns/us/"), true);

        List<String> column = Boards.column(large);
        int head = column.indexOf("[dns/us/]");
        assertEquals("dns/us/edge-0001/", column.get(head + 1));
        assertEquals("dns/us/edge-0010/", column.get(head + 10));
        assertEquals("{676 dns/us/}", column.get(head + 11));
    }

    @Test
    void moreRowsComeEachTimeAndAllOfThemInTheEnd() {
        BoardGroup group = Boards.group(large, "corp-sso");
        large.fold(group, true);
        int before = 10;
        for (int i = 0; i < 8; i++) {
            for (String name : Boards.column(large)) {
                if (name.startsWith("{")) {
                    BoardColumn lane = large.scrolled().plan().mounts();
                    Element more = lane.get(Boards.column(large).indexOf(name)).element();
                    walk.enter(more);
                    int now = (int) Boards.column(large).stream().filter(this::ofCorp).count();
                    assertTrue(now > before);
                    before = now;
                    break;
                }
            }
        }
        assertEquals(412, before);
        assertFalse(Boards.column(large).stream().anyMatch(n -> n.startsWith("{")));
    }

    private boolean ofCorp(String name) {
        return name.startsWith("auth/corp-");
    }

    @Test
    void foldingLeadsTheFocusToTheRowOfTheGroup() {
        large.fold(Boards.group(large, "kv"), true);
        walk.begin();
        large.focus(
                large.scrolled()
                        .plan()
                        .slotOf(
                                large.model()
                                                .picture()
                                                .all()
                                                .of(new PluginName(PluginType.SECRET, "kv"))
                                                .nextSetBit(0)
                                        + 3)
                        .element());
        assertTrue(Boards.focus(large).startsWith("tenants/"));

        large.fold(Boards.group(large, "kv"), false);
        assertEquals("kv", Boards.focus(large));
    }

    @Test
    void nextProblemVisitsEachMountThatNeedsAReloadOnceAndBeginsAnew() {
        Set<String> due =
                large.model().picture().plugins().stream()
                        .flatMap(c -> c.mounts().stream())
                        .filter(BoardMount::problem)
                        .map(m -> m.path().value())
                        .collect(Collectors.toSet());
        assertEquals(149, due.size());
        for (Grouping by : List.of(Grouping.PLUGIN, Grouping.PATH)) {
            Boards.group(large, by);
            Set<String> visited = new LinkedHashSet<>();
            for (int i = 0; i < due.size(); i++) {
                walk.nextProblem(1);
                visited.add(Boards.focus(large));
            }
            assertEquals(due, visited);
            String last = Boards.focus(large);
            walk.nextProblem(1);
            assertEquals(visited.iterator().next(), Boards.focus(large));
            walk.nextProblem(-1);
            assertEquals(last, Boards.focus(large));
            assertTrue(large.scrolled().plan().mounts().size() < 600, "only what is near unfolds");
        }
    }

    @Test
    void whatHasTheFocusIsSeenWhereverItStands() {
        Boards.group(large, Grouping.PATH);
        large.resize(500, large.widths());
        for (int i = 0; i < 160; i++) {
            walk.nextProblem(1);
            BoardColumn lane = large.scrolled().plan().mounts();
            double up = large.scrolled().of(lane);
            BoardColumn.Slot slot =
                    large.scrolled().plan().slot(large.focused().orElseThrow().key()).orElseThrow();
            assertTrue(slot.y() >= up && slot.bottom() <= up + 500, Boards.focus(large));
        }
    }

    @Test
    void arrowsWalkAlongColumnsAndAcrossCables() {
        DetailsHistory opening = new DetailsHistory();
        BoardState board = Boards.of(SampleCluster.full(), opening);
        BoardKeyboard keys = new BoardKeyboard(board);
        keys.begin();
        assertEquals("auth/corp-ci/", Boards.focus(board));
        keys.along(1);
        assertEquals("auth/corp-partners/", Boards.focus(board));
        keys.left();
        assertEquals("corp-sso", Boards.focus(board));
        keys.right();
        assertEquals("auth/corp-ci/", Boards.focus(board));
        keys.right();
        assertEquals("bao-0", Boards.focus(board));
        keys.left();
        assertTrue(Boards.focus(board).startsWith("auth/"));
        keys.along(Integer.MIN_VALUE);
        assertEquals("auth/corp-ci/", Boards.focus(board));
        keys.along(Integer.MAX_VALUE);
        assertEquals(
                "db-ledger/ › archive",
                Boards.focus(board),
                "no heading, and nothing quiet, has the focus");
        keys.left();
        keys.along(-1);
        assertEquals("transit/", Boards.focus(board));
        board.focused().ifPresent(keys::enter);
        assertEquals(
                Optional.of(new DetailsTarget.OfMount(MountPath.secret("transit"))),
                opening.openedProperty().get());
        keys.along(-1);
        assertEquals(
                Optional.of(new DetailsTarget.OfMount(MountPath.secret("transit-hsm"))),
                opening.openedProperty().get(),
                "what is open follows the focus");
    }

    private String said() {
        return AccessibleText.of(large.focused().orElseThrow(), false);
    }

    @Test
    void rightUnfoldsAGroupAndLeftFoldsItAgain() {
        walk.begin();
        assertEquals("corp-sso", Boards.focus(large));
        assertTrue(said().contains(", collapsed, "), this::said);
        walk.right();
        assertTrue(said().contains(", expanded, "), this::said);
        assertTrue(Boards.column(large).contains("auth/corp-ads01/"));
        walk.along(1);
        walk.left();
        assertEquals("corp-sso", Boards.focus(large));
        walk.left();
        assertFalse(Boards.column(large).contains("auth/corp-ads01/"));
    }

    @Test
    void centringShowsWhatAMountIsFoldedInto() {
        Boards.group(large, Grouping.PATH);
        large.resize(400, large.widths());
        int size = large.model().picture().all().size();
        for (int number : new int[] {0, 411, 5_000, 9_999, size - 1}) {
            large.center(number);
            Range seen = large.scrolled().seen();
            assertTrue(seen.from() <= number && number < seen.to(), () -> number + " " + seen);
        }
    }

    @Test
    void theNextPictureKeepsWhatIsUnfoldedAndTheFocus() {
        large.fold(Boards.group(large, "pki"), true);
        walk.begin();
        walk.along(3);
        String focus = Boards.focus(large);
        List<String> before = Boards.column(large);
        large.model().facetProperty().set(2);
        large.model().facetProperty().set(0);
        assertEquals(before, Boards.column(large));
        assertEquals(focus, Boards.focus(large));
    }

    @Test
    void nextProblemStopsAtANodeThatDoesNotAnswerAfterTheMounts() {
        BoardState board = Boards.of(SampleCluster.full(), new DetailsHistory());
        BoardKeyboard keys = new BoardKeyboard(board);
        List<String> stops = new ArrayList<>();
        for (int i = 0; i < board.model().picture().all().problems().cardinality() + 2; i++) {
            keys.nextProblem(1);
            stops.add(Boards.focus(board));
        }
        assertEquals(
                List.of("bao-4", stops.getFirst()), stops.subList(stops.size() - 2, stops.size()));
        keys.nextProblem(-1);
        assertEquals("bao-4", Boards.focus(board));
        keys.nextProblem(-1);
        assertEquals(stops.get(stops.size() - 3), Boards.focus(board));
    }

    @Test
    void nextProblemStopsAtANodeWithoutARouteOnceItsHeartbeatHasStopped() {
        ClusterSnapshot full = SampleCluster.full();
        List<Node> nodes =
                full.nodes().known().orElseThrow().stream()
                        .map(n ->
                                n.active()
                                        ? n
                                        : n.failed(SampleCluster.GONE)
                                                .routed(n.asked(), Node.Way.NONE))
                        .toList();
        BoardState board =
                Boards.of(
                        full.withNodes(new Part.Known<>(nodes, SampleCluster.READ)),
                        new DetailsHistory());
        BoardKeyboard keys = new BoardKeyboard(board);
        Set<String> stops = new LinkedHashSet<>();
        for (int i = 0; i < 30; i++) {
            keys.nextProblem(1);
            stops.add(Boards.focus(board));
        }
        assertEquals(List.of("bao-4"), stops.stream().filter(s -> s.startsWith("bao-")).toList());
    }
}
