package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.reload.state.CellStories;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.wave.Lanes;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// No next step and no green verdict without evidence, and every end names what is left.
class SilenceTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};
    private static final List<String> CANARY = List.of("set docs-0/", "reload docs-0/");

    private final FakeClock clock = new FakeClock();
    private final LivingCluster bao = new LivingCluster(BAO_2_7, 8, clock);
    private final LivingCluster vault = new LivingCluster(VAULT_1_20, 8, clock);

    private ReloadRun run(LivingCluster cluster, ReloadPlan plan) throws Exception {
        RunExecution running =
                new Runner(cluster, new MemoryJournal(), clock, clock.threads())
                        .start(plan, SecretValues.NONE, _ -> {});
        running.awaitEnd();
        return running.progress().run();
    }

    private ReloadRun move(LivingCluster cluster) throws Exception {
        return run(cluster, cluster.move());
    }

    private static ReloadPlan next(LivingCluster cluster, ReloadRun run, NextStep.Kind kind) {
        NextStep step =
                EndedRuns.nextSteps(run, cluster.snapshot()).stream()
                        .filter(s -> s.kind() == kind)
                        .findFirst()
                        .orElseThrow();
        return Plans.of(cluster.snapshot(), Plans.choice(step));
    }

    private ReloadEvent.CheckedAgain checkAgain(LivingCluster cluster, ReloadRun run) {
        return (ReloadEvent.CheckedAgain)
                EndedRuns.checkAgain(run, cluster, clock, clock.threads()).getLast();
    }

    private static Verdict verdict(ReloadRun run) {
        return run.verdict().orElseThrow();
    }

    private static List<String> left(ReloadRun run, PendingVersions.By by) {
        return PendingVersions.of(run).entries().stream()
                .filter(e -> e.by() == by)
                .map(e -> e.mount().value())
                .toList();
    }

    @Test
    void aWholeMoveThatEveryNodeShowsIsGreenAndLeavesNothing() throws Exception {
        for (LivingCluster cluster : List.of(bao, vault)) {
            ReloadRun run = move(cluster);
            assertEquals(Word.VERIFIED, verdict(run).word());
            assertTrue(PendingVersions.of(run).none());
            assertFalse(AttentionNeeded.after(run));
        }
    }

    @Test
    void aVersionThatHangsStopsAtItsCanary() throws Exception {
        for (LivingCluster cluster : List.of(bao, vault)) {
            ReloadRun run = move(cluster.with(Program.HANGS, ALL));
            assertEquals(CANARY, cluster.requests());
            assertEquals(Word.FAILED, verdict(run).word());
            assertEquals(1, Damage.of(run).mounts().size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bao-0", "bao-2"})
    void aVersionThatHangsOnOneNodeIsDownThere(String node) throws Exception {
        ReloadRun run = move(bao.with(Program.HANGS, node));
        assertEquals(CANARY, bao.requests());
        assertEquals(List.of(node), Damage.of(run).nodes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"bao-0", "bao-2"})
    void aProbeThatTellsNothingStopsTheRunWithoutCallingAnythingDown(String node) throws Exception {
        ReloadRun run = move(bao.with(Program.GIVES_NO_SIGN, node));
        assertEquals(CANARY, bao.requests());
        assertEquals(Word.PARTIAL, verdict(run).word());
        assertTrue(Damage.of(run).none());
    }

    @Test
    void aSilentStandbyThatStillShowsTheOldBuildMayOnlyBeSlow() {
        ReloadRun run =
                CellStories.answered(RecordedCalls.DONE)
                        .read(0, 1, Plans.OLD)
                        .probed(0, 1, new Probe.Down(0, "no answer"))
                        .givenUp(0, 1, "15 s")
                        .run();
        assertTrue(Damage.of(run).none());
        assertTrue(StopConditions.badSign(run, 0).isPresent());
    }

    @Test
    void aNodeThatCannotBeSeenIsNamedBeforeAndCostsNeitherTimeNorGreen() throws Exception {
        bao.with(Program.MISSING, "bao-2").hide("bao-2");
        ReloadPlan plan = bao.move();
        assertEquals(List.of("bao-2"), plan.unseenNodeChecks().getFirst().nodes());

        ReloadRun run = run(bao, plan);

        assertEquals(Word.ACCEPTED, verdict(run).word());
        assertFalse(verdict(run).confirmed());
        assertTrue(AttentionNeeded.after(run));
        assertTrue(clock.elapsed().compareTo(WaitTimes.FOR_CHANGE) < 0, "nobody waits for it");
        assertFalse(checkAgain(bao, run).allWell());
    }

    @Test
    void whatIsDownBehindTheOnlyForwardStopsTheRunToo() throws Exception {
        ReloadPlan plan = bao.with(Program.HANGS, "bao-0").move();
        List<PlannedNode> unseen =
                plan.nodes().stream()
                        .map(n -> new PlannedNode(n.name(), n.asked(), n.role(), "forwarded"))
                        .toList();
        ReloadRun run =
                run(
                        bao,
                        new ReloadPlan(
                                plan.id(),
                                plan.origin(),
                                plan.choice(),
                                plan.mounts(),
                                unseen,
                                plan.steps(),
                                List.of(),
                                List.of(),
                                List.of()));
        assertEquals(CANARY, bao.requests());
        assertFalse(Damage.of(run).none());
    }

    @Test
    void aNodeThatGetsOutOfReachBeforeTheFirstRequestPreventsIt() throws Exception {
        ReloadPlan plan = bao.move();
        bao.hide("bao-1");
        assertEquals(Verdict.Detail.NOT_SENT, verdict(run(bao, plan)).detail());
        assertEquals(List.of(), bao.requests());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8, 11})
    void aNodeThatGetsOutOfReachLaterStopsTheRun(int request) throws Exception {
        ReloadRun run = move(bao.after(request, () -> bao.hide("bao-1")));
        assertEquals(request, bao.requests().size());
        assertFalse(verdict(run).confirmed());
    }

    @Test
    void aSealedOrStoppedNodeIsNamedWithItsFileAndKeepsNothingFromBeingGreen() throws Exception {
        for (boolean sealed : List.of(true, false)) {
            LivingCluster cluster = new LivingCluster(BAO_2_7, 2, clock);
            if (sealed) {
                cluster.seal("bao-2");
            } else {
                cluster.stop("bao-2");
            }
            ReloadRun run = move(cluster);
            Check file = run.plan().lasting().getFirst();
            assertEquals(Check.Code.NEEDS_FILE, file.code());
            assertEquals(List.of("bao-2"), file.nodes());
            assertEquals(List.of(), run.plan().unseenNodeChecks());
            assertEquals(Word.VERIFIED, verdict(run).word());
            assertTrue(verdict(run).beside().contains(file.text()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 11})
    void aStoppedNodeThatReturnsIsNotReloadedUnseen(int request) throws Exception {
        bao.stop("bao-2");
        ReloadRun run = move(bao.after(request, () -> bao.bringBack("bao-2")));
        assertEquals(request, bao.requests().size());
        assertFalse(verdict(run).confirmed());
    }

    @Test
    void aNewLeaderWithoutTheFileIsLookedAtAlsoForMountsThatAreOnlySet() throws Exception {
        ReloadRun run = move(bao.after(7, () -> bao.with(Program.MISSING, "bao-1").lead("bao-1")));
        assertEquals(Word.PARTIAL, verdict(run).word());
        assertEquals(6, Damage.of(run).at("bao-1"));
        assertEquals("bao-1", run.takenOver().orElseThrow().node());
        assertEquals(
                5,
                left(run, PendingVersions.By.THIS_RUN).size(),
                "the other nodes don’t run them yet");
    }

    @Test
    void aNewLeaderAfterTheLastRequestIsLookedAtToo() throws Exception {
        ReloadPlan plan = bao.move();
        RunExecution running =
                new Runner(bao, new MemoryJournal(), clock, clock.threads())
                        .start(
                                plan,
                                SecretValues.NONE,
                                progress -> {
                                    if (progress.run().cells().counts().verified() == 24
                                            && progress.run().takenOver().isEmpty()) {
                                        bao.with(Program.MISSING, "bao-1").lead("bao-1");
                                    }
                                });
        running.awaitEnd();
        assertEquals(8, Damage.of(running.progress().run()).at("bao-1"));
    }

    @Test
    void aMoveThatIsCutOffIsPartialAndNamesWhatIsOnlySet() throws Exception {
        List<String> five = List.of("docs-1/", "docs-2/", "docs-3/", "docs-4/", "docs-5/");
        LivingCluster denied =
                new LivingCluster(BAO_2_7, 8, clock).refuse(8, RecordedCalls.REFUSED);
        for (LivingCluster cluster :
                List.of(bao.after(7, bao::endToken), vault.after(7, vault::endToken), denied)) {
            ReloadRun run = move(cluster);
            assertEquals(Word.PARTIAL, verdict(run).word());
            assertEquals(five, left(run, PendingVersions.By.THIS_RUN));
            assertTrue(AttentionNeeded.after(run));
        }
    }

    @Test
    void whatIsOnlySetIsNamedAlsoIfTheActiveNodeGetsOutOfReach() throws Exception {
        ReloadRun run = move(vault.after(4, () -> vault.hide("bao-0")));
        assertEquals(List.of("docs-1/", "docs-2/"), left(run, PendingVersions.By.THIS_RUN));
    }

    @Test
    void aCanaryThatFailsAndServesOnStaysSetToTheBadVersion() throws Exception {
        ReloadRun run = move(vault.with(Program.MISSING, ALL));
        assertTrue(Damage.of(run).none());
        assertEquals(List.of("docs-0/"), left(run, PendingVersions.By.THIS_RUN));
    }

    @Test
    void aForeignTuneOfAVerifiedMountIsNoticedAndGoingBackWarnsOfIt() throws Exception {
        ReloadRun run = move(bao.after(8, () -> bao.tune("docs-0/", "v3.0.0")));
        assertEquals(Word.PARTIAL, verdict(run).word());
        assertEquals(List.of("docs-0/"), left(run, PendingVersions.By.SOMEBODY_ELSE));

        ReloadPlan back = next(bao, run, NextStep.Kind.GO_BACK);
        assertEquals(
                List.of(new MountPath("docs-0/")),
                WayBack.overwritten(back).stream().map(PlannedMount::path).toList());
        assertTrue(
                back.checks().stream()
                        .anyMatch(c ->
                                c.level() == Check.Level.WARNING
                                        && c.text().contains("docs-0/ to v3.0.0")));
    }

    @Test
    void goingBackAfterContinuingReturnsTheWholeMove() throws Exception {
        ReloadRun first = move(bao.refuse(9, RecordedCalls.REFUSED));
        ReloadRun second = run(bao, next(bao, first, NextStep.Kind.CONTINUE));
        assertEquals(2, second.plan().mounts().size());

        ReloadPlan back = next(bao, second, NextStep.Kind.GO_BACK);
        assertEquals(8, back.mounts().size());
        assertEquals(List.of(), WayBack.overwritten(back));
        assertEquals(Word.VERIFIED, verdict(run(bao, back)).word());
    }

    @Test
    void goingBackFromDeadMountsGoesOnAlthoughTheCanaryCannotSave() throws Exception {
        move(vault);
        vault.with(Program.MISSING, "bao-1").lead("bao-1");
        ClusterSnapshot now = vault.snapshot();
        ReloadChoice back =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(now.mounts().stream().map(Mount::path).toList()),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(),
                        Plans.OLD.version());

        ReloadRun run = run(vault, Plans.of(now, back));

        assertTrue(run.finished());
        assertEquals(Word.PARTIAL, verdict(run).word());
        assertTrue(Damage.of(run).none());
        assertEquals(NextStep.Kind.STEP_DOWN, EndedRuns.nextSteps(run).getFirst().kind());
        assertEquals(8, checkAgain(vault, run).impaired().size());
    }

    @Test
    void mountsThatAllHangGoBackInOneRequestAfterOneWait() throws Exception {
        LivingCluster three = new LivingCluster(BAO_2_7, 3, clock);
        ReloadRun run = move(three.after(5, () -> three.with(Program.HANGS, ALL)));
        assertEquals(3, Damage.of(run).mounts().size());
        int waited = three.silentProbes();

        ReloadRun back = run(three, next(three, run, NextStep.Kind.GO_BACK));

        assertEquals(Word.VERIFIED, verdict(back).word());
        assertEquals("reload docs-0/ docs-1/ docs-2/", three.requests().getLast());
        assertEquals(9, three.silentProbes() - waited, "each mount once on each node");
    }

    @Test
    void aNodeThatReturnsWithoutTheFileIsLookedAtAndCheckedAgain() throws Exception {
        bao.with(Program.MISSING, "bao-2").stop("bao-2");
        ReloadRun run = move(bao.after(11, () -> bao.bringBack("bao-2")));
        assertEquals(8, Damage.of(run).at("bao-2"));
        assertEquals(8, checkAgain(bao, run).down().size());
    }

    @Test
    void standbysThatAReloadSpreadsToHaveToAnswerToo() throws Exception {
        LivingCluster spreads = new LivingCluster(Example.BAO_2_7_1, 8, clock);
        ReloadRun run = move(spreads.after(2, () -> spreads.seal("bao-2")));
        assertEquals(CANARY, spreads.requests());
        assertEquals(List.of("bao-2"), run.otherMounts().silent());
    }

    @Test
    void aStandbyThatCannotStartTheSetVersionStopsTheMove() throws Exception {
        LivingCluster spreads = new LivingCluster(Example.BAO_2_6_6, 8, clock);
        // It restarts its core.
        spreads.with(Program.MISSING, "bao-2").after(1, () -> spreads.bringBack("bao-2"));
        ReloadRun run = move(spreads);
        assertEquals(List.of("set docs-0/"), spreads.requests());
        assertEquals(1, Damage.of(run).at("bao-2"));
        assertFalse(verdict(run).confirmed());
    }

    @Test
    void aNewLeaderOutsideThePlanHasToAnswer() throws Exception {
        LivingCluster one = new LivingCluster(Example.BAO_2_6, 1, clock);
        ReloadRun run =
                move(one.after(2, () -> one.with(Program.GIVES_NO_SIGN, "bao-1").lead("bao-1")));
        assertFalse(verdict(run).confirmed());
    }

    @Test
    void hundredsOfMountsThatHangAreNotWaitedForOneByOne() throws Exception {
        LivingCluster many = new LivingCluster(VAULT_1_20, 200, clock);
        int last = many.move().steps().size();
        ReloadRun run = move(many.after(last, () -> many.with(Program.HANGS, ALL).lead("bao-1")));
        assertFalse(Damage.of(run).none());
        assertTrue(
                verdict(run).beside().contains("Not everything could be checked on bao-1"),
                verdict(run)::beside);
        int waited = many.silentProbes();

        assertTrue(run(many, next(many, run, NextStep.Kind.GO_BACK)).finished());
        assertTrue(
                many.silentProbes() - waited <= 2 * Lanes.PER_NODE,
                () -> "" + (many.silentProbes() - waited));
    }

    @Test
    void afterGoingBackNobodyElseIsBlamedForTheOldVersion() throws Exception {
        ReloadRun run = move(bao);
        run(bao, next(bao, run, NextStep.Kind.GO_BACK));
        for (ReloadEvent e : EndedRuns.checkAgain(run, bao, clock, clock.threads())) {
            run = run.after(e);
        }
        assertTrue(PendingVersions.of(run).none());
    }

    @Test
    void aCheckThatReachesNoNodeSaysNothingGood() throws Exception {
        ReloadRun run = move(bao);
        assertTrue(checkAgain(bao, run).allWell());
        Stream.of(ALL).forEach(bao::hide);
        assertEquals(0, checkAgain(bao, run).looked());
        assertFalse(checkAgain(bao, run).allWell());
    }

    @ParameterizedTest
    @CsvSource({"1,REFUSED", "2,PARTIAL", "3,PARTIAL"})
    void aRequestThatIsHeldForApprovalStopsTheRunAndShowsItsAccessor(int request, Word word)
            throws Exception {
        String words = "held, with the accessor lpqSrw";
        ReloadRun run = move(bao.refuse(request, new Answer.Refused(200, words, words)));
        assertEquals(request, bao.requests().size());
        assertEquals(word, verdict(run).word());
        assertEquals(Verdict.Detail.HELD, verdict(run).detail());
        assertTrue((verdict(run).sentence() + verdict(run).beside()).contains("lpqSrw"));
    }

    @Test
    void theFileThatVaultsStandbysNeedStaysInTheVerdict() throws Exception {
        ReloadRun run = move(vault);
        Check file = run.plan().lasting().getFirst();
        assertEquals(List.of("bao-1", "bao-2"), file.nodes());
        assertTrue(verdict(run).beside().contains(file.text()));
    }
}
