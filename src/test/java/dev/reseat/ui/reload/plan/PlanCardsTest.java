package dev.reseat.ui.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.plan.CoreRestartChecks;
import dev.reseat.reload.plan.Planner;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.StartText;
import dev.reseat.reload.rehearsal.TrialFailure;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.session.RehearsedVersions;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.RehearsalModel;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanCardsTest {
    private static final VaultFailure DENIED =
            new VaultFailure.Denied(Example.tried(), new RequiredRight("read", "sys/ha-status"));

    private static ReloadPlan plan(String... mounts) {
        return Plans.of(SampleCluster.reachable(), choice(null, mounts));
    }

    private static ReloadChoice choice(@Nullable String version, String... mounts) {
        List<MountPath> paths =
                List.of(mounts).stream()
                        .map(m ->
                                m.startsWith("auth/")
                                        ? MountPath.auth(m.substring(5))
                                        : MountPath.secret(m))
                        .toList();
        return new ReloadChoice(
                new ReloadTarget.OfMounts(paths),
                ReloadScope.GLOBAL,
                Pace.CAREFUL,
                List.of(),
                version);
    }

    private static List<String> texts(Card card) {
        return card.lines().stream().map(TextLine::text).toList();
    }

    /// A cluster with as many warnings as possible: the running version is missing from the catalog, and most data is unreadable.
    private static ClusterSnapshot troubled() {
        List<Mount> mounts =
                List.of(
                        Example.mount("chosen/", "docs", "v2.0.0", Plans.OLD),
                        Example.mount("neighbor/", "docs", Plans.OLD),
                        Example.mount("pki/", "pki", Example.builtin()));
        List<Node> nodes = new ArrayList<>(Example.threeNodes());
        nodes.set(
                2,
                new Node(
                        "bao-2",
                        Example.address("bao-2"),
                        Example.address("bao-2"),
                        NodeRole.STANDBY,
                        SealStatus.UNKNOWN,
                        "2.7.1",
                        null,
                        Example.refused(),
                        ""));
        return Example.snapshot(
                        Example.BAO_2_7,
                        mounts,
                        List.of(
                                Example.row("docs/", "docs", Plans.NEW),
                                Example.row("pki/", "pki", Example.builtin())))
                .withNodes(new Part.Partial<>(nodes, Example.START, DENIED))
                .withRights(Example.denied("update on sys/capabilities-self"))
                .withToken(Example.denied("read on auth/token/lookup-self"));
    }

    @Test
    void withoutARiskThereIsNoCard() {
        ReloadPlan plan = Plans.nodeByNode(Example.BAO_2_7, 1);
        assertEquals(Optional.empty(), PlanCards.risks(plan, List.of()));
        assertEquals(Optional.empty(), PlanCards.stops(plan));
    }

    @Test
    void risksAreNamedTheGravestFirst() {
        ReloadPlan plan = Plans.of(troubled(), choice(null, "chosen", "pki"));
        Card risks = PlanCards.risks(plan, List.of()).orElseThrow();
        List<String> texts = texts(risks);
        assertEquals(
                List.of(
                        "You can’t go back to docs v1.0.0: the catalog no longer has the binary that runs now.",
                        "If a standby can’t start v2.0.0, it restarts all its plugins. Then every mount whose program is missing there goes down."),
                texts.subList(1, 3));
        assertTrue(texts.getFirst().startsWith("The whole cluster can stop"), texts::toString);
        assertTrue(
                texts.contains("1 mount you didn’t select may restart too: neighbor/."),
                texts::toString);
        assertEquals(texts, texts(PlanCards.confirmation(plan, false).getFirst()));
        String standing = "Nodes run different versions: 2.7.2, 2.7.1.";
        assertFalse(texts.contains(standing), "true of every plan here");
        assertTrue(texts(PlanCards.passed(plan, List.of())).contains(standing));
        assertTrue(texts(PlanCards.confirmation(plan, false).getLast()).contains(standing));
    }

    /// The card stands below the plan's own mounts, and pausing their clients saves no standby.
    @Test
    void theRefusalForAnotherPluginsFileSaysWhoseClientsToPause() {
        TrialFailure failure =
                new TrialFailure(
                        Check.Code.STANDBY_MAY_RESTART,
                        List.of("bao-1"),
                        CoreRestartChecks.harm(List.of("other/"), "its file is missing"),
                        List.of());
        ReloadPlan plan = Plans.nodeByNode(Example.BAO_2_7, 1);

        List<String> texts =
                texts(PlanCards.failedTrial(plan, List.of(failure), "Move", false, () -> {}));

        assertTrue(texts.getFirst().contains("other/ may stay down"), texts::toString);
        assertEquals(
                "Or pause the clients that write to each mount that may stay down, and go on.",
                texts.getLast());
    }

    @Test
    void aPlanThatCannotBeSentSaysWhyAndNamesNoRisks() {
        ReloadPlan plan = plan("legacy-nomad");
        Card stop = PlanCards.stops(plan).orElseThrow();
        assertEquals("None of the selected mounts can be reloaded.", stop.title());
        assertEquals(Tone.DANGER, stop.tone());
        assertEquals(Optional.empty(), PlanCards.risks(plan, List.of()));
    }

    @Test
    void aReadOnlyConnectionIsAStop() {
        Planner.Destination connection = Example.destination("audit", SampleCluster.ADDRESS, true);
        ReloadPlan plan =
                Plans.planner(InstantSource.fixed(SampleCluster.READ))
                        .plan(
                                Assessment.of(SampleCluster.reachable()),
                                choice(null, "auth/corp"),
                                connection);
        assertEquals("This connection is read-only.", PlanCards.stops(plan).orElseThrow().title());
    }

    @Test
    void whatIsLeftOutHasItsReason() {
        assertEquals(
                List.of(
                        "nomad v0.2.0 isn’t in the catalog, so a reload would take this mount down.",
                        "legacy-nomad/",
                        "System mount. It can’t be reloaded.",
                        "sys/"),
                texts(PlanCards.skipped(plan("kv", "legacy-nomad", "sys"))));
    }

    @Test
    void aPlanThatSetsAVersionBackBeginsWithThat() {
        ReloadPlan plan =
                Plans.of(SampleCluster.reachable(), choice("v0.9.1", "auth/corp-ci", "auth/corp"));
        assertEquals(
                "Sets 2 mounts to v0.9.1 first. auth/corp-ci/ goes first; if it works"
                        + " everywhere, the other one follows.",
                PlanSummary.how(plan));
    }

    @Test
    void aStepDownReloadsNoMounts() {
        ReloadPlan plan = Plans.stepDown(SampleCluster.reachable());
        assertEquals("Step down bao-0", PlanSummary.title(plan));
        assertTrue(PlanSummary.how(plan).startsWith("bao-0 hands over to another node."));
        assertEquals(Optional.empty(), PlanCards.stops(plan));
    }

    private static RehearsalResult missingOnBao4() {
        return Trials.of(
                plan("auth/corp"), n -> n == 4 ? new Missing(Trials.MISSING) : new Starts());
    }

    private static ReloadPlan informed(RehearsalResult result) {
        return new Planner(
                        InstantSource.fixed(SampleCluster.READ),
                        _ -> Optional.empty(),
                        p -> StartText.evidence(p, result.findings()))
                .plan(
                        Assessment.of(SampleCluster.reachable()),
                        choice(null, "auth/corp"),
                        Plans.CONNECTION);
    }

    private static RehearsalModel.Known known(ReloadPlan plan, RehearsalResult result) {
        return new RehearsalModel.Known(
                true,
                false,
                Optional.of(RehearsedVersions.begun(plan).with(result, false)),
                result.findings(),
                Optional.empty());
    }

    @Test
    void aFailedRehearsalLeadsWithTheCureAndWithTryingAgain() {
        RehearsalResult result = missingOnBao4();
        ReloadPlan plan = informed(result);
        RehearsalCards rehearsal =
                new RehearsalCards(
                        plan, known(plan, result), () -> {}, () -> {}, _ -> Optional.empty());
        List<Card> cards = rehearsal.all();
        Card first = cards.getFirst();
        assertEquals("v0.9.2 doesn’t start on bao-4.", first.title());
        assertEquals(
                "/opt/plugins/corp-sso-0.9.2",
                rehearsal.messages().lines().getFirst().actions().getFirst().about());
        Action again = rehearsal.button().orElseThrow();
        assertEquals("Check again", again.text());
        assertEquals(Action.Kind.RECOMMENDED, again.kind());
        assertEquals(List.of("v0.9.2 starts on bao-0, bao-1, bao-2, bao-3."), texts(cards.get(1)));
    }

    @Test
    void anInferredFailureIsNotQuotedAsTheServersMessage() {
        RehearsalResult result =
                Trials.of(
                        plan("auth/corp"),
                        _ -> new RehearsalResult.WouldFail(PluginErrorGuide.HOLDS_RUNNING_BUILD));
        ReloadPlan plan = informed(result);
        RehearsalCards cards =
                new RehearsalCards(
                        plan, known(plan, result), () -> {}, () -> {}, _ -> Optional.empty());

        assertTrue(
                texts(cards.all().getFirst())
                        .getFirst()
                        .startsWith("Both versions share one file"));
        assertEquals(List.of(), cards.messages().lines());
    }

    @Test
    void aMissingProgramCanBeCopiedToASimulatedNodeBeforehand() {
        RehearsalResult result = missingOnBao4();
        ReloadPlan plan = informed(result);
        Card first =
                new RehearsalCards(
                                plan,
                                known(plan, result),
                                () -> {},
                                () -> {},
                                nodes ->
                                        Optional.of(Action.plain("", "Copy to " + nodes, () -> {})))
                        .all()
                        .getFirst();
        assertEquals("Copy to [bao-4]", first.lines().get(1).actions().getFirst().text());
    }

    @Test
    void notesAreCountedAlsoIfNoCheckPassed() {
        Card notes = Card.section("", "").with(TextLine.muted("One."), TextLine.muted("Two."));
        assertEquals("2 notes", PlanCards.summary(plan("auth/corp"), notes));
        assertEquals(
                "1 check passed · 2 notes",
                PlanCards.summary(
                        plan("auth/corp"),
                        notes.with(new TextLine(TextLine.Mark.GOOD, "It may."))));
    }

    @Test
    void whatARehearsalHasShownIsSaidOnce() {
        RehearsalResult result = Trials.of(plan("auth/corp"), _ -> new Starts());
        ReloadPlan plan = informed(result);
        RehearsalCards cards =
                new RehearsalCards(
                        plan, known(plan, result), () -> {}, () -> {}, _ -> Optional.empty());
        assertEquals("v0.9.2 starts on all 5 nodes.", cards.all().getFirst().title());
        List<Check> said = cards.results();
        assertEquals(1, said.size());
        assertTrue(
                texts(PlanCards.passed(plan, said)).stream()
                        .noneMatch(t -> t.contains("starts on")));
    }

    @Test
    void waitingForANewActiveNodeIsGrayAndAnyOtherStopIsRed() {
        assertEquals(Tone.NEUTRAL, toneOfStop(Check.Code.NODES_UNSETTLED));
        assertEquals(Tone.DANGER, toneOfStop(Check.Code.MOUNTS_UNREAD));
    }

    private static Tone toneOfStop(Check.Code code) {
        ReloadPlan plan = plan("auth/corp/");
        List<Check> stop = List.of(new Check(Check.Level.STOP, code, "Not now."));
        return PlanCards.stops(plan.with(plan.origin(), stop)).orElseThrow().tone();
    }

    /// Runs from before 0.9.9 have this check as a note.
    @Test
    void aResultOffersTheCommandsOfANoteToo() {
        Check stored =
                new Check(Check.Level.NOTE, Check.Code.NEEDS_FILE, List.of(), "Needs it.", "ls");
        TextLine line = PlanCards.lasting("id", List.of(stored), List.of()).lines().getFirst();
        assertEquals(TextLine.Mark.MUTED, line.mark());
        assertEquals(1, line.actions().size());
    }

    @Test
    void aResultRepeatsTheNoteAboutARestartCalmly() {
        List<Check> checks =
                List.of(
                        new Check(Check.Level.WARNING, Check.Code.AWAITS_RESTART, "first"),
                        new Check(Check.Level.NOTE, Check.Code.AWAITS_RESTART, "later"));
        assertEquals(
                List.of(TextLine.Mark.WARNING, TextLine.Mark.MUTED),
                PlanCards.lasting("id", checks, List.of()).lines().stream()
                        .map(TextLine::mark)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"fork/exec /q/docs: permission denied, 1", "too many open files, 2"})
    void theCardOfASecondNodeAsksForTheOthersOnlyForAnotherCause(String second, int times) {
        List<String> errors = List.of("fork/exec /p/docs: permission denied", second);
        RehearsalResult result =
                Trials.of(
                        plan("auth/corp"),
                        n -> n < 2 ? new RehearsalResult.WouldFail(errors.get(n)) : new Starts());
        ReloadPlan plan = informed(result);

        List<String> cures =
                new RehearsalCards(
                                plan,
                                known(plan, result),
                                () -> {},
                                () -> {},
                                _ -> Optional.empty())
                        .all().stream().limit(2).map(card -> texts(card).getFirst()).toList();

        assertEquals(
                times,
                cures.stream().filter(c -> c.contains("Check every node")).count(),
                cures::toString);
    }

    private static String copied(String... commands) {
        Check[] checks =
                Stream.of(commands)
                        .map(c ->
                                new Check(
                                        Check.Level.WARNING,
                                        Check.Code.NEEDS_FILE,
                                        List.of(),
                                        c,
                                        c))
                        .toArray(Check[]::new);
        return PlanCards.warnings("risks", List.of(checks), List.of())[checks.length - 1]
                .actions()
                .getFirst()
                .about();
    }

    /// Otherwise the first command would swallow the second, if a script joins the lines.
    @Test
    void copyCommandsEndsEachCommandButTheLast() {
        assertEquals("echo a;\necho b", copied("echo a", "echo b"));
    }

    @Test
    void copyCommandsHasOneLoopForTheFilesOfAllChecks() {
        List<String> nodes = List.of("bao-1");

        String commands =
                copied(
                        CopyScript.ofFile("docs", Plans.NEW, nodes),
                        CopyScript.ofFile("sso", Plans.NEW, nodes));

        assertEquals(1, commands.lines().filter(line -> line.contains("PLUGIN_DIRECTORY")).count());
        assertEquals(2, commands.lines().filter(line -> line.startsWith("copy_file ")).count());
    }
}
