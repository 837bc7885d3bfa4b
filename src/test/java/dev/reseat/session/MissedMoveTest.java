package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MissedMoves;
import dev.reseat.vault.snapshot.MissedVersion;
import dev.reseat.vault.snapshot.OtherTables;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `crm/` was moved to `sales/`, and one standby still has the old path.
class MissedMoveTest {
    private static final Mount SALES =
            Example.mount("sales/", "docs", Plans.OLD.version(), Plans.OLD);

    private final ClusterSnapshot now = movedIn(Namespace.ROOT, List.of(SALES));

    private static ClusterSnapshot movedIn(Namespace namespace, List<Mount> listed) {
        MountLocation at = new MountLocation(namespace, SALES.path());
        List<ExternalMounts.Row> rows =
                Stream.of("bao-0", "bao-1")
                        .map(node ->
                                new ExternalMounts.Row(
                                        Example.address(node), at, "docs", Plans.OLD))
                        .toList();
        List<ExternalMounts.Host> hosts =
                Example.threeNodes().stream()
                        .map(node ->
                                new ExternalMounts.Host(
                                        node.name(), node.asked(), "", ExternalMounts.Reply.OWN))
                        .toList();
        MissedMoves moves =
                new MissedMoves(
                        Map.of(
                                at,
                                List.of(new MissedMoves.Behind("bao-2", new MountPath("crm/")))));
        return Plans.snapshot(Example.BAO_2_7, listed)
                .withExternal(
                        Example.known(
                                new ExternalMounts(
                                        rows,
                                        List.of(),
                                        Map.of(),
                                        0,
                                        Set.of(),
                                        hosts,
                                        moves,
                                        OtherTables.NONE)));
    }

    @Test
    void inAnotherNamespaceItFailsTheCheckAndNamesThatNamespace() {
        Namespace team = new Namespace("team1");
        Assessment assessed = Assessment.of(movedIn(team, List.of()));
        assertEquals(List.of(Health.Concern.UNREAD), new Health(assessed).concerns());
        assertEquals(Set.of(team), OtherNamespaces.of(assessed).keySet());
    }

    @Test
    void theAdviceIsToRestartThatStandby() {
        Assessment assessed = Assessment.of(now);
        assertEquals(List.of(Health.Concern.DUE), new Health(assessed).concerns());
        NextSteps steps = Plans.advice(assessed, List.of(SALES.path())).steps();
        assertEquals(List.of(), steps.offers());
        assertEquals(
                List.of(MissedVersion.cure(List.of("bao-2"))),
                steps.first().stream().map(ManualStep::text).toList());
    }

    @Test
    void aReloadOfWhatIsDueLeavesItOutAndDoesNotPass() {
        Assessment assessed = Assessment.of(now);
        assertEquals(List.of(), DueReloads.mounts(assessed));
        assertEquals(List.of(Health.Concern.DUE), DueReloads.remaining(new Health(assessed)));
    }

    @Test
    void onlyAPlanThatReachesItLeavesTheMountOut() {
        assertTrue(
                Plans.atNodes(now, Example.threeNodes())
                        .leftOut()
                        .getFirst()
                        .why()
                        .startsWith("Its move from crm/ hasn’t reached bao-2"));
        assertTrue(Plans.atNodes(now, Example.threeNodes().subList(0, 2)).sendable());
    }
}
