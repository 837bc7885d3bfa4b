package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusFactsTest {
    @ParameterizedTest
    @CsvSource({"200, nodes · connections as of 13:58:51", "1, nodes"})
    void connectionsOfAnEarlierReadSayFromWhenTheyAre(int seconds, String end) {
        Instant read = SampleCluster.READ.minusSeconds(seconds);
        Map<MountPath, Instant> kept = Map.of(MountPath.secret("db-ledger"), read);
        Databases databases = new Databases(List.of(), List.of(), false, kept);
        String said =
                status(
                        SampleCluster.full()
                                .withDatabases(new Part.Known<>(databases, SampleCluster.READ)));
        assertTrue(said.endsWith(end), said);
    }

    @Test
    void aMountTableThatIsMissingInTheCountIsSaid() {
        assertTrue(status(SampleCluster.half()).contains("Secrets mounts still loading"));
        assertFalse(status(SampleCluster.awaited()).contains("still loading"));
    }

    @Test
    void mountsThatCannotBeReadAreNotCounted() {
        ClusterSnapshot unseen =
                SampleCluster.full()
                        .withSecrets(Example.partial(List.of(), "read on sys/mounts"))
                        .withAuths(Example.partial(List.of(), "read on sys/auth"));
        assertFalse(status(unseen).contains("mounts"), status(unseen));
    }

    private static String status(ClusterSnapshot snapshot) {
        return StatusFacts.of(Assessment.of(snapshot), ZoneOffset.UTC).snapshot();
    }

    @Test
    void whatIsDownIsSaidInsteadOfWhatNeedsAReload() {
        StatusFacts troubled =
                StatusFacts.of(Assessment.of(TroubledCluster.snapshot()), ZoneOffset.UTC);
        assertEquals("1 mount is down", troubled.trouble());
        assertEquals(MountFilter.DOWN, troubled.mounts());
        StatusFacts usual = StatusFacts.of(Assessment.of(SampleCluster.full()), ZoneOffset.UTC);
        assertEquals("3 mounts need a reload", usual.trouble());
        assertEquals(MountFilter.DUE, usual.mounts());
    }

    @Test
    void whatIsDownInOtherNamespacesCountsToo() {
        ClusterSnapshot here = TroubledCluster.snapshot();
        List<ExternalMounts.Row> rows = new ArrayList<>(here.external().rows());
        ExternalMounts.Row down =
                rows.stream().filter(r -> !r.down().isEmpty()).findFirst().orElseThrow();
        MountLocation other = new MountLocation(new Namespace("team-a"), down.mount().path());
        for (int node = 0; node < 2; node++) {
            rows.add(
                    new ExternalMounts.Row(
                            down.node(), other, down.plugin(), down.running(), "nil", false));
        }
        Assessment now =
                Assessment.of(
                        here.withExternal(
                                new Part.Known<>(
                                        new ExternalMounts(rows, List.of()), SampleCluster.READ)));
        assertEquals("2 mounts are down, 1 here", StatusFacts.of(now, ZoneOffset.UTC).trouble());
        assertEquals(1, now.down());
    }
}
