package dev.reseat.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.execute.Preconditions;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Plans and later checks where only one standby has a route.
class ForwardPlanTest {
    private static final NodeAddress FORWARD = new NodeAddress("https://localhost:8200");
    private static final ReloadTarget DOCS =
            new ReloadTarget.OfMounts(List.of(new MountPath("docs-0/")));
    private static final ReloadChoice LOCAL =
            new ReloadChoice(DOCS, ReloadScope.LOCAL, Pace.CAREFUL);

    /// @param named the standby that answers at the forward; empty if it doesn't tell its name
    private static ClusterSnapshot behind(ServerTraits traits, String named) {
        ClusterSnapshot whole = new LivingCluster(traits, 1, new FakeClock()).snapshot();
        return whole.withNodes(
                whole.nodes()
                        .map(all ->
                                all.stream()
                                        .map(n ->
                                                n.name().equals(named)
                                                        ? n.routed(FORWARD, Node.Way.OWN)
                                                        : Node.listed(
                                                                        n.name(),
                                                                        n.apiAddress(),
                                                                        n.role(),
                                                                        n.version(),
                                                                        Example.ECHO,
                                                                        n.clusterAddress())
                                                                .routed(
                                                                        n.apiAddress(),
                                                                        Node.Way.NONE)
                                                                .failed(
                                                                        new VaultFailure
                                                                                .Unreachable(
                                                                                new FailedRequest(
                                                                                        "GET",
                                                                                        n
                                                                                                .apiAddress(),
                                                                                        "/v1/sys/health"),
                                                                                "no such host")))
                                        .toList()));
    }

    private static ReloadPlan plan(ClusterSnapshot snapshot, ReloadChoice choice) {
        return Plans.planner(InstantSource.fixed(Example.START))
                .plan(Assessment.of(snapshot), choice, Example.destination("prod", FORWARD));
    }

    private static List<Check.Code> codes(ReloadPlan plan) {
        return plan.checks().stream().map(Check::code).toList();
    }

    @Test
    void anUnnamedStandbyHasOneOfTheStandbysColumns() {
        ReloadPlan plan =
                plan(
                        behind(Example.BAO_2_7, ""),
                        new ReloadChoice(DOCS, ReloadScope.GLOBAL, Pace.CAREFUL));

        assertEquals(
                List.of("bao-0", FORWARD.value(), "the other standby"),
                plan.nodes().stream().map(PlannedNode::name).toList());
        assertEquals(
                List.of(false, true, false),
                plan.nodes().stream().map(n -> n.unseen() == null).toList());
    }

    @Test
    void anUnnamedStandbyCanBeRepaired() {
        ReloadPlan plan =
                plan(
                        behind(Example.BAO_2_7, ""),
                        new ReloadChoice(
                                DOCS, ReloadScope.LOCAL, Pace.CAREFUL, List.of(FORWARD), null));

        assertTrue(plan.sendable(), plan.checks()::toString);
        assertEquals(FORWARD, plan.steps().getFirst().asked());
    }

    @Test
    void aVersionIsNotSetThroughAStandbyThatNeverLearnsIt() {
        ReloadPlan plan =
                plan(
                        behind(TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.6.2")), "bao-1"),
                        Plans.moving(LOCAL, Plans.NEW.version()));

        assertFalse(plan.sendable());
        assertTrue(codes(plan).contains(Check.Code.NEEDS_ACTIVE_NODE), plan.checks()::toString);
    }

    @Test
    void nothingIsRehearsedOnNodesWithoutARoute() {
        assertTrue(
                codes(
                                plan(
                                        behind(Example.BAO_2_7, "bao-1"),
                                        Plans.moving(LOCAL, Plans.NEW.version())))
                        .contains(Check.Code.NO_REHEARSAL));
    }

    @Test
    void replicatedDataOfAStandbyProvesNothing() {
        ServerTraits enterprise =
                Example.BAO_2_7.withStandbys(ServerTraits.Standbys.SHOW_REPLICATED_STATE);

        assertTrue(
                plan(behind(enterprise, "bao-1"), LOCAL)
                        .nodes()
                        .getFirst()
                        .whyUnreadable()
                        .isPresent());
    }

    @Test
    void aForwardThatLeadsToAnotherNodeByNowLeavesThePlannedOneUnconfirmed() {
        ReloadPlan plan = plan(behind(Example.BAO_2_7, "bao-1"), LOCAL);

        assertEquals(
                List.of(),
                Preconditions.left(
                        plan, behind(Example.BAO_2_7, "bao-1").nodes().known().orElseThrow()));
        assertEquals(
                List.of("bao-1"),
                Preconditions.left(
                        plan, behind(Example.BAO_2_7, "bao-2").nodes().known().orElseThrow()));
        assertEquals(
                List.of("bao-1"),
                Preconditions.left(
                        plan, behind(Example.BAO_2_7, "").nodes().known().orElseThrow()));
    }

    @Test
    void aLaterCheckAsksEachNodeOnlyAtItsPresentRoute() {
        PlannedNode planned = plan(behind(Example.BAO_2_7, "bao-1"), LOCAL).nodes().getFirst();

        assertEquals(
                Optional.of(planned),
                CheckAgain.routed(
                        planned, behind(Example.BAO_2_7, "bao-1").nodes().known().orElseThrow()));
        assertEquals(
                Optional.empty(),
                CheckAgain.routed(
                        planned, behind(Example.BAO_2_7, "bao-2").nodes().known().orElseThrow()));
    }
}
