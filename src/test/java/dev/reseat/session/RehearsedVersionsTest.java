package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.history.KubernetesSample;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RehearsedVersionsTest {
    private static Optional<String> historyCheck(Outcome... outcomes) {
        PluginChange change =
                new PluginChange(
                        PluginType.AUTH,
                        "sso",
                        new PluginBuild("v1.0.0", "a"),
                        new PluginBuild("v2.0.0", "b"));
        List<Finding> findings =
                IntStream.range(0, outcomes.length)
                        .mapToObj(n ->
                                new Finding(
                                        change,
                                        new PlannedNode(
                                                "bao-" + n,
                                                new NodeAddress("http://bao-" + n),
                                                NodeRole.STANDBY,
                                                null),
                                        outcomes[n]))
                        .toList();
        RehearsedVersions.Subject subject =
                new RehearsedVersions.Subject(List.of(change), "", "", Namespace.ROOT);
        return new RehearsedVersions(subject, new RehearsalResult(findings, ""), false)
                .historyCheck()
                .map(HistoryCheck::text);
    }

    @Test
    void aRehearsalGivesAHistoryCheckUnlessEveryNodeHasAResult() {
        assertEquals(
                Optional.empty(),
                historyCheck(
                        new RehearsalResult.Starts(), new RehearsalResult.WouldFail("exit 1")));
        assertEquals(
                Optional.of("The rehearsal has no result for bao-1, bao-2."),
                historyCheck(
                        new RehearsalResult.Starts(),
                        new RehearsalResult.CannotTell("no answer"),
                        new RehearsalResult.Awaited()));
        assertEquals(Optional.of("The rehearsal has no result for any node."), historyCheck());
    }

    @Test
    void aRehearsalDoesNotCountInAnotherKubernetesContext() {
        ReloadPlan plan = Plans.changing(Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        RehearsedVersions inTest = RehearsedVersions.begun(KubernetesSample.in("test", plan));

        assertTrue(inTest.countsFor(KubernetesSample.in("test", plan)));
        assertFalse(inTest.countsFor(KubernetesSample.in("prod", plan)));
    }
}
