package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.Progress;
import dev.reseat.ui.board.canvas.CableLine;
import dev.reseat.ui.board.content.BoardPicture;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Three nodes; mounts `docs-0/` and on go from v1.0.0 to v2.0.0.
class RunOnBoardTest {
    private final FakeRuns runs = FakeRuns.willing();

    private final List<ReloadEvent> events = new ArrayList<>();

    private RunOnBoardTest begin(ReloadPlan plan) {
        runs.start(plan, p -> p.run().newest().ifPresent(events::add));
        return this;
    }

    private RunOnBoardTest begin(Pace pace, int mounts) {
        return begin(Plans.changing(Example.BAO_2_7, ReloadScope.GLOBAL, pace, mounts));
    }

    private RunOnBoard staged() {
        RunView view = RunView.of(new Progress(runs.run(), ""), events);
        return new RunOnBoard(view, rows(view));
    }

    /// Without `mounts`, all are on the board.
    private static RunRows rows(RunView view, int... mounts) {
        List<Integer> numbers =
                IntStream.range(0, view.mounts().size())
                        .map(m ->
                                mounts.length == 0 || IntStream.of(mounts).anyMatch(x -> x == m)
                                        ? m
                                        : -1)
                        .boxed()
                        .toList();
        return new RunRows(new RunRows.Numbers(BoardPicture.NOTHING.all(), numbers), view);
    }

    private BadgeText mount(int mount) {
        return staged().mount(mount).badge();
    }

    private BadgeText node(int node) {
        return staged().node(node).orElseThrow().badge();
    }

    private RunBadge group(int... mounts) {
        RunRows rows = rows(staged().view(), mounts);
        return RunBadge.of(
                rows.count(Range.ALL, Optional.empty()),
                rows.anyUnfinished(Range.ALL, Optional.empty()));
    }

    private void seenEverywhere(int mount) {
        for (int n = 0; n < 3; n++) {
            runs.seen(mount, n, Plans.NEW);
        }
    }

    private String name(int node) {
        return runs.run().plan().nodes().get(node).name();
    }

    @Test
    void aTooltipNamesNoSingleNodeForWhatAllShare() {
        begin(Plans.sameBinary(Example.BAO_2_7, ReloadScope.GLOBAL, Pace.TOGETHER, 1));
        runs.sent(0).done(0);
        for (int n = 0; n < 3; n++) {
            runs.seen(0, n, Plans.OLD);
        }

        List<String> mount = staged().mount(0).sentence().lines().toList();
        List<String> node = staged().node(1).orElseThrow().sentence().lines().toList();

        assertEquals(mount(0).word(), mount.getFirst());
        assertTrue(mount.getLast().startsWith("All nodes: same binary"), mount::toString);
        assertEquals(node(1).word(), node.getFirst());
        assertTrue(node.getLast().startsWith("docs-0/: same binary"), node::toString);
    }

    @Test
    void beforeItsStepAMountWaitsAndSoDoTheNodes() {
        begin(Pace.TOGETHER, 1);
        assertEquals("waiting", mount(0).word());
        assertEquals("waiting", node(2).word());
        assertEquals(CellStatus.WAITING, staged().cell(0, 2).standing());
    }

    @Test
    void aMountThatAnUnnamedStandbyHasFailedIsRedAlthoughTheActiveNodeRunsIt() {
        begin(Plans.changing(Example.ENTERPRISE, ReloadScope.GLOBAL, Pace.TOGETHER, 1));
        ReloadStatus reports =
                new ReloadStatus(List.of(new ReloadStatus.Report("id-7", "no such file")));
        runs.sent(0).done(0).seen(0, 0, Plans.NEW);
        runs.then(n ->
                new ReloadEvent.Reported(
                        n, Example.START, reports, new ReloadEvent.Poll(0, 0, "")));

        assertEquals("failed on 1 node", mount(0).word());
        assertEquals(Tone.DANGER, mount(0).tone());
    }

    @Test
    void whileTheRequestIsOutEachNodeIsWaitedFor() {
        begin(Pace.TOGETHER, 1);
        runs.sent(0);
        assertEquals("reloading", mount(0).word());
        assertEquals("reloading", node(1).word());

        assertEquals(Tone.ACCENT, node(1).tone());
        assertEquals(CableLine.DASHED, CableLine.of(staged().cell(0, 1).standing()));
    }

    @Test
    void aMountIsVerifiedOnlyWhenEveryNodeIs() {
        begin(Pace.TOGETHER, 1);
        runs.sent(0).done(0).seen(0, 0, Plans.NEW).seen(0, 1, Plans.NEW);
        assertEquals("reloading", mount(0).word());
        assertEquals("2 of 3 nodes done, 2 verified.", mount(0).why());
        assertEquals("v2.0.0 ✓", node(0).word());
        assertEquals("reloading", node(2).word());
        runs.seen(0, 2, Plans.NEW);
        assertEquals("v2.0.0 ✓", mount(0).word());
        assertEquals(Tone.SUCCESS, mount(0).tone());
        assertEquals(CableLine.FULL, CableLine.of(staged().mount(0).standing()));
    }

    @Test
    void aMountThatIsDownSomewhereSaysWhereAndWhy() {
        begin(Pace.TOGETHER, 2);
        runs.sent(0).done(0);
        seenEverywhere(1);
        runs.seen(0, 0, Plans.NEW).seen(0, 1, Plans.NEW).down(0, 2);
        assertEquals("down on " + name(2), mount(0).word());
        assertEquals(Tone.DANGER, mount(0).tone());
        assertTrue(mount(0).why().contains("backend is nil"), mount(0)::why);
        assertTrue(mount(0).why().startsWith(name(2) + ": "), mount(0)::why);
        assertTrue(mount(0).why().contains("2 of 3 nodes done"), mount(0)::why);
        assertEquals("1 down", node(2).word());
        assertTrue(node(2).why().contains("docs-0/"), node(2)::why);
        assertEquals("v2.0.0 ✓", mount(1).word());
        assertEquals(CableLine.CROSSED, CableLine.of(staged().cell(0, 2).standing()));
        runs.down(0, 1);
        assertEquals("down on 2 nodes", mount(0).word());
        runs.down(0, 0);
        assertEquals("down", mount(0).word());
    }

    @Test
    void theSameBinaryResponds() {
        begin(Plans.sameBinary(Example.BAO_2_7, ReloadScope.GLOBAL, Pace.TOGETHER, 1));
        runs.sent(0).done(0);
        for (int n = 0; n < 3; n++) {
            runs.seen(0, n, Plans.OLD);
        }
        assertEquals("responds", mount(0).word());
        assertEquals(Tone.SUCCESS_OUTLINE, mount(0).tone());
        assertEquals("responds", node(1).word());
        assertEquals(CableLine.THIN, CableLine.of(staged().cell(0, 1).standing()));
    }

    @Test
    void whatWasNotSeenBeforeTheEndIsUnknownAndWhatWasNeverSentIsNotTouched() {
        begin(Pace.ONE_BY_ONE, 2);
        runs.sent(0).done(0).seen(0, 0, Plans.NEW);
        runs.stopped(ReloadEvent.Cause.PERSON, "Stopped by you.").closed();
        assertEquals("unknown on 2 nodes", mount(0).word());
        assertEquals(Tone.UNKNOWN, mount(0).tone());
        assertEquals("not reloaded", mount(1).word());
        assertTrue(staged().mount(0).standing().begun());
        assertFalse(staged().mount(1).standing().begun());
    }

    @Test
    void afterARefusalNothingWasTouched() {
        begin(Pace.TOGETHER, 2);
        runs.sent(0).answered(0, RecordedCalls.REFUSED);
        assertEquals(Verdict.Word.REFUSED, runs.closed().word());
        assertEquals("not reloaded", mount(0).word());
        assertEquals("not reloaded", node(0).word());
    }

    @Test
    void afterALostAnswerNothingIsVerifiedByIt() {
        begin(Pace.TOGETHER, 1);
        runs.sent(0).answered(0, RecordedCalls.LOST).givenUp(0, 1, "15 s late");
        assertEquals(Verdict.Word.UNKNOWN, runs.closed().word());
        assertEquals("unknown", mount(0).word());
        assertEquals("unknown", node(1).word());
        assertEquals(CellStatus.UNKNOWN, staged().cell(0, 0).standing());
    }

    @Test
    void aFailureIsSaidWithTheServersWords() {
        begin(Pace.TOGETHER, 2);
        runs.sent(0).answered(0, RecordedCalls.failed("docs-0/"));
        assertEquals("failed on " + name(0), mount(0).word());
        assertTrue(mount(0).why().contains("checksums did not match"), mount(0)::why);
        assertEquals("1 failed", node(0).word());
    }

    /// Enterprise standbys show a replicated table, so only the active node's own report can prove anything.
    @Test
    void whereCellsCannotBeSeenNothingIsShownAsVerified() {
        ServerTraits traits = Example.ENTERPRISE;
        begin(Plans.changing(traits, ReloadScope.GLOBAL, Pace.TOGETHER, 1));
        int nodes = runs.run().plan().nodes().size();
        assertTrue(nodes > 1, "the plan names the nodes that can’t be checked");
        assertEquals("waiting", mount(0).word(), "nothing was sent yet");
        runs.sent(0).done(0);
        for (int n = 0; n < nodes; n++) {
            runs.seen(0, n, Plans.NEW);
        }
        runs.then(n ->
                new ReloadEvent.Reported(
                        n, Example.START, ReloadStatus.EMPTY, new ReloadEvent.Poll(0, 0, "")));
        assertEquals(Verdict.Word.DISPATCHED, runs.closed().word());
        assertTrue(mount(0).word().startsWith("unknown on "), mount(0)::word);
        for (int n = 1; n < nodes; n++) {
            assertEquals("unknown", node(n).word());
            assertTrue(node(n).why().contains("no report"), node(n)::why);
            assertEquals(CellStatus.UNKNOWN, staged().cell(0, n).standing());
        }
        assertEquals("v2.0.0 ✓", node(0).word());
    }

    @Test
    void aGroupCountsItsMountsAndSaysWhatIsDown() {
        begin(Pace.ONE_BY_ONE, 4);
        assertEquals("waiting", group(0, 1, 2, 3).badge().word());
        runs.sent(0).done(0);
        seenEverywhere(0);
        RunBadge some = group(0, 1, 2, 3);
        assertEquals("1 of 4 done", some.badge().word());
        assertEquals(CellStatus.WAITING, some.standing(), "nothing reloads between two requests");
        runs.sent(1).done(1).down(1, 2);
        RunBadge down = group(0, 1, 2, 3);
        assertEquals("1 down", down.badge().word());
        assertEquals(Tone.DANGER, down.badge().tone());
        runs.stopped(ReloadEvent.Cause.BAD_SIGN, "Stopped.").closed();
        assertEquals("1 of 3 done", group(0, 2, 3).badge().word());
        assertEquals(CellStatus.VERIFIED, group(0).standing());
    }
}
