package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Raft;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A node that has just become active, and lists only one of its two standbys for four seconds.
class AfterFailoverTest {

    private static final ReloadTarget DOCS =
            new ReloadTarget.OfMounts(List.of(new MountPath("docs-0/")));

    private final FakeClock clock = new FakeClock();
    private final LivingCluster cluster =
            new LivingCluster(Example.BAO_2_7, 1, clock).datingNodes();
    private final List<String> said = new ArrayList<>();
    private final Session session =
            Session.open(
                    Example.connection(
                            cluster, "prod", Environment.STAGING, Plans.CONNECTION.address()),
                    new JournaledRuns(
                            MemoryJournal::new, clock, Runnable::run, new MemoryTemporaryMounts()),
                    clock::now,
                    (_, _) -> Optional.empty());

    AfterFailoverTest() {
        leadsSince(Example.START.minusSeconds(1));
        cluster.unlist("bao-2");
        clock.after(Duration.ofSeconds(4), () -> cluster.bringBack("bao-2"));
    }

    /// The node's clock is an hour ahead.
    private void leadsSince(Instant since) {
        cluster.leads(() ->
                Example.known(
                        ServerTime.of(since.plusSeconds(3600), clock.now().plusSeconds(3600))));
    }

    private ReloadChoice usual() {
        Assessment now = session.newest();
        Scope scope = Scope.usual(now, DOCS, null, List.of());
        return new ReloadChoice(
                DOCS, scope.field(), Pace.CAREFUL, scope.nodes(List.of(), now.snapshot()), null);
    }

    @Test
    void itWaitsUntilTheNodeHasServedForFifteenSecondsAndThenTakesAllNodes() {
        assertEquals(Optional.empty(), session.awaitNodes(said::add));
        assertEquals(Duration.ofSeconds(15), clock.elapsed());
        assertTrue(said.getFirst().contains("bao-0 has just become active"), said::toString);
        ReloadPlan plan = session.plan(usual());
        assertEquals(3, plan.nodes().size());
        assertTrue(plan.sendable() && plan.walksAllNodes(), plan.checks()::toString);
        assertEquals(Duration.ofSeconds(15), clock.elapsed());
    }

    @Test
    void aChoiceFromTheShortListIsNeverSent() {
        ReloadPlan draft = session.draft(session.newest(), usual());
        StartResult result =
                session.apply(
                        Approval.of(draft).unreviewed(), SecretValues.NONE, _ -> {}, () -> true);
        assertTrue(assertInstanceOf(Refusal.class, result).why().contains("lists more nodes"));
        assertEquals(List.of(), cluster.requests());
    }

    /// The node stamps its lead before it starts its plugins.
    @Test
    void aSlowTakeoverDoesNotUseUpTheWait() {
        leadsSince(Example.START.minusSeconds(50));
        assertEquals(Optional.empty(), session.awaitNodes(said::add));
        assertEquals(Duration.ofSeconds(15), clock.elapsed());
        assertEquals(3, session.plan(usual()).nodes().size());
    }

    @Test
    void aNodeThatListsNoStandbyAfterASlowTakeoverGetsALongerWait() {

        leadsSince(Example.START.minusSeconds(52));
        cluster.unlist("bao-1");
        clock.after(Duration.ofSeconds(25), () -> cluster.bringBack("bao-1"));
        assertEquals(Optional.empty(), session.awaitNodes(said::add));
        assertEquals(Duration.ofSeconds(39), clock.elapsed());
        assertEquals(3, session.plan(usual()).nodes().size());
    }

    @Test
    void aListWithoutAnyStandbyDoesNotMakeGlobalTheDefault() {
        cluster.unlist("bao-1");
        clock.after(Duration.ofSeconds(4), () -> cluster.bringBack("bao-1"));
        assertTrue(Scope.mayGoNodeByNode(session.newest(), DOCS, null, Optional.empty(), 0));
        assertEquals(Optional.empty(), session.awaitNodes(said::add));
        assertEquals(Scope.NODE_BY_NODE, Scope.of(usual()));
    }

    @Test
    void aLeadThatMovesMeanwhileStopsIt() {
        clock.after(Duration.ofSeconds(5), () -> cluster.lead("bao-1"));
        assertEquals(Refusal.Code.STOPPED, session.awaitNodes(said::add).orElseThrow().code());
    }

    @Test
    void soDoesTheSameNodeIfItIsElectedAgain() {
        clock.after(Duration.ofSeconds(5), () -> leadsSince(Example.START.plusSeconds(12)));
        assertTrue(session.awaitNodes(said::add).isPresent());
    }

    @Test
    void aNodeThatDoesNotTellCostsTheWholeWaitOnce() {
        cluster.leads(() -> new Part.Unreadable<>(Example.refused()));
        assertEquals(Optional.empty(), session.awaitNodes(said::add));
        assertTrue(session.plan(usual()).sendable());
        assertEquals(Duration.ofSeconds(15), clock.elapsed());
    }

    @Test
    void anOldLeadOrAServerWithoutHighAvailabilityCostsNoWait() {
        leadsSince(Example.START.minusSeconds(120));
        assertFalse(session.awaitLead(said::add));
        cluster.leads(
                () -> new Part.Unreadable<>(new VaultFailure.NotOffered(Example.tried(), "")));
        assertFalse(session.next(session.connection()).awaitLead(said::add));
    }

    @Test
    void aRememberedNodeWithoutARouteDoesNotCompleteTheList() {
        cluster.bringBack("bao-2");
        cluster.stop("bao-2");
        List<Raft.Server> three =
                Stream.of("a", "b", "c")
                        .map(id -> new Raft.Server(id, id + ":8201", id.equals("a"), true))
                        .toList();
        session.see(
                Assessment.of(
                        cluster.snapshot()
                                .withRaft(
                                        Example.known(new Raft(three, Example.known(Map.of()))))));

        assertTrue(session.awaitLead(said::add));
    }

    @Test
    void aListWithEveryRaftMemberNeedsNoQuestion() {
        cluster.leads(() -> {
            throw new AssertionError("nobody needs this");
        });
        List<Raft.Server> two =
                List.of(
                        new Raft.Server("a", "a:8201", true, true),
                        new Raft.Server("b", "b:8201", false, true));
        session.see(
                Assessment.of(
                        cluster.snapshot()
                                .withRaft(Example.known(new Raft(two, Example.known(Map.of()))))));
        assertFalse(session.awaitLead(said::add));
    }

    @Test
    void aMoveThatSpreadsWaitsTooSoThatItsTrialMissesNoStandby() {
        LivingCluster early = new LivingCluster(Example.BAO_2_7_1, 1, clock).datingNodes();
        early.leads(() -> Example.known(ServerTime.of(Example.START, clock.now())));
        early.unlist("bao-2");
        clock.after(Duration.ofSeconds(4), () -> early.bringBack("bao-2"));
        Session on =
                session.next(
                        Example.connection(
                                early, "prod", Environment.STAGING, Plans.CONNECTION.address()));
        ReloadChoice reload = new ReloadChoice(DOCS, ReloadScope.LOCAL, Pace.CAREFUL);

        on.plan(reload);
        assertEquals(Duration.ZERO, clock.elapsed());
        assertEquals(2, on.plan(Plans.moving(reload, Plans.NEW.version())).followers().size());
    }
}
