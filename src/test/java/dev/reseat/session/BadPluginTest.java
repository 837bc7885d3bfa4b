package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.history.SqliteJournal;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.text.ClusterNotices;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.reasons.Reasoning;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.NodeReports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A move of three mounts in the usual scope of OpenBao 2.7.2, and what follows. Each session is a new command. The first requests set
/// the canary, and reload it on `bao-0`, `bao-1` and `bao-2`.
class BadPluginTest {
    private static final int AT_FIRST_STANDBY = 3;
    private static final ReloadTarget ALL =
            new ReloadTarget.OfMounts(
                    Stream.of("docs-0/", "docs-1/", "docs-2/").map(MountPath::new).toList());

    private final FakeClock clock = new FakeClock();
    private final LivingCluster cluster =
            new LivingCluster(Example.BAO_2_7, 3, clock).listingEachNode();
    private SqliteJournal journal;

    @BeforeEach
    void open(@TempDir Path folder) throws JournalException {
        journal = SqliteJournal.open(folder.resolve("journal.db"), clock::now);
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private Session session() {
        clock.pause(Duration.ofSeconds(1));
        Connection on =
                Example.connection(
                        cluster, "prod", Environment.STAGING, Plans.CONNECTION.address());
        Runs runs =
                new JournaledRuns(() -> journal, clock, Runnable::run, new MemoryTemporaryMounts());
        return Session.open(on, runs, clock::now, (_, _) -> Optional.empty());
    }

    private ReloadChoice usual(@Nullable String version) {
        Assessment now = session().read();
        Scope scope = Scope.usual(now, ALL, version, List.of());
        return new ReloadChoice(
                ALL,
                scope.field(),
                Pace.CAREFUL,
                scope.nodes(List.of(), now.snapshot()),
                version,
                version != null,
                ReloadChoice.Pinning.KEEP);
    }

    private ReloadRun move() {
        return run(usual(Plans.NEW.version()));
    }

    private ReloadRun run(ReloadChoice choice, Check.Code... accepted) {
        Session session = session();
        StartResult started =
                session.apply(
                        Approval.of(session.plan(choice)).accepting(List.of(accepted)),
                        SecretValues.NONE,
                        _ -> {},
                        () -> true);
        return assertInstanceOf(StartResult.Begun.class, started, started::toString)
                .progress()
                .run();
    }

    private NextSteps next(ReloadRun run) {
        Session session = session();
        return CheckedRun.of(session, run, true).next(session);
    }

    private ReloadChoice step(ReloadRun run, Kind kind) {
        List<ReloadChoice> all = CheckedRun.of(session(), run, false).choices(kind, Pace.CAREFUL);
        assertEquals(1, all.size(), all::toString);
        return all.getFirst();
    }

    private ReloadRun follow(ReloadRun run, Kind expected) {
        NextSteps next = next(run);
        NextSteps.Offer best = next.recommended().orElseThrow(() -> new AssertionError(next));
        assertEquals(expected, best.kind());
        return run(ChoiceBuilder.of(best.step(), Pace.CAREFUL));
    }

    private static String sentence(ReloadRun run) {
        return run.verdict().orElseThrow().sentence();
    }

    private static List<String> order(ReloadPlan plan) {
        return plan.nodes().stream().map(PlannedNode::name).toList();
    }

    private ReloadRun crashOfFirstStandby() {
        cluster.with(Program.MISSING, "bao-1", "bao-2")
                .after(AT_FIRST_STANDBY, () -> cluster.stop("bao-1"));
        return move();
    }

    @Test
    void afterTheRepairOneContinueFinishesAllNodesWithTheUnfinishedMountFirst() {
        cluster.with(Program.MISSING, "bao-1");
        ReloadRun failed = move();
        assertEquals("docs-0/ is down on bao-1.", sentence(failed));
        assertEquals(AT_FIRST_STANDBY, cluster.requests().size());

        cluster.with(Program.WORKS, "bao-1");
        ReloadRun rest = follow(follow(failed, Kind.HEAL), Kind.CONTINUE);

        assertEquals("docs-0/", rest.plan().mounts().getFirst().path().value());
        assertEquals("3 mounts now run v2.0.0 on 3 nodes.", sentence(rest));
        assertEquals(new Recommendation.Nothing(), next(rest).best());
    }

    @Test
    void theDetailsOfAMountThatIsDownQuoteTheCauseFromItsReload() {
        cluster.with(Program.MISSING, "bao-1");
        move();
        Assessment now = session().read();

        Reasoning why = Reasoning.of(now, now.mounts().getFirst(), new NodeReports(List.of()));

        String cause = ((Answer.Failed) RecordedCalls.failed("docs-0/")).items().getFirst().cause();
        assertEquals("Why is it down on bao-1?", why.question());
        assertTrue(why.quote().startsWith(cause), why::toString);
    }

    @Test
    void aFailureAtTheActiveNodeLeadsBackNodeByNode() {
        cluster.with(Program.MISSING, "bao-0");

        ReloadRun back = follow(move(), Kind.GO_BACK);

        assertTrue(back.plan().walksAllNodes());
        assertEquals("1 mount now runs v1.0.0 on 3 nodes.", sentence(back));
    }

    @Test
    void noStepAfterAGlobalReloadRisksTheQuorum() {
        cluster.lose(2);
        ReloadRun global =
                run(
                        new ReloadChoice(
                                ALL,
                                ReloadScope.GLOBAL,
                                Pace.CAREFUL,
                                List.of(),
                                Plans.NEW.version(),
                                true,
                                ReloadChoice.Pinning.KEEP));
        assertTrue(global.plan().says(Check.Code.CLUSTER_MAY_STOP));

        for (Kind kind : List.of(Kind.RETRY, Kind.CONTINUE, Kind.GO_BACK)) {
            assertTrue(session().plan(step(global, kind)).walksAllNodes(), kind::name);
        }
        ReloadRun rest = follow(follow(global, Kind.RETRY), Kind.CONTINUE);
        assertTrue(rest.plan().walksAllNodes());
        assertEquals(new Recommendation.Nothing(), next(rest).best());
    }

    @Test
    void theWayBackSetsAllVersionsFirst() {
        ReloadPlan back = session().plan(step(move(), Kind.GO_BACK));

        assertEquals(3, back.steps().stream().takeWhile(Step.SetVersion.class::isInstance).count());
    }

    @Test
    void theStandbyThatFailedGoesFirstAlsoAsANoteAndAfterGoingBack() {
        List<String> failedFirst = List.of("bao-0", "bao-2", "bao-1");
        cluster.with(Program.MISSING, "bao-2");
        ReloadRun failed = move();
        clock.pause(Duration.ofDays(2));
        assertEquals(List.of(), session().read().failures().standing());
        assertEquals(failedFirst, order(session().plan(step(failed, Kind.CONTINUE))));

        assertEquals(failedFirst, order(run(step(failed, Kind.GO_BACK)).plan()));

        assertEquals(failedFirst, order(session().plan(usual(Plans.NEW.version()))));
    }

    @Test
    void theCureOfACrashCoversTheOtherNodes() {
        String cure = next(crashOfFirstStandby()).beforeCheck().getFirst().text();

        assertTrue(
                cure.contains("panic") && cure.endsWith("Check every node for the same cause."),
                cure);
    }

    @Test
    void aCrashIsSaidFirstAndOnlyTheWayBackIsOffered() {
        ReloadRun failed = crashOfFirstStandby();

        NextSteps next = next(failed);

        assertTrue(sentence(failed).startsWith("bao-1 has crashed or stopped. "), sentence(failed));
        assertEquals(new Recommendation.Check(), next.best());
        assertEquals(ManualStep.Kind.RESTART_SERVER, next.beforeCheck().getLast().kind());
        assertEquals(
                List.of(Kind.GO_BACK), next.offers().stream().map(NextSteps.Offer::kind).toList());
    }

    @Test
    void noPlanTakesTheBuildPastACrashedStandby() {
        ReloadRun failed = crashOfFirstStandby();

        assertTrue(session().plan(step(failed, Kind.CONTINUE)).fails());
        assertTrue(session().plan(cluster.move().choice()).fails(), "global");
        assertTrue(run(step(failed, Kind.GO_BACK)).verdict().orElseThrow().good());
        assertTrue(session().plan(usual(Plans.NEW.version())).fails(), "the same move again");
    }

    /// The manual's first policy can't read raft's members.
    @Test
    void aCrashedStandbyThatNothingListsStaysDownAlsoAfterGoingBack() {
        ReloadRun failed = crashOfFirstStandby();
        cluster.unlist("bao-1");
        assertEquals(List.of("bao-1"), new Health(session().read()).nodesDown());

        ReloadRun back = run(step(failed, Kind.GO_BACK));

        assertTrue(back.verdict().orElseThrow().beside().contains("bao-1 is sealed or stopped"));
        Health health = new Health(session().read());
        assertEquals(List.of("bao-1"), health.nodesDown());
        assertEquals(1, ClusterNotices.vanished(health.now()).count());
        assertTrue(health.concerns().contains(Health.Concern.LAST_RELOAD_FAILED));
        cluster.bringBack("bao-1");
        assertEquals(List.of(), new Health(session().read()).concerns());
    }

    @Test
    void aCrashedStandbyThatNothingListsStaysDownAlsoAfterAGlobalWayBack() {
        ReloadRun failed = crashOfFirstStandby();
        cluster.unlist("bao-1");
        ReloadChoice back = step(failed, Kind.GO_BACK);

        ReloadRun global =
                run(
                        new ReloadChoice(
                                back.target(),
                                ReloadScope.GLOBAL,
                                back.pace(),
                                List.of(),
                                back.version(),
                                back.byBatch(),
                                back.pinning()));

        assertTrue(global.verdict().orElseThrow().good(), () -> sentence(global));
        assertEquals(List.of(Health.Concern.NODE_DOWN), new Health(session().read()).concerns());
        cluster.bringBack("bao-1");
        assertEquals(List.of(), new Health(session().read()).concerns());
    }

    @Test
    void noNodeIsCalledMissingWhileRaftsMembersAreBeingRead() {
        crashOfFirstStandby();
        cluster.unlist("bao-1");
        Assessment read = session().read();

        Assessment reading =
                Assessment.of(read.snapshot().withRaft(new Part.Awaited<>())).with(read.failures());

        assertEquals(List.of("bao-1"), read.vanished());
        assertEquals(List.of(), reading.vanished());
    }

    @Test
    void aCrashThatSwallowsTheAnswerIsRememberedToo() {
        cluster.lose(AT_FIRST_STANDBY);

        assertTrue(session().plan(step(crashOfFirstStandby(), Kind.CONTINUE)).fails());
    }

    @Test
    void aCrashAfterTheVerdictIsFoundBeforeTheAdvice() {
        cluster.with(Program.MISSING, "bao-1");
        ReloadRun failed = move();
        cluster.stop("bao-1");

        assertEquals(ManualStep.Kind.RESTART_SERVER, next(failed).beforeCheck().getLast().kind());
    }

    @Test
    void theAdviceGoesOnOnceTheCrashedStandbyIsBack() {
        ReloadRun failed = crashOfFirstStandby();
        cluster.with(Program.WORKS, "bao-1", "bao-2").bringBack("bao-1");

        ReloadRun checked = CheckedRun.of(session(), failed, false).run();
        ReloadRun rest = follow(follow(checked, Kind.RETRY), Kind.CONTINUE);

        assertEquals(Optional.empty(), checked.outage());
        assertEquals("2 mounts now run v2.0.0 on 3 nodes.", sentence(rest));
    }

    @Test
    void aNodeThatOnlyReseatHasLostHasNotCrashed() {
        cluster.after(AT_FIRST_STANDBY, () -> cluster.hide("bao-1"));

        ReloadRun run = move();

        assertEquals(Optional.empty(), run.outage());
        assertFalse(
                session().plan(step(run, Kind.CONTINUE)).sendable(), "it may not be left behind");
    }

    @Test
    void aStandbyWithoutARouteHasStoppedOnceTheClusterMissesIt() {
        cluster.hide("bao-1");
        Session session = session();
        ReloadPlan plan = session.plan(cluster.move().choice());
        Approval approval = Approval.of(plan).accepting(List.of(Check.Code.UNSEEN_NODES));
        StartResult started = session.apply(approval, SecretValues.NONE, _ -> {}, () -> true);
        ReloadRun global = assertInstanceOf(StartResult.Begun.class, started).progress().run();
        assertEquals(Optional.empty(), CheckedRun.of(session(), global, false).run().outage());

        cluster.stop("bao-1");

        assertTrue(CheckedRun.of(session(), global, false).run().hasStopped("bao-1"));
    }

    @Test
    void withoutAQuorumNoStepIsOffered() {
        cluster.with(Program.MISSING, "bao-1", "bao-2")
                .after(
                        2,
                        () -> {
                            cluster.stop("bao-1");
                            cluster.stop("bao-2");
                            cluster.loseQuorum();
                        });

        ReloadRun global = run(cluster.move().choice());

        assertTrue(
                sentence(global).startsWith("The cluster has lost its quorum: bao-1, bao-2 have"),
                sentence(global));
        assertEquals(List.of(), next(global).offers());
        assertEquals(ManualStep.Kind.RESTART_SERVER, next(global).beforeCheck().getLast().kind());
    }

    @Test
    void aRedirectIsAFailureIfTheMountIsDownThere() {
        cluster.with(Program.MISSING, "bao-1").redirect(AT_FIRST_STANDBY);

        assertEquals("docs-0/ is down on bao-1.", sentence(move()));
        assertEquals(
                PluginErrorGuide.REDIRECTED + ".",
                session().read().failures().standing().getFirst().words());
    }

    @Test
    void anyOtherRedirectOnlyStopsTheRun() {
        cluster.refuse(AT_FIRST_STANDBY, LivingCluster.REDIRECT);

        ReloadRun stopped = move();

        assertEquals(Verdict.Detail.UNFINISHED, stopped.verdict().orElseThrow().detail());
        assertEquals(AT_FIRST_STANDBY, cluster.requests().size());
        assertEquals(List.of(), session().read().failures().open().toList());
    }

    @Test
    void aNodeThatReturnsDuringTheRunIsNotLeftOutUnsaid() {
        cluster.stop("bao-2");
        cluster.after(2, () -> cluster.bringBack("bao-2"));

        ReloadRun run = run(usual(Plans.NEW.version()), Check.Code.CLUSTER_MAY_STOP);

        assertEquals(Stop.Code.NODES_CHANGED, run.stopped().orElseThrow().code());
    }

    @Test
    void aPlainReloadOfAllNodesEndsTheWarningAboutWhatWasLeftSet() throws JournalException {
        cluster.with(Program.MISSING, "bao-0");
        move();
        cluster.with(Program.WORKS, "bao-0");
        run(usual(null));
        cluster.tune("docs-1/", Plans.NEW.version());

        Session job = session();

        assertEquals(List.of(new MountPath("docs-1/")), job.chooseDue());
        assertEquals(List.of(), job.historyChecks(job.plan(usual(null))));
    }

    @Test
    void aRunThatTheWayBackHasOvertakenPointsThereAndCanStillBeContinuedByName() {
        cluster.with(Program.MISSING, "bao-1");
        ReloadRun failed = move();
        ReloadRun back = run(step(failed, Kind.GO_BACK));

        NextSteps next = next(CheckedRun.of(session(), failed, false).run());

        assertEquals(new Recommendation.Later(back.plan().id()), next.best());
        assertEquals(List.of(), next.offers());
        assertEquals(Plans.NEW.version(), step(failed, Kind.CONTINUE).version());
    }

    @Test
    void aRefusedRunOvertakesNothing() {
        cluster.with(Program.MISSING, "bao-1")
                .refuse(
                        AT_FIRST_STANDBY + 1,
                        new Answer.Refused(403, "permission denied", "no policy"));
        ReloadRun failed = move();
        run(step(failed, Kind.GO_BACK));

        assertEquals(Kind.HEAL, next(failed).recommended().orElseThrow().kind());
    }

    @Test
    void aStandbyThatHasBecomeActiveGetsNoWarningOfWrites() {
        cluster.with(Program.MISSING, "bao-1");
        ReloadRun failed = move();
        RunFailures failures = new RunFailures(failed, Damage.of(failed));
        assertTrue(failures.writeWarning(cluster.snapshot()).orElseThrow().contains("bao-1"));

        cluster.lead("bao-1");

        assertEquals(Optional.empty(), failures.writeWarning(cluster.snapshot()));
    }
}
