package dev.reseat.reload.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.plan.CheckedPlans;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The smallest reload that repairs a mount, without any run before.
class HealStepTest {
    private static Optional<List<String>> nodes(ClusterSnapshot snapshot, String mount) {
        Assessment now = Assessment.of(snapshot);
        return Plans.advice(now, List.of(new MountPath(mount))).possible().stream()
                .findFirst()
                .map(s -> ((NextStep) s).namedNodes().stream().map(PlannedNode::name).toList());
    }

    @Test
    void onlyTheNodeWhereAMountIsDownOrOldIsReloaded() {
        ClusterSnapshot snapshot = TroubledCluster.snapshot();
        assertEquals(Optional.of(List.of("bao-3")), nodes(snapshot, "auth/corp-ci/"));
        assertEquals(Optional.of(List.of("bao-1")), nodes(snapshot, "acme/"));
        assertEquals(
                Optional.of(List.of()), nodes(snapshot, "auth/corp/"), "it needs one everywhere");
        assertEquals(Optional.empty(), nodes(snapshot, "kv/"));
    }

    @Test
    void aMountThatCannotSaveNeedsAnotherActiveNode() {
        ExternalMounts.Row unsaved =
                Example.running("bao-0", "", "docs/", Plans.OLD).withCannotSave();
        Assessment now =
                Assessment.of(
                        CheckedPlans.tuned(Example.VAULT_1_20)
                                .withExternal(Example.known(Example.external(unsaved))));

        NextStep cure =
                (NextStep)
                        Plans.advice(now, List.of(unsaved.mount().path()))
                                .steps()
                                .recommended()
                                .orElseThrow()
                                .step();

        assertEquals(NextStep.Kind.STEP_DOWN, cure.kind());
        assertEquals("bao-0", cure.nodes().getFirst().name());
    }

    @Test
    void whereOnlyARestartHelpsNoReloadIsOffered() {
        assertEquals(
                Optional.empty(),
                nodes(TroubledCluster.snapshot().withTraits(Example.BAO_2_6), "acme/"));
    }
}
