package dev.reseat.ui.reload.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadEvent.Says;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.reload.shell.FileCommands;
import dev.reseat.reload.state.OtherMounts;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.changes.ChangedSample;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.StatusCounts;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The texts and the recommended button on the page of a run.
public class RunCardsTest {
    private static final Namespace PAYMENTS = SampleCluster.reachable().namespace();

    private final FakeRuns runs = FakeRuns.willing();
    private final List<String> done = new ArrayList<>();
    private boolean simulated;

    private final RunActions recorded =
            new RunActions(
                    step ->
                            done.add(
                                    step.kind()
                                            + " "
                                            + (step instanceof NextStep s ? s.mounts() : step)),
                    () -> done.add("check"),
                    namespace -> done.add("go to " + namespace.label()),
                    run -> done.add("open " + run.value()),
                    this::copying);

    private Optional<Action> copying(List<String> nodes) {
        return simulated
                ? Optional.of(Action.plain("", "Copy it", () -> done.add("copy to " + nodes)))
                : Optional.empty();
    }

    /// The canary is auth/corp/. The others follow in one request.
    private static ReloadPlan three() {
        return Plans.ofAuths(Pace.CAREFUL, "corp", "corp-partners", "corp-ci");
    }

    private FakeRuns begin(ReloadPlan plan) {
        runs.start(plan, _ -> {});
        return runs;
    }

    private RunView view() {
        return RunView.of(new Progress(runs.run(), ""), List.of());
    }

    private List<Card> cards() {
        return cards(situation(view(), false, true, true));
    }

    public static RunSituation situation(RunView run, boolean past, boolean known, boolean here) {
        return situation(run, past, known, here, Assessment.of(SampleCluster.reachable()));
    }

    private static RunSituation situation(
            RunView run, boolean past, boolean known, boolean here, Assessment now) {
        NextSteps next = NextSteps.NONE;
        if (here) {
            next =
                    Recommendation.checksFirst(run.run(), known)
                            ? NextSteps.CHECK_FIRST
                            : Plans.after(RunSeries.of(run.run()), now);
        }
        return new RunSituation(
                run,
                past,
                known,
                here,
                false,
                Optional.of(now),
                next,
                RunSeries.of(run.run()).nodesLeft());
    }

    private List<Card> cards(RunSituation now) {
        RunCards page = new RunCards(now, ZoneOffset.UTC, recorded);
        return Stream.of(
                        List.of(page.headline()),
                        page.cards(),
                        page.offers(),
                        new NextStepCards(now, recorded).rest())
                .flatMap(List::stream)
                .filter(card -> !card.empty())
                .toList();
    }

    private List<String> rows() {
        return RunRows.of(situation(view(), false, true, true)).stream()
                .map(r -> r.path() + ": " + r.before() + r.after())
                .toList();
    }

    private static String text(List<Card> cards) {
        return cards.stream()
                .map(Card::text)
                .filter(t -> !t.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    private static List<Action> actions(List<Card> cards) {
        return cards.stream()
                .flatMap(c ->
                        Stream.concat(
                                c.lines().stream().flatMap(l -> l.actions().stream()),
                                c.actions().stream()))
                .toList();
    }

    private static List<String> blue(List<Card> cards) {
        return actions(cards).stream()
                .filter(a -> a.kind() == Action.Kind.RECOMMENDED)
                .map(Action::text)
                .toList();
    }

    private static DownMount down(String namespace, String path) {
        return new DownMount(
                new MountLocation(new Namespace(namespace), new MountPath(path)),
                "bao-3",
                "route entry found, but backend is nil");
    }

    /// Everything works on the other nodes.
    private void canaryFailsOnBao3() {
        begin(three()).sent(0).done(0);
        int canary = runs.run().plan().steps().getFirst().mounts().getFirst();
        IntStream.of(0, 1, 2, 4).forEach(n -> runs.seen(canary, n, SampleCluster.CORP_NEW));
        runs.down(canary, 3);
    }

    @Test
    void fiveMountsAreDownOnOneNodeAndOneCountSaysSo() {
        canaryFailsOnBao3();
        String here = PAYMENTS.path();
        runs.alsoDown(
                down(here, "auth/corp-partners/"),
                down(here, "auth/corp-ci/"),
                down(here, "auth/partners-old/"),
                down("team-identity", "auth/corp/"));
        runs.stopped(Cause.BAD_SIGN, "Stopped early.").closed();

        List<Card> cards = cards();

        assertEquals(
                """
                5 mounts are down on bao-3

                bao-3 couldn’t start corp-sso v0.9.2.
                route entry found, but backend is nil

                1. Copy the corp-sso v0.9.2 program to the plugin directory of bao-3. If it is there, read the server log. Check every node for the same cause. Check the file’s sha256.
                2. Reload 4 mounts on bao-3…

                Or:
                1. Check that the file of corp-sso v0.9.1 still has the sha256 9b1d44e0… on each node. \
                Reseat couldn’t read whether a later version has overwritten it.
                2. Go back to v0.9.1 for 3 mounts…

                1 more is in another namespace. Reload there:

                Warning: Don’t write to a mount that is down. That can crash bao-3.
                Warning: auth/corp-partners/ is set to v0.9.2 but doesn’t run it. The next restart or change of the active node starts it.

                OTHER OPTIONS
                Continue with 2 mounts…\
                """,
                text(cards));
        assertEquals(
                List.of(
                        "auth/corp/: down on bao-3",
                        "auth/corp-partners/: not reloaded · down on bao-3",
                        "auth/corp-ci/: not reloaded · down on bao-3",
                        "auth/partners-old/: not in plan · down on bao-3",
                        "team-identity/auth/corp/: not in plan · down on bao-3"),
                rows());
        assertEquals(Tone.DANGER, cards.getFirst().tone());
        assertEquals(List.of("Reload 4 mounts on bao-3…"), blue(cards));
    }

    @Test
    void aMountThatRunsItsVersionSinceARestartIsNoLongerSaidToBeOnlySet() {
        String warning = "Warning: auth/corp/ is set to v0.9.2 but doesn’t run it";
        begin(Plans.ofAuths(Pace.CAREFUL, "corp")).sent(0).done(0);
        IntStream.of(0, 1, 2, 4).forEach(n -> runs.seen(0, n, SampleCluster.CORP_NEW));
        runs.seen(0, 3, SampleCluster.CORP_OLD).givenUp(0, 3, "no result after 15 s").closed();
        runs.checkedAgain();
        Assessment restarted =
                Assessment.of(
                        ChangedSample.withAuths(
                                ChangedSample.each(
                                        "auth/corp/",
                                        m -> ChangedSample.running(m, SampleCluster.CORP_NEW))));

        assertTrue(text(cards()).contains(warning), text(cards()));
        String since = text(cards(situation(view(), false, true, true, restarted)));
        assertFalse(since.contains(warning), since);
    }

    /// A reading of another namespace. It tells what ran, not what the mount is set to.
    private static ExternalMounts.Row elsewhere(String path, String plugin) {
        return new ExternalMounts.Row(
                new NodeAddress("https://bao-3.example.com:8200"),
                new MountLocation(new Namespace("team-identity"), new MountPath(path)),
                plugin,
                SampleCluster.CORP_OLD);
    }

    /// The node restarted all its plugins, and lacks the programs of several.
    @Test
    void theProgramsOfOtherPluginsAreNamedToo() {
        canaryFailsOnBao3();
        runs.alsoDown(
                down("team-identity", "auth/corp/"),
                down("team-identity", "scans/"),
                down(PAYMENTS.path(), "acme-edge/"));
        runs.closed();
        ClusterSnapshot full = SampleCluster.reachable();
        ClusterSnapshot moving =
                full.withSecrets(
                        full.secrets()
                                .map(all ->
                                        all.stream()
                                                .map(m ->
                                                        m.plugin().equals("acme-dns")
                                                                ? m.setTo("v1.5.0")
                                                                : m)
                                                .toList()));

        moving =
                moving.withExternal(
                        Example.known(
                                new ExternalMounts(
                                        List.of(
                                                elsewhere("auth/corp/", "corp-sso"),
                                                elsewhere("scans/", "scanner")),
                                        List.of())));

        List<Card> cards = cards(situation(view(), false, true, true, Assessment.of(moving)));

        assertTrue(
                text(cards)
                        .contains(
                                "1. Copy the corp-sso v0.9.2, acme-dns v1.5.0, scanner programs to"),
                text(cards));
        assertEquals(
                List.of(
                        "Go back to corp-sso v0.9.1 for auth/corp/…",
                        "Go back to acme-dns v1.4.2 for acme-edge/…"),
                actions(cards).stream()
                        .map(Action::text)
                        .filter(t -> t.startsWith("Go back"))
                        .toList());
    }

    @Test
    void onASimulatedClusterTheProgramCanBeCopiedToo() {
        simulated = true;
        canaryFailsOnBao3();
        runs.closed();
        actions(cards()).stream()
                .filter(a -> a.text().equals("Copy it"))
                .forEach(a -> a.run().run());
        assertEquals(List.of("copy to [bao-3]"), done);
    }

    @Test
    void itCanBeCopiedAlsoOnceTheServerNamesTheCause() {
        simulated = true;
        canaryFailsOnBao3();
        int canary = runs.run().plan().steps().getFirst().mounts().getFirst();
        runs.then(n ->
                        new ReloadEvent.Probed(
                                n,
                                SampleCluster.READ,
                                new ReloadEvent.CellRef(canary, 3),
                                new Probe.Down(500, Trials.MISSING),
                                4))
                .closed();
        assertTrue(actions(cards()).stream().anyMatch(a -> a.text().equals("Copy it")));
    }

    /// The file was replaced, but not registered.
    @Test
    void theRegisteredChecksumCanBeCopiedIfTheFileHasAnother() {
        String words = "checksums did not match";
        begin(Plans.ofAuths(Pace.CAREFUL, "corp-ci")).sent(0);
        runs.answered(
                        0,
                        new Answer.Failed(
                                400, words, List.of(new Answer.Item("auth/corp-ci/", words))))
                .closed();
        assertTrue(text(cards()).contains("isn’t the one that is registered"), text(cards()));
        assertTrue(
                actions(cards()).stream()
                        .anyMatch(a -> a.about().equals(SampleCluster.CORP_NEW.sha256())));
    }

    @Test
    void theNamespaceOfOtherMountsIsOneClickAway() {
        canaryFailsOnBao3();
        runs.alsoDown(down("team-identity", "auth/corp/"));
        runs.closed();
        actions(cards()).stream()
                .filter(a -> a.text().equals("team-identity"))
                .forEach(a -> a.run().run());
        assertEquals(List.of("go to team-identity"), done);
    }

    /// The server's answer names the failure, and the mount goes on with what it ran.
    @Test
    void aMountThatWentOnWithItsOldVersionIsNoOutage() {
        begin(three()).sent(0);
        int canary = runs.run().plan().steps().getFirst().mounts().getFirst();
        PluginBuild old = Objects.requireNonNull(runs.run().plan().mounts().get(canary).before());
        String words = "error verifying checksum: open /opt/plugins/corp-sso: no such file";
        runs.answered(
                0,
                new Answer.Failed(
                        400, words, List.of(new Answer.Item("auth/corp-partners/", words))));
        IntStream.range(0, 5).forEach(n -> runs.seen(canary, n, old));
        runs.closed();

        List<Card> cards = cards();

        assertEquals("1 mount failed", cards.getFirst().title());
        assertTrue(text(cards).contains("auth/corp/ still runs v0.9.1"), text(cards));
        assertEquals(Tone.NEUTRAL, cards.getFirst().tone(), "nobody lost a service");
        assertTrue(text(cards).contains("1. bao-0 didn’t find the program"), text(cards));
        assertTrue(text(cards).contains(words), "the server's own message");
        assertEquals(1, blue(cards).size());
    }

    @Test
    void afterALostAnswerTheMountsAreCheckedFirst() {
        begin(three()).sent(0).answered(0, new Answer.Lost("the connection broke after 12 s"));
        runs.closed();
        assertEquals(2, rows().stream().filter(r -> r.endsWith(": not reloaded")).count());
        assertEquals(List.of("Check again"), actions(cards()).stream().map(Action::text).toList());
        actions(cards()).stream()
                .filter(a -> a.kind() == Action.Kind.RECOMMENDED)
                .forEach(a -> a.run().run());
        assertEquals(List.of("check"), done);
        runs.checkedAgain();
        assertFalse(blue(cards()).contains("Check again"), "one check is enough");
    }

    @Test
    void aMountThatIsDownAfterALostAnswerIsNotSaidToBeReloaded() {
        begin(three()).sent(0).answered(0, new Answer.Lost("the connection broke"));
        runs.down(runs.run().plan().steps().getFirst().mounts().getFirst(), 3);
        runs.stopped(Cause.BAD_SIGN, "Stopped early: auth/corp/ is down on bao-3.").closed();
        assertEquals("auth/corp/: down on bao-3", rows().getFirst());
    }

    @Test
    void aRefusalSaysWhyAndLeavesNothingToRepair() {
        begin(three())
                .sent(0)
                .answered(
                        0, new Answer.Refused(403, "permission denied", "the token may not reload"))
                .closed();
        assertEquals(
                "Nothing was reloaded: the token may not reload",
                text(cards()).lines().findFirst().orElse(""));
        assertEquals(List.of(), blue(cards()));
    }

    @Test
    void aGoodEndRecommendsNothingAndStillOffersTheWayBack() {
        begin(three()).verified().closed();
        assertEquals(
                """
                The server accepted the reload

                2 mounts now run v0.9.2 on 5 nodes.
                Every mount responds. Only the nodes’ logs could verify a restart of the same binary, and only with Node by node.

                Go back to v0.9.1 for 2 mounts…\
                """,
                text(cards()));
        assertEquals(
                List.of("Go back to v0.9.1 for 2 mounts…"),
                actions(cards()).stream().map(Action::text).toList());
        assertEquals(List.of(), blue(cards()));
    }

    @Test
    void aNodeThatWentSilentAfterItsProofIsNotCalledVerified() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp"));
        runs.verified()
                .then(n ->
                        new ReloadEvent.Inspected(
                                n, SampleCluster.READ, List.of(), List.of("bao-2")))
                .closed();
        List<NodeFact> nodes =
                NodeFact.of(runs.run(), view().damage(), view().places().mounts(), true);
        assertEquals("verified", nodes.get(1).word());
        assertEquals("unconfirmed", nodes.get(2).word());
        assertEquals(1, nodes.get(2).counts().count(CellStatus.UNCONFIRMED), "its bar isn’t green");
        assertEquals(
                "Other nodes: 1 unconfirmed, 2 verified",
                NodeFact.count(List.of(nodes.get(2), nodes.get(0), nodes.get(1))));
    }

    @Test
    void aMountThatRunsAnotherBuildThanReviewedDoesNotJustRespond() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp"));
        runs.sent(0).done(0);
        List.of(0, 1, 2, 3, 4)
                .forEach(n ->
                        runs.seen(0, n, new PluginBuild("v7.0.0", "77")).givenUp(0, n, "late"));
        runs.closed();
        assertEquals(List.of("auth/corp/: unconfirmed"), rows());
        assertFalse(text(cards()).contains("could verify a restart"), text(cards()));
    }

    @Test
    void theSameBinaryOnSomeNodesDoesNotReadAsDrift() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp-ci"));
        runs.sent(0).done(0);
        for (int node : List.of(0, 1, 2)) {
            runs.then(n ->
                    new ReloadEvent.Logged(
                            n, SampleCluster.READ, 0, node, 0, Says.RESTART, "restarted"));
        }
        List.of(0, 1, 2, 3, 4).forEach(n -> runs.seen(0, n, SampleCluster.CORP_NEW));
        assertEquals(List.of("auth/corp-ci/: responds"), rows());
        runs.closed();
        assertTrue(
                text(cards())
                        .endsWith(
                                "The standbys’ logs show each restart only if you choose Node by node."),
                text(cards()));
    }

    @Test
    void aPlainReloadSaysThatItHasReloadedAndThenTheLimitOfItsEvidence() {
        begin(Plans.sameBinary(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.TOGETHER, 2))
                .sent(0)
                .done(0);
        runs.seen(0, 0, Plans.OLD).seen(1, 0, Plans.OLD).closed();

        assertEquals(
                """
                Reloaded 2 mounts on 1 node

                The node reported success, and every mount responds. Only the nodes’ logs could verify a restart of the same binary.\
                """,
                text(cards().subList(0, 2)));
        assertEquals("done", view().badge().word());
        assertEquals(List.of("docs-0/: v1.0.0", "docs-1/: v1.0.0"), rows());
        assertEquals("done, unverified", runs.run().verdict().orElseThrow().shown());
    }

    @Test
    void aReportedErrorIsRedAndLogsThatAreNeverReadAreNotMissed() {
        begin(Plans.changing(Example.ENTERPRISE, ReloadScope.GLOBAL, Pace.TOGETHER, 1));
        ReloadStatus reports =
                new ReloadStatus(List.of(new ReloadStatus.Report("id-7", "no such file")));
        runs.then(n -> new ReloadEvent.LogMissed(n, Example.START, 1, "never read"));
        runs.then(n -> new ReloadEvent.LogMissed(n, Example.START, 0, "it has ended"));
        runs.sent(0).done(0).seen(0, 0, Plans.NEW);
        runs.then(n ->
                        new ReloadEvent.Reported(
                                n, Example.START, reports, new ReloadEvent.Poll(0, 0, "")))
                .closed();

        assertEquals(Tone.DANGER, cards().getFirst().tone());
        assertFalse(text(cards()).contains("never read"), text(cards()));
        assertTrue(text(cards()).contains("are missing: it has ended"), text(cards()));
    }

    @Test
    void aStepDownSaysWhoIsActive() {
        begin(Plans.stepDown(SampleCluster.reachable()))
                .sent(0)
                .done(0)
                .takenOver("bao-2")
                .closed();
        assertEquals("bao-2 is active now", cards().getFirst().title());
        assertEquals(List.of(), blue(cards()));
    }

    @ParameterizedTest
    @CsvSource({"bao-0, but is still active. Restart", "bao-2, bao-2 is active now."})
    void theEndOfAStepDownIsToldBesideWhatIsDown(String active, String said) {
        MountLocation docs = new MountLocation(Namespace.ROOT, new MountPath("docs/"));
        begin(Plans.stepDown(SampleCluster.reachable()))
                .sent(0)
                .done(0)
                .takenOver(active)
                .alsoDown(new DownMount(docs, active, "nil"))
                .closed();
        assertEquals("root/docs/ is down on " + active, cards().getFirst().title());
        assertTrue(text(cards()).contains(said), text(cards()));
    }

    @Test
    void aRehearsalOffersNoReload() {
        List<Card> cards = cards(situation(past(PastRun.rehearsal()), true, false, true));
        assertEquals("v0.9.2 doesn’t start on bao-4", cards.getFirst().title());
        assertEquals(List.of(), actions(cards));
    }

    @Test
    void aRunThatIsNotRecordedSaysWhatToDo() {
        begin(three()).sent(0);
        RunView view = RunView.of(new Progress(runs.run(), "The disk is full."), List.of());
        List<Card> cards = cards(situation(view, false, true, true));
        assertTrue(text(cards).contains("The disk is full."));
        assertTrue(text(cards).contains("Copy the report"));
    }

    @Test
    void whatWasDownIsInThePastOnceEverythingResponds() {
        canaryFailsOnBao3();
        runs.closed();
        runs.checkedAgain();
        assertTrue(
                text(cards()).contains("When it ended: auth/corp/ was down on bao-3."),
                text(cards()));
    }

    @Test
    void checkingAgainDoesNotHideWhyTheReloadStopped() {
        begin(three()).sent(0).done(0).sent(1).answered(1, RecordedCalls.REFUSED);
        runs.stopped(Cause.BAD_SIGN, "Stopped early: a request was refused.").closed();
        String why = "Step 2 was refused: a policy refused it.";
        assertTrue(text(cards()).contains(why), text(cards()));
        runs.checkedAgain();
        assertTrue(text(cards()).contains(why), text(cards()));
    }

    private static RunView past(Journal.Stored stored) {
        return RunView.of(new Progress(stored.run(), ""), stored.events());
    }

    @Test
    void aPastRunClaimsNothingAboutTodayUntilItIsChecked() {
        RunView run = past(PastRun.partial());
        List<Card> before = cards(situation(run, true, false, true));
        assertEquals("auth/corp-partners/ was down on bao-4", before.getFirst().title());
        assertEquals(Tone.NEUTRAL, before.getFirst().tone());
        assertEquals(
                List.of("Check again"),
                actions(before).stream()
                        .filter(a -> a.kind() != Action.Kind.LINK)
                        .map(Action::text)
                        .toList());
        List<Card> after = cards(situation(run, true, true, true));
        assertEquals("auth/corp-partners/ is down on bao-4", after.getFirst().title());
        assertEquals(List.of("Reload auth/corp-partners/ on bao-4…"), blue(after));
    }

    /// The journal doesn't tell whether another Reseat still works on it.
    @Test
    void aPastRunWithoutAVerdictIsNotSaidToGoOn() {
        for (Journal.Stored run : List.of(PastRun.partial(), PastRun.rehearsal())) {
            Journal.Stored open = new Journal.Stored(run.plan(), run.events().subList(0, 1));
            List<Card> cards = cards(situation(past(open), true, false, true));
            assertTrue(text(cards).startsWith("No verdict yet\n\nAnother copy"), text(cards));
        }
    }

    @Test
    void aPastRunOnAnotherClusterSaysWhereToConnect() {
        List<Card> cards = cards(situation(past(PastRun.elsewhere()), true, false, false));
        assertTrue(text(cards).contains("Connect to https://bao.staging.example.com:8200"));
        assertEquals(List.of(), blue(cards));
        assertFalse(text(cards).contains("Go back"));
    }

    /// Earlier releases stored such advice with the verdict.
    @Test
    void nobodyIsAskedToCheckAClusterThatThisWindowCannotReach() {
        String late =
                "docs/ is late. Check again: a slow node may be late. Step down the active node (sys/step-down).";
        Verdict verdict = new Verdict(Verdict.Word.PARTIAL, late, "");
        begin(three()).sent(0).then(n -> new ReloadEvent.Closed(n, SampleCluster.READ, verdict, 4));
        String said = text(cards(situation(view(), true, false, false)));
        assertTrue(said.matches("(?s)docs/ is late\n\nWarning: Connect to .*"), said);
        runs.checkedAgain();
        String checked = text(cards(situation(view(), true, true, true)));
        assertTrue(checked.contains("When it ended: docs/ is late."), checked);
        assertFalse(checked.contains("Step down"), checked);
    }

    @Test
    void nobodyIsSentToTheAddressOfAnEndedPracticeCluster() {
        Journal.Where copy =
                new Journal.Where(
                        "Copy of prod-eu", "http://127.0.0.1:43127", Namespace.ROOT, null);
        assertEquals("A practice cluster ends with its connection.", RunSummary.elsewhere(copy));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://127.0.0.1:43127", "http://127.0.0.1:8200"})
    void aRealClusterBehindAPortForwardingIsNoPracticeWhateverItsName(String address) {
        assertFalse(
                RunSummary.practiced(
                        new Journal.Where("Copy of prod-eu", address, Namespace.ROOT, null)));
    }

    @Test
    void whileItRunsItSaysWhereAndWhatIsDown() {
        begin(three()).sent(0);
        assertEquals("Reloading on 5 nodes", text(cards()));
        runs.done(0)
                .seen(
                        runs.run().plan().steps().getFirst().mounts().getFirst(),
                        0,
                        SampleCluster.CORP_NEW);
        RunSituation running = situation(view(), false, true, true);
        assertTrue(
                RunCards.facts(running, SampleCluster.READ, ZoneOffset.UTC)
                        .startsWith("1 of 15 done · Global"));
        RunCards page = new RunCards(running, ZoneOffset.UTC, recorded);
        assertEquals("request 1 of 2", page.summary());
        assertEquals("Checking auth/corp/ on 5 nodes", page.details(0, 5).getFirst().text());
        runs.down(runs.run().plan().steps().getFirst().mounts().getFirst(), 3);
        assertEquals("auth/corp/ is down on bao-3", cards().getFirst().title());
        assertEquals(List.of(), blue(cards()), "nothing can be planned during a reload");
    }

    @Test
    void afterAFailedCanaryNoFurtherRequestIsAnnounced() {
        begin(three()).sent(0).done(0);
        int canary = runs.run().plan().steps().getFirst().mounts().getFirst();
        IntStream.range(0, 5).forEach(node -> runs.down(canary, node));

        assertEquals("Checking auth/corp/ on 5 nodes", RunSummary.currentStep(runs.run()));
        assertEquals("request 1 of 2", RunSummary.stepNumber(runs.run()));
    }

    /// A text with tabs is wrapped too late, and runs out of its box.
    @Test
    void aListOfErrorsIsQuotedWithoutTabs() {
        String words = "2 errors occurred:\n\t* no license\n\t* no key\n\n";
        begin(three())
                .sent(0)
                .answered(
                        0,
                        new Answer.Failed(
                                500, words, List.of(new Answer.Item("auth/corp/", words))))
                .closed();
        RunCards page =
                new RunCards(situation(view(), false, true, true), ZoneOffset.UTC, recorded);

        assertTrue(
                text(cards()).contains("2 errors occurred: * no license * no key"), text(cards()));
        String whole = text(page.details(0, 5));
        assertTrue(whole.contains("occurred:\n * no license"), whole);
    }

    @Test
    void eachButtonSaysWhatItsCommandsDoAndThePageOffersThemOnce() {
        begin(three()).sent(0).done(0).down(0, 4).closed();
        ManualStep compareNew =
                step(
                        FileCommands.compare("PLUGIN_DIRECTORY/sso", SampleCluster.CORP_NEW)
                                .orElseThrow());
        ManualStep compareOld =
                step(
                        FileCommands.compare("PLUGIN_DIRECTORY/sso", SampleCluster.CORP_OLD)
                                .orElseThrow());
        ManualStep copy = step(CopyScript.ofFile("sso", SampleCluster.CORP_NEW, List.of("bao-1")));
        NextSteps.Offer heal = offer(NextStep.Kind.HEAL, compareNew, copy);
        List<NextSteps.Offer> offers =
                List.of(
                        heal,
                        offer(NextStep.Kind.GO_BACK, compareOld, compareNew),
                        offer(NextStep.Kind.RETRY, compareOld));
        NextSteps next =
                new NextSteps(new Recommendation.Plan(heal.step()), offers, List.of(), List.of());
        RunCards page =
                new RunCards(
                        new RunSituation(
                                view(),
                                false,
                                true,
                                true,
                                false,
                                Optional.of(Assessment.of(SampleCluster.reachable())),
                                next,
                                List.of()),
                        ZoneOffset.UTC,
                        recorded);

        List<Card> all =
                Stream.of(page.cards(), page.offers(), page.details(-1, 5))
                        .flatMap(List::stream)
                        .toList();

        assertEquals(
                List.of(
                        "Copy commands that compare v0.9.2",
                        "Copy commands that send v0.9.2",
                        "Copy commands that compare v0.9.1"),
                actions(all).stream()
                        .map(Action::text)
                        .filter(t -> t.startsWith("Copy commands"))
                        .toList());
    }

    private static ManualStep step(String command) {
        return new ManualStep(
                ManualStep.Kind.CHECK_FILES, "Check first.", List.of(), Optional.empty(), command);
    }

    private static NextSteps.Offer offer(NextStep.Kind kind, ManualStep... before) {
        NextStep step =
                new NextStep(
                        kind, List.of(MountPath.auth("corp")), ReloadScope.GLOBAL, List.of(), null);
        return new NextSteps.Offer(step, List.of(before), false, List.of());
    }

    @Test
    void anOvertakenRunLeadsToTheLaterOne() {
        begin(three()).sent(0).done(0).down(0, 4).closed();
        NextSteps later =
                new NextSteps(
                        new Recommendation.Later(new RunId("later")),
                        List.of(),
                        List.of(),
                        List.of());

        List<Action> actions =
                cards(
                                new RunSituation(
                                        view(),
                                        true,
                                        true,
                                        true,
                                        false,
                                        Optional.empty(),
                                        later,
                                        List.of()))
                        .stream()
                        .filter(card -> card.id().equals("reload-next"))
                        .flatMap(card -> card.lines().stream())
                        .flatMap(line -> line.actions().stream())
                        .toList();
        actions.forEach(action -> action.run().run());

        assertEquals(List.of("open later"), done);
    }

    @Test
    void theCauseComesFirstAndOnceAndWhatWasNotCheckedLast() {
        begin(Plans.ofAuths(Pace.CAREFUL, "corp")).sent(0).done(0);
        IntStream.of(0, 1, 2, 4).forEach(n -> runs.seen(0, n, SampleCluster.CORP_NEW));
        runs.then(i ->
                new ReloadEvent.Probed(
                        i,
                        Example.START,
                        new ReloadEvent.CellRef(0, 3),
                        new Probe.Down(500, "no license"),
                        4));
        List<DownMount> others =
                Stream.of("a/", "b/", "c/")
                        .map(path ->
                                new DownMount(
                                        new MountLocation(PAYMENTS, new MountPath(path)),
                                        "bao-3",
                                        "no license"))
                        .toList();
        List<String> untold =
                new ArrayList<>(List.of("child namespaces: no right", "bao-4: no answer"));
        others.forEach(d -> untold.add(OtherMounts.halfStarted(d, PAYMENTS)));
        runs.then(i ->
                new ReloadEvent.Surveyed(
                        i, Example.START, 9, List.of(), untold, List.of(), others));
        Verdict verdict = runs.closed();

        String page = text(cards());

        assertTrue(
                page.startsWith(
                        """
                        auth/corp/ is down on bao-3

                        no license
                        Also on 3 other mounts, although they respond: a/, b/, c/.

                        1.\
                        """),
                page);
        assertTrue(
                page.contains("\n\nCouldn’t check child namespaces: no right. More under Details."),
                page);
        assertEquals(page.indexOf("no license"), page.lastIndexOf("no license"), page);
        assertEquals(
                verdict.beside().indexOf("no license"), verdict.beside().lastIndexOf("no license"));
    }

    @Test
    void anErrorThatNamesNoMountIsAFailureInOneColorAlsoAfterACheck() {
        begin(Plans.sameBinary(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.TOGETHER, 2)).sent(0);
        runs.answered(0, new Answer.Failed(500, "no license", List.of()));
        runs.seen(0, 0, Plans.OLD).seen(1, 0, Plans.OLD);
        assertEquals(Verdict.Word.PARTIAL, runs.closed().word());
        Card headline =
                Card.headline(
                        "reload-verdict",
                        Tone.DANGER,
                        "The reload failed, but Reseat can’t tell on which mount");

        assertEquals(headline, cards().getFirst());
        assertEquals("no license", cards().get(1).text());
        assertFalse(Recommendation.checksFirst(runs.run(), true), "a check can’t tell more");
        assertEquals(List.of("docs-0/: may have failed", "docs-1/: may have failed"), rows());
        assertEquals(CellStatus.FAILED, StatusCounts.ofNode(runs.run(), 0).together());
        assertEquals(
                List.of("failed", Tone.DANGER),
                List.of(view().badge().word(), view().badge().tone()));

        runs.then(i ->
                new ReloadEvent.CheckedAgain(
                        i,
                        Example.START,
                        2,
                        List.of(),
                        List.of(),
                        List.of("docs-0/ may have failed")));
        assertEquals(headline, cards().getFirst());
    }

    @Test
    void betweenTwoNodesReseatChecksAndContinuingNamesTheNodeThatIsLeft() {
        ClusterSnapshot cluster =
                Plans.snapshot(Example.BAO_2_7, List.of(Example.mount("docs/", "docs", Plans.OLD)));
        begin(Plans.atNodes(cluster, Example.threeNodes())).sent(0);
        assertEquals("Reloading on bao-0", cards().getFirst().title());
        runs.done(0).seen(0, 0, Plans.OLD);
        assertEquals("Checking bao-0", cards().getFirst().title());

        runs.sent(1)
                .done(1)
                .seen(0, 1, Plans.OLD)
                .stopped(Cause.PERSON, "You stopped it.")
                .closed();
        Assessment now = Assessment.of(cluster);
        assertEquals(
                List.of("Continue with docs/ (bao-2 is left)…"),
                blue(cards(situation(view(), false, true, true, now))));

        ReloadRun stopped = runs.run();
        begin(Plans.atNodes(cluster, Example.threeNodes().subList(1, 2)))
                .sent(0)
                .done(0)
                .seen(0, 0, Plans.OLD)
                .closed();
        assertEquals(
                List.of("bao-2"),
                new RunSeries(List.of(stopped, runs.run())).nodesLeft(),
                "also after a reload of one node");
    }
}
