package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BoardSelectionTest {
    private static final PluginName SSO = new PluginName(PluginType.AUTH, "corp-sso");
    private final BoardState few = Boards.of(SampleCluster.full());
    private final BoardState large = Boards.of(LargeCluster.of(14_000));

    private static Set<String> selected(BoardState board) {
        return board.model().selection().mounts().stream()
                .map(MountPath::value)
                .collect(Collectors.toSet());
    }

    @Test
    void aPluginStandsForAllItsMountsAndIsChosenWhenTheyAre() {
        few.selection().only(Boards.element(few, SSO));
        assertEquals(Set.of("auth/corp/", "auth/corp-ci/", "auth/corp-partners/"), selected(few));
        assertTrue(few.selection().selected(Boards.element(few, SSO)));

        few.selection().toggle(Boards.element(few, MountPath.auth("corp")));
        assertFalse(few.selection().selected(Boards.element(few, SSO)));
        assertEquals(2, few.selection().parts().of(Boards.element(few, SSO)));
    }

    @Test
    void choosingTheSameAloneAgainDropsIt() {
        few.selection().only(Boards.element(few, SSO));
        few.selection().only(Boards.element(few, SSO));
        assertEquals(Set.of(), selected(few));
    }

    @Test
    void shiftChoosesEverythingFromTheFocusOn() {
        few.focus(Boards.element(few, MountPath.auth("corp-ci")));
        few.selection().to(Boards.element(few, MountPath.auth("corp")));
        assertEquals(Set.of("auth/corp/", "auth/corp-ci/", "auth/corp-partners/"), selected(few));
    }

    @Test
    void shiftOverAnUnfoldedGroupChoosesItsRowsOneByOne() {
        BoardGroup sso = Boards.group(large, "corp-sso");
        large.fold(sso, true);
        large.focus(Boards.element(large, sso.headKey()));
        large.selection().to(large.scrolled().plan().slotOf(2).element());
        assertEquals(3, selected(large).size());
    }

    @Test
    void allThatNeedAReloadAreChosenWhateverTheFilterLeaves() {
        large.model().filterProperty().set("tenants");
        large.model().select(MountFilter.DUE);
        assertEquals(149, selected(large).size());
        large.model().filterProperty().set("");
        assertEquals(37, large.selection().parts().of(Boards.element(large, SSO)));
        assertEquals(
                112,
                large.selection()
                        .parts()
                        .of(Boards.element(large, new PluginName(PluginType.SECRET, "acme-dns"))));
        assertEquals(
                0,
                large.selection()
                        .parts()
                        .of(Boards.element(large, new PluginName(PluginType.SECRET, "kv"))));
    }

    @Test
    void groupsAndHiddenRowsKnowHowMuchOfThemIsChosen() {
        Boards.group(large, Grouping.PATH);
        BoardGroup edge = Boards.group(large, "dns/us/");
        large.model().select(MountFilter.DUE);
        assertEquals(112, large.selection().parts().of(new Element.OfGroup(edge, false)));
        // two of the first ten rows need no reload
        int hidden =
                large.selection().parts().of(new Element.OfMore(edge, new Range(10, edge.size())));
        int shown = large.selection().parts().of(new Element.OfMore(edge, new Range(0, 10)));
        assertEquals(112, hidden + shown);
        assertEquals(8, shown);
    }

    @Test
    void allOfThisPluginIsThePluginOfTheMountAtTheFocus() {
        few.focus(Boards.element(few, MountPath.auth("corp-ci")));
        few.selection().plugin();
        assertEquals(Set.of("auth/corp/", "auth/corp-ci/", "auth/corp-partners/"), selected(few));
    }

    @Test
    void aChoiceThatTheFilterHidesIsKept() {
        few.selection().only(Boards.element(few, SSO));
        few.model().filterProperty().set("kv");
        assertEquals(
                0,
                few.selection()
                        .parts()
                        .of(Boards.element(few, new PluginName(PluginType.SECRET, "kv"))));
        assertEquals(3, selected(few).size());
    }
}
