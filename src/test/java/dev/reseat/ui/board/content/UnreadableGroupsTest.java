package dev.reseat.ui.board.content;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.ui.board.BoardKeyboard;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.paint.ElementTooltip;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.NamespaceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Unreadable namespaces on the board.
class UnreadableGroupsTest {
    private final List<OtherNamespace> gone = new ArrayList<>();
    private BoardState board = Boards.ofAll(SpreadCluster.all(), gone::add);
    private BoardModel model = board.model();
    private BoardKeyboard walk = new BoardKeyboard(board);

    private void show(AllNamespaces read) {
        board = Boards.ofAll(read, gone::add);
        model = board.model();
        walk = new BoardKeyboard(board);
    }

    private List<String> belowTheMounts() {
        List<String> column = Boards.column(board);
        int heading =
                column.stream()
                        .filter(c -> c.startsWith("NOT READ"))
                        .mapToInt(column::indexOf)
                        .sum();
        return column.subList(heading, column.size());
    }

    @Test
    void oneThatMayNotBeReadStandsBelowTheMountsAndSaysWhy() {
        show(SpreadCluster.all());
        assertEquals(List.of("NOT READ: 1 OF 5 NAMESPACES", "team-payments/vip"), belowTheMounts());
        Element row = Boards.element(board, SpreadCluster.SECRET);
        String why = new ElementTooltip(board).of(row);
        assertTrue(why.contains("the token lacks read on sys/mounts. Ask for a policy"), why);
        assertEquals(
                "Namespace team-payments/vip was not fully read: denied.",
                AccessibleText.of(row, false));
        walk.enter(row);
        assertEquals(List.of(new OtherNamespace(SpreadCluster.SECRET, Optional.empty())), gone);
    }

    @Test
    void thousandsFoldIntoARowForEachReasonWithItsCount() {
        show(SpreadCluster.torn(10_000));
        assertEquals(
                List.of(
                        "NOT READ: 9200 OF 10000 NAMESPACES",
                        "[sealed]",
                        "[denied]",
                        "[no answer]",
                        "[gone]",
                        "[not read]"),
                belowTheMounts().stream().map(s -> s.replace(",", "")).toList());
        List<Integer> counts =
                model.picture().all().unread().stream().map(UnreadableGroup::size).toList();
        assertEquals(List.of(50, 9_000, 50, 50, 50), counts);
    }

    @Test
    void f8LeadsFromTheLastProblemThroughTheReasonsAndRoundTheEnd() {
        show(SpreadCluster.torn(100));
        MountIndex all = model.picture().all();
        int problems = all.problems(new Range(0, all.size()));
        List<String> there = new ArrayList<>();
        for (int i = 0; i < problems + 5; i++) {
            walk.nextProblem(1);
            there.add(Boards.focus(board));
        }
        // F8 stops at each namespace of a small group, and at the row of a large one
        assertEquals(
                List.of("team-payments/n00030", "denied", "team-payments/n00070", "bao-4"),
                there.subList(problems, problems + 4));
        assertEquals(there.getFirst(), there.getLast());
        List<String> back = new ArrayList<>();
        for (int i = 0; i < problems + 4; i++) {
            walk.nextProblem(-1);
            back.add(Boards.focus(board));
        }
        assertEquals(there.subList(0, problems + 4).reversed(), back);
    }

    @Test
    void fromARowInsideF8LeadsToTheNextReasonAndBackToItsOwn() {
        show(SpreadCluster.torn(100));
        UnreadableGroup denied = model.picture().all().unread().get(1);
        board.fold(denied, true);
        Element inside = denied.row(2);
        board.focus(inside);
        walk.nextProblem(1);
        assertEquals("team-payments/n00070", Boards.focus(board));
        board.focus(inside);
        walk.nextProblem(-1);
        assertEquals("denied", Boards.focus(board));
    }

    @Test
    void aGroupUnfoldsByKeyboardAndShowsSomeOfItsRowsAtATime() {
        show(SpreadCluster.torn(10_000));
        UnreadableGroup denied = model.picture().all().unread().get(1);
        board.focus(new Element.OfGroup(denied, false));
        walk.right();
        List<String> column = belowTheMounts();
        assertEquals("team-payments/n00001", column.get(3));
        assertEquals("{8990 denied}", column.get(13));
        walk.along(11);
        assertEquals("8990 more in denied", Boards.focus(board).replace(",", ""));
        walk.enter(board.focused().orElseThrow());
        assertEquals(denied.namespaces().get(10).namespace().label(), Boards.focus(board));
        walk.left();
        assertEquals("denied", Boards.focus(board));
        walk.left();
        assertEquals(6, belowTheMounts().size());
    }

    @Test
    void theFilterFindsThemByNameAndByReason() {
        show(SpreadCluster.torn(10_000));
        model.filterProperty().set("n00030");
        board.renew();
        assertEquals(
                List.of("NOT READ: 1 OF 10000 NAMESPACES", "team-payments/n00030"),
                belowTheMounts().stream().map(s -> s.replace(",", "")).toList());
        model.filterProperty().set("sealed");
        board.renew();
        assertEquals(1, model.picture().all().unread().size());
    }

    @Test
    void whereNothingCouldBeReadTheBoardStillShowsWhatItWas() {
        AllNamespaces torn = SpreadCluster.torn(10);
        List<AllNamespaces.NamespaceMounts> denied = torn.namespaces().subList(1, 10);
        NamespaceTree tree = torn.tree().known().orElseThrow();
        show(new AllNamespaces(new Part.Known<>(tree, SampleCluster.READ), denied, true));
        assertEquals(9, model.picture().all().rows());
        walk.nextProblem(1);
        assertEquals("denied", Boards.focus(board));
        walk.nextProblem(-1);
        assertEquals("bao-4", Boards.focus(board));
        walk.nextProblem(-1);
        assertEquals("denied", Boards.focus(board));
    }
}
