package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_4;
import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_6_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.BAO_2_7_1;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.VAULT_1_15;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.PASS;
import static dev.reseat.reload.Check.Level.STOP;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static dev.reseat.reload.plan.CheckedPlans.global;
import static dev.reseat.reload.plan.CheckedPlans.local;
import static dev.reseat.reload.plan.CheckedPlans.tuned;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.UnseenCure;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Checks for the scope and for the nodes that the requests reach.
class ReachChecksTest {
    @Test
    void whatAGlobalScopeDoesOnThisServerIsSaid() {
        assertSays(global(tuned(BAO_2_6)), WARNING, Code.GLOBAL_IGNORED);
        assertSays(global(tuned(VAULT_1_15)), WARNING, Code.GLOBAL_NOT_DONE);
        assertSays(global(tuned(BAO_2_7)), PASS, Code.RELOADS_ALL_NODES);
        assertSays(global(tuned(ENTERPRISE)), NOTE, Code.REPORTS_UNNAMED);
    }

    @Test
    void whatALocalScopeLeavesIsSaid() {
        assertSays(local(tuned(BAO_2_7)), WARNING, Code.STARTS_LATER);
        assertSays(local(tuned(BAO_2_6)), NOTE, Code.STARTS_LATER);
        assertSays(local(tuned(BAO_2_7_1)), NOTE, Code.RELOAD_SPREADS);
        assertSilent(local(tuned(BAO_2_7_1)), Code.STARTS_LATER);
        assertSays(
                local(tuned(VAULT_1_15)), WARNING, Code.NEEDS_FILE, "bao-1, bao-2", "docs v2.0.0");
        assertSays(local(tuned(BAO_2_4)), WARNING, Code.NEEDS_FILE, "bao-1, bao-2", "docs v2.0.0");
        assertSilent(local(tuned(VAULT_1_15)), Code.STARTS_LATER);
    }

    @Test
    void whereOnlyAChangeSpreadsAPlainReloadStaysOnItsNode() {
        ReloadPlan change = local(tuned(BAO_2_6_6));
        assertSays(change, NOTE, Code.RELOAD_SPREADS);
        assertSays(change, WARNING, Code.STANDBY_MAY_RESTART);
        assertSilent(change, Code.STARTS_LATER);
        assertSilent(change, Code.STANDBYS_KEEP_VERSION);

        ReloadPlan plain = Plans.sameBinary(BAO_2_6_6, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        assertSays(plain, NOTE, Code.OTHER_NODES_KEEP);
        assertSilent(plain, Code.STANDBY_MAY_RESTART);
        assertTrue(BAO_2_6_6.offersNodeByNode());
    }

    @Test
    void settingTheVersionThatRunsAlreadySpreadsToo() {
        ClusterSnapshot now = tuned(BAO_2_6_6);
        ReloadPlan back = Plans.of(now, Plans.moving(local(now).choice(), Plans.OLD.version()));
        assertFalse(back.mounts().getFirst().changes());
        assertSays(back, WARNING, Code.SETTING_SPREADS);
    }

    @Test
    void aChangeThatSpreadsMayReachNodesThatNobodyLists() {
        Part<List<Node>> unread = new Part.Unreadable<>(Example.refused());
        assertEquals(
                Example.refused().brief(),
                local(tuned(BAO_2_6_6).withNodes(unread)).origin().unlisted());
        assertEquals("", local(tuned(BAO_2_6).withNodes(unread)).origin().unlisted());
    }

    @Test
    void aChangeThatSpreadsNamesTheStandbyThatCannotBeChecked() {
        List<Node> nodes = new ArrayList<>(Example.threeNodes());
        nodes.set(2, nodes.get(2).failed(new VaultFailure.NotAccepted(Example.tried())));
        assertSays(
                local(tuned(BAO_2_6_6).withNodes(known(nodes))),
                WARNING,
                Code.UNSEEN_NODES,
                "bao-2");
        assertSilent(local(tuned(BAO_2_6).withNodes(known(nodes))), Code.UNSEEN_NODES);
    }

    @Test
    void manyClusterWideRequestsAreWarnedOfWhereTheyWereSeenToKillAServer() {
        assertSays(
                Plans.changing(ENTERPRISE, ReloadScope.GLOBAL, Pace.ONE_BY_ONE, 21),
                WARNING,
                Code.MANY_GLOBAL_REQUESTS,
                "21");
        assertSilent(
                Plans.changing(ENTERPRISE, ReloadScope.GLOBAL, Pace.ONE_BY_ONE, 20),
                Code.MANY_GLOBAL_REQUESTS);
        assertSilent(
                Plans.changing(ENTERPRISE, ReloadScope.LOCAL, Pace.ONE_BY_ONE, 21),
                Code.MANY_GLOBAL_REQUESTS);
    }

    @Test
    void standbysThatNeverLearnATunedVersionAreSaidWhereItMatters() {
        assertSays(local(tuned(BAO_2_6)), WARNING, Code.STANDBYS_KEEP_VERSION);
        assertSilent(local(tuned(BAO_2_7)), Code.STANDBYS_KEEP_VERSION);
        assertSilent(
                Plans.sameBinary(BAO_2_6, ReloadScope.LOCAL, Pace.CAREFUL, 1),
                Code.STANDBYS_KEEP_VERSION);
    }

    @Test
    void noActiveNodeStopsButNodesThatMayNotBeListedOnlyWarn() {
        ClusterSnapshot leaderless =
                tuned(BAO_2_7).withNodes(known(List.of(Example.node("bao-1", NodeRole.STANDBY))));
        ClusterSnapshot denied = tuned(BAO_2_7).withNodes(Example.denied("read on sys/ha-status"));

        assertFalse(local(leaderless).sendable());
        assertSays(local(leaderless), STOP, Code.NO_ACTIVE_NODE);
        assertTrue(local(denied).sendable());
        assertSays(local(denied), NOTE, Code.NODES_UNREAD);
    }

    @Test
    void aListOfNodesThatIsDeniedMayLackOthers() {
        Part<List<Node>> one =
                Example.partial(Example.threeNodes().subList(0, 1), "read on sys/ha-status");

        assertSays(
                local(tuned(BAO_2_7).withNodes(one)),
                NOTE,
                Code.NODES_PARTLY_READ,
                "read on sys/ha-status");
    }

    private static Node withClusterAddress(Node n) {
        return Node.listed(n.name(), n.apiAddress(), n.role(), "", n.lastEcho(), n.name() + ":8201")
                .answered(n.asked(), n.role(), n.seal(), n.version());
    }

    @Test
    void aMemberThatIsNotAmongTheNodesIsStoppedUnlessNoStandbyIsListedYet() {
        List<Node> nodes =
                Example.threeNodes().stream().map(ReachChecksTest::withClusterAddress).toList();
        List<Raft.Server> servers =
                nodes.stream()
                        .map(n -> new Raft.Server(n.name(), n.clusterAddress(), n.active(), true))
                        .toList();
        ClusterSnapshot whole =
                tuned(BAO_2_7)
                        .withNodes(known(nodes))
                        .withRaft(
                                known(
                                        new Raft(
                                                servers,
                                                Example.denied(
                                                        "read on sys/storage/raft/autopilot/state"))));
        ClusterSnapshot one = whole.withNodes(known(nodes.subList(0, 2)));

        assertEquals(List.of("bao-2"), global(one).lasting().getFirst().nodes());
        assertEquals(List.of(), global(one).unseenNodeChecks());
        assertEquals(List.of(), global(whole).lasting());

        ReloadPlan justElected = global(whole.withNodes(known(nodes.subList(0, 1))));
        assertEquals(List.of(), justElected.lasting());
        assertEquals(1, justElected.unseenNodeChecks().size());
    }

    @Test
    void theCureForAnUnacceptedActiveNodeIsToAcceptIt() {
        Node active =
                Example.node("bao-0", NodeRole.ACTIVE)
                        .routed(Example.address("lb"), Node.Way.UNACCEPTED);
        ReloadPlan plan =
                global(
                        tuned(BAO_2_7)
                                .withNodes(
                                        known(
                                                List.of(
                                                        active,
                                                        Example.node("bao-1", NodeRole.STANDBY)))));

        assertSays(plan, WARNING, Code.UNSEEN_NODES, "Let Reseat send your token to bao-0");
        assertEquals(Optional.of(Balancing.ACCEPT), UnseenCure.of(plan));
    }

    @Test
    void aNodeWhoseCertificateIsRejectedIsUnseenAndItsCureIsTheCa() {
        VaultFailure why =
                new VaultFailure.TlsFailed(
                        Example.tried(), "it is unknown", "", "", TlsCause.UNKNOWN_AUTHORITY);
        Node standby =
                Example.node("bao-1", NodeRole.STANDBY)
                        .echoed(new ServerTime(Example.START, Duration.ZERO));
        ReloadPlan plan =
                global(
                        tuned(BAO_2_7)
                                .withNodes(
                                        known(
                                                List.of(
                                                        Example.node("bao-0", NodeRole.ACTIVE),
                                                        standby.routed(
                                                                        standby.asked(),
                                                                        Node.Way.NONE)
                                                                .failed(why)))));

        assertSays(plan, WARNING, Code.UNSEEN_NODES, "select your CA certificate");
    }

    @Test
    void whatMayNotGetTheTokenIsSaidAndStopsARequestThatWouldGoThere() {
        VaultFailure.NotAccepted why = new VaultFailure.NotAccepted(Example.tried());
        Node active = Example.node("bao-0", NodeRole.ACTIVE);
        Node standby = Example.node("bao-1", NodeRole.STANDBY);
        ClusterSnapshot other =
                tuned(BAO_2_7).withNodes(known(List.of(active, standby.failed(why))));
        ClusterSnapshot leader =
                tuned(BAO_2_7).withNodes(known(List.of(active.failed(why), standby)));

        assertSays(
                global(other), WARNING, Code.UNSEEN_NODES, "Let Reseat send your token to bao-1");
        assertEquals(
                Code.UNSEEN_NODES,
                global(other).checks().getFirst().code(),
                "the cure comes first");
        assertEquals(Optional.of(Balancing.ACCEPT), UnseenCure.of(global(other)));
        assertSilent(global(other), Code.NODE_SILENT);
        assertTrue(global(other).sendable());
        assertSays(local(leader), STOP, Code.TOKEN_WITHHELD, "bao-0");
        assertFalse(local(leader).sendable());
    }

    @Test
    void nodeInTroubleNodesOfDifferentVersionsAndASharedAddressAreSaid() {
        Node active = Example.node("bao-0", NodeRole.ACTIVE);
        Node away = Example.node("bao-1", NodeRole.STANDBY).failed(Example.refused());
        Node older =
                Example.node("bao-2", NodeRole.STANDBY)
                        .answered(active.asked(), NodeRole.STANDBY, SealStatus.UNSEALED, "2.6.1");
        ClusterSnapshot snapshot = tuned(BAO_2_7).withNodes(known(List.of(active, away, older)));
        ReloadPlan plan = local(snapshot);

        assertEquals(
                List.of("bao-0", "bao-1", "bao-2"),
                global(snapshot).unseenNodeChecks().getFirst().nodes());
        assertSays(plan, NOTE, Code.UNSEEN_OUTSIDE_PLAN, "bao-1");
        assertSays(plan, NOTE, Code.MIXED_SERVER_VERSIONS, "2.7.2, 2.6.1");
        assertSays(plan, WARNING, Code.UNSEEN_NODES);
        assertEquals("one of 2 nodes", plan.nodes().getFirst().receiver());
        assertSilent(local(tuned(BAO_2_7)), Code.MIXED_SERVER_VERSIONS);
        assertSilent(local(tuned(BAO_2_7)), Code.UNSEEN_NODES);
    }
}
