package dev.reseat.ui.board.content;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BoardPictureTest {
    private static BoardPicture of(ClusterSnapshot snapshot, String filter, MountFilter facet) {
        return BoardPicture.of(
                Assessment.of(snapshot),
                new BoardPicture.Settings(filter, facet, Grouping.PLUGIN),
                Optional.empty());
    }

    private static List<MountPath> paths(BoardPicture picture) {
        List<MountPath> paths = new ArrayList<>();
        picture.plugins().forEach(p -> paths.addAll(p.paths()));
        return paths;
    }

    @Test
    void everyMountThatCanBeReloadedStandsOnceAtItsPlugin() {
        Assessment assessment = Assessment.of(SampleCluster.full());
        List<MountPath> expected =
                assessment.mounts().stream()
                        .map(Assessment.Assessed::mount)
                        .filter(m -> !m.singleton())
                        .map(Mount::path)
                        .sorted()
                        .toList();
        BoardPicture picture = of(SampleCluster.full(), "", MountFilter.ALL);

        assertEquals(expected, paths(picture).stream().sorted().toList());
        picture.plugins()
                .forEach(card ->
                        card.mounts()
                                .forEach(m ->
                                        assertEquals(
                                                card.name().name(),
                                                m.assessed().mount().plugin())));
    }

    @Test
    void authComesFirstAndExternalPluginsBeforeBuiltins() {
        List<PluginCard> cards = of(SampleCluster.full(), "", MountFilter.ALL).plugins();
        for (int i = 1; i < cards.size(); i++) {
            PluginCard before = cards.get(i - 1);
            PluginCard card = cards.get(i);
            assertTrue(before.name().type().compareTo(card.name().type()) <= 0);
            if (before.name().type() == card.name().type()) {
                assertFalse(!before.external() && card.external(), card::toString);
            }
        }
    }

    @Test
    void onlyWhatIsDueIsLeftByItsFacet() {
        Assessment assessment = Assessment.of(SampleCluster.full());
        BoardPicture picture = of(SampleCluster.full(), "", MountFilter.DUE);

        assertEquals(assessment.needReload(), paths(picture).size());
        assertEquals(assessment.needReload(), picture.counts().get(MountFilter.DUE.place()));
        assertEquals(
                assessment.needReload(),
                picture.plugins().stream()
                        .mapToInt(p -> p.trouble().failed() + p.trouble().due())
                        .sum());
    }

    @Test
    void theFilterLeavesWhatHoldsTheText() {
        List<MountPath> left = paths(of(SampleCluster.full(), "corp", MountFilter.ALL));

        assertFalse(left.isEmpty());
        assertTrue(left.contains(new MountPath("auth/corp/")));
        assertFalse(left.contains(new MountPath("kv/")));
    }

    @Test
    void fewMountsStandOpenAndThousandsFold() {
        assertTrue(
                of(SampleCluster.full(), "", MountFilter.ALL).all().groups().stream()
                        .noneMatch(BoardGroup::folds));
        List<BoardGroup> many = of(SampleCluster.large(14_000), "", MountFilter.ALL).all().groups();
        assertTrue(many.stream().filter(g -> g.size() > 60).allMatch(BoardGroup::folds));
        assertTrue(many.stream().anyMatch(g -> g.size() > 60));
    }

    @Test
    void theCardOfAnExternalPluginSaysWhatRunsAndCountsItsMounts() {
        PluginCard card =
                of(SampleCluster.full(), "corp-partners", MountFilter.ALL).plugins().getFirst();

        assertEquals(
                List.of("v0.9.1", "v0.9.2 available", "1 mount"),
                List.of(card.badge().word(), card.available(), card.detail()));
    }
}
