package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The scope of a user who names none, and what its plan says about the quorum.
class UsualScopeTest {
    private static final Mount DOCS =
            Example.mount("docs/", "docs", Plans.NEW.version(), Plans.OLD);
    private static final Mount KV = Example.mount("kv/", "kv", Example.builtin());
    private static final ReloadTarget EXTERNAL = new ReloadTarget.OfMounts(List.of(DOCS.path()));
    private static final ClusterSnapshot BAO =
            Example.snapshot(
                    Example.BAO_2_7,
                    List.of(DOCS, KV),
                    List.of(
                            Plans.ROWS.getFirst(),
                            Plans.ROWS.getLast(),
                            Example.row("kv/", "kv", Example.builtin())));

    private static Scope usual(ClusterSnapshot now, ReloadTarget target, String... nodes) {
        return Scope.usual(
                Assessment.of(now), target, null, Stream.of(nodes).map(Example::address).toList());
    }

    private static ReloadPlan plan(ClusterSnapshot now, Scope scope) {
        return Plans.of(
                now,
                new ReloadChoice(
                        EXTERNAL, scope.field(), Pace.CAREFUL, scope.nodes(List.of(), now), null));
    }

    private static ClusterSnapshot withLastNode(UnaryOperator<Node> change) {
        List<Node> nodes = new ArrayList<>(Example.threeNodes());
        nodes.add(change.apply(nodes.removeLast()));
        return BAO.withNodes(Example.known(nodes));
    }

    @Test
    void externalPluginsGoNodeByNodeOnlyFromOpenBao272() {
        assertEquals(Scope.NODE_BY_NODE, usual(BAO, EXTERNAL));
        assertEquals(
                Scope.NODE_BY_NODE,
                usual(BAO, new ReloadTarget.OfPlugin(PluginType.SECRET, "docs")));
        assertEquals(Scope.GLOBAL, usual(BAO, new ReloadTarget.OfMounts(List.of(KV.path()))));
        assertEquals(Scope.GLOBAL, usual(BAO.withTraits(Example.ENTERPRISE), EXTERNAL));
        for (ServerTraits older : List.of(Example.BAO_2_6, Example.BAO_2_7_1, Example.VAULT_1_20)) {
            assertEquals(Scope.THIS_NODE, usual(BAO.withTraits(older), EXTERNAL));
        }
    }

    @Test
    void namedNodesDecide() {
        assertEquals(Scope.THIS_NODE, usual(BAO, EXTERNAL, "bao-1"));
        assertEquals(Scope.NODE_BY_NODE, usual(BAO, EXTERNAL, "bao-1", "bao-2"));
    }

    @Test
    void unlessEachNodeAnswersForItselfItIsGlobalAndThePlanSaysWhy() {
        ExternalMounts forwarding =
                new ExternalMounts(
                        List.of(),
                        List.of(),
                        Map.of(),
                        0,
                        Set.of(),
                        List.of(
                                new ExternalMounts.Host(
                                        "bao-2",
                                        Example.address("bao-2"),
                                        "it forwards",
                                        ExternalMounts.Reply.NOT_OWN)));
        Map<String, ClusterSnapshot> reasons =
                Map.of(
                        "sys/ha-status",
                                BAO.withNodes(
                                        Example.partial(
                                                Example.threeNodes(), "read on sys/ha-status")),
                        "doesn’t reach bao-2", withLastNode(n -> n.failed(Example.refused())),
                        "bao-2 at an address of its own",
                                withLastNode(
                                        n -> n.routed(Example.address("lb"), Node.Way.BALANCED)),
                        "bao-2 runs 2.7.1",
                                withLastNode(
                                        n -> n.answered(n.asked(), n.role(), n.seal(), "2.7.1")),
                        "it forwards", BAO.withExternal(Example.known(forwarding)));

        reasons.forEach((why, now) -> {
            assertEquals(Scope.GLOBAL, usual(now, EXTERNAL), why);
            List<Check> checks = plan(now, Scope.GLOBAL).checks();
            assertTrue(
                    checks.stream()
                            .anyMatch(c ->
                                    c.code() == Check.Code.NOT_NODE_BY_NODE
                                            && c.text().contains(why)),
                    checks::toString);
        });
    }

    @Test
    void withoutASpareVoterAnUnchangedBuildWarnsToo() {
        ClusterSnapshot two =
                withLastNode(n -> n.answered(n.asked(), NodeRole.UNKNOWN, SealStatus.SEALED, ""))
                        .withSecrets(Example.known(List.of(DOCS.setTo(Plans.OLD.version()))));
        assertTrue(plan(two, Scope.NODE_BY_NODE).says(Check.Code.CLUSTER_MAY_STOP));
        assertFalse(
                plan(two, Scope.THIS_NODE).says(Check.Code.CLUSTER_MAY_STOP),
                "the active node doesn’t crash");
    }

    @Test
    void aPolicyThatRequiresTheGlobalScopeMakesItTheDefaultAndStopsAnotherMove() {
        ClusterSnapshot limited = BAO.withRights(BAO.rights().map(Capabilities::withOnlyGlobal));
        assertEquals(Scope.GLOBAL, usual(limited, EXTERNAL));
        ReloadPlan global = plan(limited, Scope.GLOBAL);
        assertTrue(
                global.says(Check.Code.CLUSTER_MAY_STOP)
                        && global.says(Check.Code.NOT_NODE_BY_NODE));
        ReloadChoice walk = plan(limited, Scope.NODE_BY_NODE).choice();
        assertFalse(Plans.of(limited, Plans.moving(walk, Plans.OLD.version())).sendable());
    }

    @Test
    void aSingleNodeHearsNothingAboutStandbys() {
        ClusterSnapshot alone = BAO.withNodes(Example.known(Example.threeNodes().subList(0, 1)));
        ReloadPlan plan = plan(alone, usual(alone, EXTERNAL));

        assertEquals(ReloadScope.GLOBAL, plan.choice().scope());
        assertFalse(
                plan.says(Check.Code.CLUSTER_MAY_STOP) || plan.says(Check.Code.NOT_NODE_BY_NODE));
    }

    private static ClusterSnapshot withoutSpareVoter() {
        return withLastNode(n -> n.answered(n.asked(), NodeRole.UNKNOWN, SealStatus.SEALED, ""))
                .withRaft(Example.denied("read on sys/storage/raft/configuration"));
    }

    @Test
    void withoutASpareVoterAReloadOfStandbysNeedsAnOverride() {
        ClusterSnapshot two = withoutSpareVoter();
        assertEquals(Scope.NODE_BY_NODE, usual(two, EXTERNAL));

        for (Scope scope : List.of(Scope.NODE_BY_NODE, Scope.GLOBAL)) {
            assertEquals(
                    List.of(Check.Code.CLUSTER_MAY_STOP),
                    AdvisedCluster.overrides(plan(two, scope)));
        }
    }

    @Test
    void withASpareVoterOnlyAGlobalPlanWarnsAndNeedsNoOverride() {
        ClusterSnapshot three = BAO.withRaft(withoutSpareVoter().raft());

        assertTrue(plan(three, Scope.GLOBAL).says(Check.Code.CLUSTER_MAY_STOP));
        assertEquals(List.of(), Approval.risks(plan(three, Scope.GLOBAL)));
        assertFalse(plan(three, Scope.NODE_BY_NODE).says(Check.Code.CLUSTER_MAY_STOP));
    }

    @Test
    void aListThatLacksNodesAsksAboutThoseAndClaimsNoMissingVoter() {
        ClusterSnapshot partly =
                withoutSpareVoter()
                        .withNodes(
                                new Part.Partial<>(
                                        Example.threeNodes().subList(0, 2),
                                        Example.START,
                                        Example.refused()));
        ReloadPlan plan = plan(partly, Scope.GLOBAL);

        assertEquals(List.of(Check.Code.UNSEEN_NODES), AdvisedCluster.overrides(plan));
        assertTrue(namesQuorum(plan));
    }

    @Test
    void theQuestionAboutAnUnseenStandbyNamesTheQuorumOnlyWhereStandbysCrash() {
        ClusterSnapshot hidden = withLastNode(n -> n.failed(Example.refused()));

        assertTrue(namesQuorum(plan(hidden, Scope.GLOBAL)));
        assertFalse(namesQuorum(plan(hidden.withTraits(Example.BAO_2_7_1), Scope.NODE_BY_NODE)));
    }

    private static boolean namesQuorum(ReloadPlan plan) {
        return plan.unseenNodeChecks().stream().anyMatch(c -> c.text().contains("quorum"));
    }
}
