package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class MountFilterTest {
    /// Returns the titles of the filters that always have a button.
    private static List<String> titles(ClusterSnapshot snapshot) {
        Assessment assessment = Assessment.of(snapshot);
        List<Integer> counts =
                MountFilter.BUTTONS.stream()
                        .map(f ->
                                (int)
                                        assessment.mounts().stream()
                                                .filter(m -> !m.mount().singleton() && f.holds(m))
                                                .count())
                        .toList();
        return MountFilter.BUTTONS.stream()
                .filter(f -> f.main() && f.offered(counts, MountFilter.ALL))
                .map(f -> MountFilter.titles(counts).get(f.place()))
                .toList();
    }

    @Test
    void whatIsDownComesFirstAndIsNotCountedAgain() {
        assertEquals(List.of("All 26", "Needs reload 3"), titles(SampleCluster.full()));
        assertEquals(
                List.of("All 26", "Down 1", "Needs reload 4"), titles(TroubledCluster.snapshot()));
    }

    /// Zero would say that everything is fine.
    @Test
    void withoutTheCatalogTheNumberIsUnknownOrOnlyTheLeast() {
        ClusterSnapshot unread =
                SampleCluster.full()
                        .withTraits(Example.BAO_2_6)
                        .withCatalog(Example.denied("read on sys/plugins/catalog"));
        assertEquals(List.of("All 26", "Needs reload 1+"), titles(unread));
        assertEquals(
                "Needs reload: unknown", MountFilter.title("Needs reload", List.of(6, 0), 1, 6));
        assertEquals("Nothing needs a reload", MountFilter.DUE.nothing(0));
        assertEquals("Nothing is known to need a reload", MountFilter.DUE.nothing(6));
    }

    @Test
    void mountsThatCannotBeReadHaveNoNumbers() {
        ClusterSnapshot unread =
                SampleCluster.full()
                        .withSecrets(Example.denied("read on sys/mounts"))
                        .withAuths(Example.denied("read on sys/auth"));
        assertEquals(List.of("All", "Needs reload"), titles(unread));
    }

    @Test
    void downIsTheGravestNumber() {
        MountTrouble both = new MountTrouble(1, 0, 2);
        assertEquals("1 of 5 down", both.badge(5).orElseThrow().word());
        assertEquals("1 down, 2 need a reload", both.sentence());
        assertEquals(
                "1 of 3 needs reload", new MountTrouble(0, 0, 1).badge(3).orElseThrow().word());
        assertEquals("2 need reload", new MountTrouble(0, 0, 2).badge(2).orElseThrow().word());
        assertEquals("1 failed", new MountTrouble(0, 1, 1).badge(1).orElseThrow().word());
    }
}
