package dev.reseat.reload.verdict;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DONE;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.LOST;
import static dev.reseat.fakes.RecordedCalls.REFUSED;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.reload.Endings.global;
import static dev.reseat.reload.Endings.local;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.ReloadStatus.Report;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The sentence of a verdict, its additional facts, and the cells that decide it.
class VerdictSentencesTest {
    @Test
    void anUnfinishedPlanSaysFirstHowFarItCame() {
        Verdict verdict =
                Verdicts.of(
                        local(3).read(OLD)
                                .step(0, DONE)
                                .serving(NEW)
                                .stopped(ReloadEvent.Cause.PERSON, "Stopped by you before step 2.")
                                .run());
        assertEquals(Word.PARTIAL, verdict.word());
        assertEquals(
                "Stopped after 1 of 3 mounts. 1 mount now runs v2.0.0 on 1 node.",
                verdict.sentence());
        assertEquals(
                "2 mounts not reloaded. 2 mounts are set to v2.0.0 but don’t run it: docs-1/, docs-2/. The next restart or change of the active node starts it. Stopped by you before step 2. The other nodes aren’t reloaded and keep running what they run now. They start the new version at their next restart.",
                verdict.beside());
    }

    @Test
    void theSameBinarySaysFirstThatAllRespond() {
        Verdict verdict =
                Verdicts.of(
                        new RecordedCalls(
                                        Plans.sameBinary(
                                                Example.BAO_2_7,
                                                ReloadScope.LOCAL,
                                                Pace.CAREFUL,
                                                1))
                                .step(0, DONE)
                                .serving(OLD)
                                .inspected()
                                .run());
        assertTrue(verdict.confirmed());
        assertEquals(
                "docs-0/ responds on 1 node. It runs the same binary as before, so only the nodes’ logs could verify its restart.",
                verdict.sentence());
    }

    @Test
    void besideAWholeRunOnOneNodeStandsOnlyWhatTheOthersStartLater() {
        ReloadRun run = local(1).read(OLD).step(0, DONE).serving(NEW).inspected().run();
        Check later = run.plan().lasting().getFirst();
        assertEquals(Check.Code.STARTS_LATER, later.code());
        assertEquals(later.text(), Verdicts.of(run).beside());
    }

    @Test
    void partialSaysWhatIsDownAndWhere() {
        RecordedCalls told = global(BAO_2_7).read(OLD).step(0, DONE).read(NEW).probed(0, 1, DOWN);

        assertEquals("docs-0/ is down on bao-1.", Verdicts.of(told.run()).sentence());
        assertEquals(List.of(new CellRef(0, 1)), Verdicts.of(told.run()).carriedBy());
        assertEquals(
                "docs-0/ is down on 2 nodes.",
                Verdicts.of(told.probed(0, 2, DOWN).run()).sentence());
    }

    @Test
    void aMountThatWentOnWithItsOldVersionIsNotCalledAnOutage() {
        RecordedCalls told = local(1).read(OLD).step(0, RecordedCalls.failed("docs-0/"));
        assertEquals(
                "The reload failed, but docs-0/ still runs v1.0.0 and responds.",
                Verdicts.of(told.read(OLD).probed(SERVES).run()).sentence());
    }

    /// As after a crash, or if the token may not read mounts.
    @Test
    void aFailureOfAnUnreadMountIsNotPlayedDown() {
        RecordedCalls told =
                local(1).read(OLD).step(0, new Answer.Failed(500, "exit status 3", List.of()));
        assertEquals(
                "The server reported a failure, and docs-0/ couldn’t be checked.",
                Verdicts.of(told.run()).sentence());
    }

    @Test
    void localOnlySaysWhichNodeDidItAndWhichRunWhatTheyRan() {
        Verdict verdict = Verdicts.of(global(BAO_2_6).read(OLD).step(0, DONE).read(NEW).run());

        assertEquals(
                "You asked for a cluster-wide reload, but this server reloaded only bao-0. bao-1, bao-2 weren’t"
                        + " reloaded.",
                verdict.sentence());
    }

    @Test
    void dispatchedCountsReportsAndNamesNoNode() {
        Verdict verdict =
                Verdicts.of(
                        global(ENTERPRISE)
                                .step(0, DONE)
                                .reported(new Report("c1fd", ""), new Report("9a4e", ""))
                                .run());

        assertEquals(
                "Sent to the cluster. 2 nodes have reported. Reseat can’t tell how many are missing.",
                verdict.sentence());
    }

    @Test
    void aMountThatIsDownIsListedIfTheSentenceOnlyNamesIt() {
        Verdict verdict =
                Verdicts.of(local(1).step(0, RecordedCalls.LOST).probed(RecordedCalls.DOWN).run());

        assertEquals(Verdict.Word.UNKNOWN, verdict.word());
        assertTrue(verdict.remarks().stream().anyMatch(r -> r.topic() == Remark.Topic.DOWN));
    }

    @Test
    void unknownSaysWhetherTheStateWasReadAgain() {
        RecordedCalls lost = local(1).read(OLD).step(0, LOST);

        assertEquals(
                "The connection broke, so it’s unknown whether docs-0/ was reloaded.",
                Verdicts.of(lost.run()).sentence());
        assertEquals(
                "The connection broke, but 1 mount now runs v2.0.0 on 1 node.",
                Verdicts.of(lost.read(NEW).probed(SERVES).run()).sentence());
    }

    @Test
    void readingsWhileTheRequestWasOutAreNotReadAgain() {
        RecordedCalls lost = local(1).read(OLD).sent(0).read(OLD).answered(0, LOST);

        assertTrue(Verdicts.of(lost.run()).sentence().endsWith("docs-0/ was reloaded."));
    }

    @Test
    void mountsOfEarlierStepsAreNotCountedAsCheckedSince() {
        RecordedCalls lost =
                local(2).read(OLD)
                        .step(0, DONE)
                        .read(NEW)
                        .probed(SERVES)
                        .read(1, 0, OLD)
                        .step(1, LOST);

        assertEquals(
                "The connection broke, so it’s unknown whether docs-1/ was reloaded.",
                Verdicts.of(lost.run()).sentence());
        assertTrue(
                Verdicts.of(lost.read(1, 0, NEW).probed(1, 0, DOWN).run())
                        .sentence()
                        .endsWith("Checked since: 0 verified, 1 failed, 0 unknown."));
    }

    @Test
    void theStopAfterAFailedCanaryDoesNotRepeatTheVerdict() {
        Answer failed = new Answer.Failed(500, "no license", List.of());
        Verdict verdict =
                Verdicts.of(
                        local(3).read(OLD)
                                .step(0, failed)
                                .serving(OLD)
                                .stopped(ReloadEvent.Cause.BAD_SIGN, "Stopped early: it failed.")
                                .run());

        assertTrue(verdict.sentence().startsWith("The reload failed"), verdict.sentence());
        assertFalse(verdict.beside().contains("Stopped early"), verdict.beside());
    }

    @Test
    void aBadSignAfterALostAnswerIsNamed() {
        String why = "Stopped early: docs-1/ is down on bao-0.";
        Verdict verdict =
                Verdicts.of(
                        local(9).step(0, DONE)
                                .step(1, LOST)
                                .probed(1, 0, DOWN)
                                .stopped(ReloadEvent.Cause.BAD_SIGN, why)
                                .run());

        assertEquals(Word.UNKNOWN, verdict.word());
        assertTrue(verdict.beside().contains(why), verdict.beside());
    }

    @Test
    void carriersAreAHundredAtMost() {
        RecordedCalls told =
                new RecordedCalls(Plans.changing(BAO_2_7, ReloadScope.LOCAL, Pace.TOGETHER, 150));
        told.step(0, LOST).step(1, LOST).step(2, LOST);

        assertEquals(100, Verdicts.of(told.run()).carriedBy().size());
    }

    @Test
    void refusalOfALaterStepIsSaidBesideWhatTheOthersProve() {
        Verdict verdict =
                Verdicts.of(local(6).read(OLD).step(0, DONE).read(NEW).step(1, REFUSED).run());
        assertEquals(Word.PARTIAL, verdict.word());
        assertTrue(
                verdict.beside().contains("Step 2 was refused: a policy refused it."),
                verdict.beside());
    }

    @Test
    void stepThatNeverLeftIsNotCalledRefused() {
        Verdict verdict =
                Verdicts.of(
                        local(6).read(OLD)
                                .step(0, DONE)
                                .read(NEW)
                                .step(1, new Answer.Refused(0, "The disk is full.", "not sent"))
                                .run());
        assertTrue(
                verdict.beside().contains("Step 2 was not sent: The disk is full. ")
                        || verdict.beside().endsWith("Step 2 was not sent: The disk is full."),
                verdict.beside());
    }

    /// Vault doesn't name the mount, and starts the old version of a failed one again.
    @Test
    void byNameTheMountsAfterAFailedOneWereNotReloaded() {
        List<Mount> docs =
                Stream.of("docs-0/", "docs-1/", "docs-2/")
                        .map(path -> Example.mount(path, "docs", NEW.version(), OLD))
                        .toList();
        ReloadPlan plan =
                Plans.ofPlugin(
                        Example.snapshot(Example.VAULT_1_20, docs, Plans.ROWS),
                        ReloadScope.LOCAL,
                        PluginType.SECRET,
                        "docs");
        RecordedCalls run = new RecordedCalls(plan);
        IntStream.range(0, 3).forEach(m -> run.read(m, 0, OLD));
        run.step(0, new Answer.Failed(500, "exit status 3", List.of()));
        IntStream.range(0, 3).forEach(m -> run.read(m, 0, OLD).probed(m, 0, SERVES));

        Verdict verdict = Verdicts.of(run.run());

        assertEquals(Word.FAILED, verdict.word());
        assertEquals(
                "The server stopped at the first mount that failed, so docs-0/ on bao-0 and 2 more"
                        + " weren’t reloaded.",
                verdict.sentence());
    }
}
