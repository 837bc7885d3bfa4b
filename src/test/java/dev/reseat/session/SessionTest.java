package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.session.Refusal.Code;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SessionTest {
    private static final List<MountPath> CORP = List.of(MountPath.auth("corp"));
    private static final ReloadChoice RELOAD = choice(new ReloadTarget.OfMounts(CORP));

    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final FakeRuns runs = FakeRuns.willing();
    private final ClusterSnapshot snapshot =
            SampleCluster.reachable().withRights(Example.known(Trials.all()));
    private final Connection production =
            new FakeCluster(snapshot).connection(Environment.PRODUCTION);
    private final Session session =
            Session.open(production, runs, clock, (_, _) -> Optional.empty());

    private static ReloadChoice choice(ReloadTarget target) {
        return new ReloadChoice(target, ReloadScope.GLOBAL, Pace.CAREFUL);
    }

    @BeforeEach
    void show() {
        session.see(Assessment.of(snapshot));
    }

    private Approval named(ReloadChoice choice) {
        return Approval.of(session.plan(choice)).named(production.name());
    }

    private StartResult apply(Approval approval) {
        return session.apply(approval, SecretValues.NONE, _ -> {}, () -> true);
    }

    private Code refused(Approval approval) {
        return assertInstanceOf(Refusal.class, apply(approval)).code();
    }

    @Test
    void theReviewedPlanIsSentWithItsTicket() {
        Approval approval = named(RELOAD).noted("CHG-7");
        assertInstanceOf(StartResult.Begun.class, apply(approval));
        assertEquals(List.of(approval.plan().noted("CHG-7")), runs.started());
    }

    @Test
    void aPlanThatTheNewestSnapshotChangesIsNotSent() {
        Approval approval = named(RELOAD);
        session.see(Assessment.of(SampleCluster.denied()));
        assertEquals(Code.CHANGED, refused(approval));
    }

    @Test
    void anotherNameIsRefusedAlsoWhereNoneIsNeeded() {
        Session local = session.next(production.as(Environment.DEVELOPMENT));
        assertEquals(Code.NAME_MISSING, local.objectionToName("another").orElseThrow().code());
        assertEquals(Optional.empty(), local.objectionToName(" " + production.name()));
        assertEquals(Optional.empty(), local.objectionToName(""));
    }

    @Test
    void anApprovalOutlastsTheResultOfARehearsalButNoOtherChange() {
        Approval approval = named(RELOAD);
        ReloadPlan before = approval.plan();
        runs.rehearsing(Trials.of(before, _ -> new Starts()));
        session.rehearse(approval, _ -> {});
        ReloadPlan after = session.plan(RELOAD);
        assertFalse(after.doesTheSameAs(before));
        assertEquals(Optional.empty(), Session.objectionAfterRehearsal(before, after));

        session.see(Assessment.of(SampleCluster.denied()));
        assertEquals(
                Code.CHANGED,
                Session.objectionAfterRehearsal(before, session.plan(RELOAD)).orElseThrow().code());
    }

    @Test
    void aPlanForAnotherClusterIsNotSent() {
        Connection other =
                Example.connection(
                        production.cluster(),
                        production.name(),
                        Environment.LOCAL,
                        Example.address("other"));
        assertEquals(
                Code.OTHER_CLUSTER,
                session.next(other).objection(named(RELOAD)).orElseThrow().code());
    }

    @Test
    void eachRiskHasToBeAcceptedByItsOwnCode() {
        session.see(Assessment.of(SampleCluster.full()));
        runs.having(
                Trials.of(
                        session.plan(RELOAD),
                        n -> n == 1 ? new Missing(Trials.MISSING) : new Starts()));
        Approval approval = named(RELOAD);
        List<Check.Code> risks = Approval.risks(approval.plan()).stream().map(Check::code).toList();
        assertEquals(2, risks.size());

        risks.forEach(one ->
                assertEquals(Code.RISK_NOT_ACCEPTED, refused(approval.accepting(List.of(one)))));
        assertInstanceOf(StartResult.Begun.class, apply(approval.accepting(risks)));
    }

    @Test
    void nothingIsSentBesideARehearsal() {
        Approval approval = named(RELOAD);
        List<Code> refusals = new ArrayList<>();
        session.rehearse(
                approval,
                now -> {
                    if (now.running()) {
                        refusals.add(refused(approval));
                        refusals.add(session.rehearse(approval, _ -> {}).orElseThrow().code());
                    }
                });
        assertEquals(List.of(Code.REHEARSAL_RUNS, Code.REHEARSAL_RUNS), refusals);
        assertEquals(List.of(), runs.started());
    }

    @Test
    void aFailedRehearsalCountsAfterSigningInAgainAndIfTheNextOneTriesNothing() {
        Approval approval = named(RELOAD);
        runs.rehearsing(
                Trials.of(approval.plan(), _ -> new RehearsalResult.WouldFail("exit status 1")));
        session.rehearse(approval, _ -> {});
        runs.rehearsing(new RehearsalResult(List.of(), "Nothing was tried."));
        session.rehearse(approval, _ -> {});

        assertTrue(session.next(production).draft(Assessment.of(snapshot), RELOAD).fails());
    }

    @Test
    void aRehearsalThatTriesNothingLeavesAGoodResult() {
        Approval approval = named(RELOAD);
        runs.rehearsing(Trials.of(approval.plan(), _ -> new Starts()));
        session.rehearse(approval, _ -> {});
        runs.rehearsing(Trials.of(approval.plan(), _ -> new CannotTell("the server is busy")));
        List<RehearsedVersions> shown = new ArrayList<>();
        session.rehearse(approval, shown::add);

        assertTrue(session.plan(RELOAD).says(Check.Code.STARTS_ON_NODES));
        assertFalse(session.plan(RELOAD).says(Check.Code.START_UNKNOWN));
        assertEquals(
                "The last rehearsal couldn’t try v0.9.2, so the earlier result stands: the server is busy.",
                shown.getLast().result().left());
    }

    @Test
    void aRehearsalThatTriesSomeNodesReplacesTheResultOfAll() {
        Approval approval = named(RELOAD);
        runs.rehearsing(Trials.of(approval.plan(), _ -> new Starts()));
        session.rehearse(approval, _ -> {});
        runs.rehearsing(
                Trials.of(
                        approval.plan(), n -> n == 1 ? new CannotTell("no answer") : new Starts()));
        session.rehearse(approval, _ -> {});

        assertTrue(session.plan(RELOAD).says(Check.Code.START_UNKNOWN));
    }

    @Test
    void theNameOfARehearsalCountsForTheNextOneButNotForReloadingAnyway() {
        Approval approval = named(RELOAD);
        runs.rehearsing(
                Trials.of(approval.plan(), _ -> new RehearsalResult.WouldFail("exit status 1")));
        session.rehearse(approval, _ -> {});
        Approval anyway =
                Approval.of(session.plan(RELOAD)).accepting(List.of(Check.Code.FAILS_ON_NODE));

        assertEquals(Optional.empty(), session.objectionToRehearsal(anyway));
        assertEquals(Code.NAME_MISSING, refused(anyway));
        assertEquals(Code.NAME_MISSING, refused(anyway.unreviewed()));
        assertInstanceOf(StartResult.Begun.class, apply(anyway.named(production.name())));
    }

    @Test
    void aRehearsalIsOfferedOnlyForANewVersionToATokenThatMayTryIt() {
        assertTrue(session.mayRehearse(session.plan(RELOAD)));
        assertFalse(
                session.mayRehearse(
                        session.plan(
                                choice(
                                        new ReloadTarget.OfMounts(
                                                List.of(MountPath.auth("corp-ci")))))));
        session.see(Assessment.of(SampleCluster.reachable()));
        assertFalse(session.mayRehearse(session.plan(RELOAD)));
    }

    @Test
    void theNodesAreAskedOnceForEachSnapshot() {
        ReloadPlan draft = session.draft(Assessment.of(snapshot), RELOAD);
        runs.having(Trials.of(draft, _ -> new RehearsalResult.Awaited()));
        assertTrue(session.askNodes(draft, false));
        assertFalse(session.askNodes(draft, false));
        session.see(Assessment.of(snapshot));
        assertTrue(session.askNodes(draft, false));
    }

    @Test
    void oneNameLastsFromRegisteringToMovingButForNothingElse() {
        ReloadPlan move = session.plan(RELOAD);
        ReloadPlan other =
                session.plan(
                        choice(
                                new ReloadTarget.OfMounts(
                                        List.of(MountPath.auth("corp"), MountPath.secret("kv")))));
        List<Plugin> earlier =
                snapshot.catalog().known().orElseThrow().plugins().stream()
                        .filter(p -> !p.build().equals(SampleCluster.CORP_NEW))
                        .toList();
        session.see(
                Assessment.of(
                        snapshot.withCatalog(Example.known(new Catalog(earlier, List.of())))));
        assertInstanceOf(
                StartResult.Begun.class,
                apply(
                        named(
                                new ReloadChoice(
                                        new ReloadTarget.CatalogEntry(
                                                PluginType.AUTH,
                                                "corp-sso",
                                                SampleCluster.CORP_NEW,
                                                false,
                                                "sso",
                                                0,
                                                List.of(),
                                                ""),
                                        ReloadScope.LOCAL,
                                        Pace.CAREFUL))));

        assertTrue(session.needsName(runs.started().getFirst()), "it could be another program");
        show();
        assertTrue(session.needsName(other));
        runs.rehearsing(Trials.of(move, _ -> new Starts()));
        assertEquals(Optional.empty(), session.rehearse(Approval.of(move), _ -> {}));
        assertInstanceOf(StartResult.Begun.class, apply(Approval.of(session.plan(RELOAD))));
        assertTrue(session.needsName(move), "the name is asked again after the move");
    }

    @Test
    void theNameIsAskedAgainAfterHalfAnHour() {
        Approval approval = named(RELOAD);
        session.rehearse(approval, _ -> {});
        assertFalse(session.needsName(approval.plan()));
        clock.pass(Duration.ofMinutes(30));
        assertTrue(session.needsName(approval.plan()));
    }

    @Test
    void aTunnelCountsAsProductionUntilTheUserOwnsItsNodes() {
        FakeCluster behind = new FakeCluster(snapshot);
        NodeAddress remote = new NodeAddress("https://bao-0.example.com:8200");
        behind.name(remote);
        Connection tunnel =
                Example.connection(
                        behind,
                        "tunnel",
                        Environment.LOCAL,
                        new NodeAddress("https://127.0.0.1:8200"));
        ReloadPlan plan = session.plan(RELOAD);

        assertTrue(session.next(tunnel).needsName(plan));
        assertFalse(session.next(tunnel.owning(Set.of(remote))).needsName(plan));
    }

    @Test
    void aFailureStaysWhileItsNodeIsSilent() {
        ReloadPlan plan = session.plan(RELOAD);
        runs.having(Trials.of(plan, _ -> new RehearsalResult.Missing(Trials.MISSING)));
        Approval unattended = named(RELOAD).unreviewed();

        runs.having(Trials.of(plan, _ -> new RehearsalResult.CannotTell("no answer")));
        assertEquals(Code.RISK_NOT_ACCEPTED, refused(unattended));

        runs.having(Trials.of(plan, _ -> new RehearsalResult.Awaited()));
        assertInstanceOf(StartResult.Begun.class, apply(unattended));
    }

    @Test
    void nothingBeginsAfterTheUserHasLeft() {
        Approval approval = named(RELOAD);
        session.leave();
        assertEquals(Code.CLOSED, refused(approval));
        assertEquals(
                Optional.of(Code.CLOSED), session.rehearse(approval, _ -> {}).map(Refusal::code));
    }

    @Test
    void aRehearsalWithoutAResultForANodeHasToBeAccepted() {
        Approval approval = named(RELOAD);
        runs.rehearsing(new RehearsalResult(List.of(), "Nothing was tried."));
        session.rehearse(approval, _ -> {});

        assertEquals(Code.RISK_NOT_ACCEPTED, refused(approval.unreviewed()));
        assertEquals(
                Code.RISK_NOT_ACCEPTED,
                refused(approval.unreviewed().despite(Set.of(HistoryCheck.Code.LEFT_SET))));
        assertInstanceOf(
                StartResult.Begun.class,
                apply(approval.unreviewed().despite(Set.of(HistoryCheck.Code.REHEARSAL_UNCLEAR))));
    }

    @Test
    void nothingChangesWhileTheMarksOfTheConnectionsAreUnknown() {
        Session unmarked = session.next(production.withoutMarks("The file is damaged."));
        Approval approval = named(RELOAD);

        assertEquals(
                new Refusal(Code.FILE, "The file is damaged."),
                unmarked.apply(approval, SecretValues.NONE, _ -> {}, () -> true));
        assertEquals("The file is damaged.", unmarked.plan(RELOAD).checks().getFirst().text());
        assertEquals(Code.FILE, unmarked.rehearse(approval, _ -> {}).orElseThrow().code());
        assertEquals(
                Optional.empty(),
                session.next(
                                production
                                        .as(Environment.PRACTICE)
                                        .withoutMarks("The file is damaged."))
                        .objection(approval));
    }
}
