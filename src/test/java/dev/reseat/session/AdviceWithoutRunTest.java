package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.adviser.UnfinishedMove;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `status` and the details advise long after a run, when others may have changed the cluster.
class AdviceWithoutRunTest {

    private static final String BILLING = "billing/";
    private static final String CRM = "crm/";
    private static final PluginBuild THIRD = Example.build("v3.0.0");

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void open() throws JournalException {
        open(Example.VAULT_1_20);
    }

    private void open(ServerTraits traits) throws JournalException {
        rig = new FailureRig(folder, traits);
        rig.shown = now -> now.withExternal(new Part.Known<>(now.external(), rig.clock.now()));
        rig.remove("payroll/");
        rig.remove(CRM);
        rig.databases(catalog(Plans.NEW));
    }

    private void onOpenBao() throws JournalException {
        rig.close();
        open(Example.BAO_2_7);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static Catalog catalog(PluginBuild second) {
        return new Catalog(
                Stream.of(Plans.OLD, second, THIRD)
                        .map(b -> Example.row(BILLING, "docs", b))
                        .toList(),
                List.of());
    }

    private List<MountAdvice> status() {
        Session session = rig.session();
        return session.advice(session.read(), true);
    }

    private static Optional<Kind> recommended(MountAdvice advice) {
        return advice.steps().recommended().map(Offer::kind);
    }

    private List<String> byHand() {
        return status().stream()
                .flatMap(a -> a.steps().beforeCheck().stream())
                .map(ManualStep::text)
                .toList();
    }

    @Test
    void anOldFailureIsNoReasonToGoBackWithAMountThatWorks() throws JournalException {
        rig.failsToInitialize(BILLING);
        assertEquals(Optional.of(Kind.GO_BACK), recommended(status().getFirst()));

        rig.pass(Duration.ofDays(20));
        rig.databases(catalog(Example.build(Plans.NEW.version(), "e".repeat(64))));

        assertEquals(Optional.of(Kind.DUE), recommended(status().getFirst()));
    }

    @Test
    void noWayBackIsRecommendedOverAVersionThatSomebodyElseHasSet() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.put(Example.mount(BILLING, "docs", THIRD.version(), Plans.NEW));

        MountAdvice advice = status().getFirst();

        assertEquals(1, advice.steps().of(Kind.GO_BACK).size(), "the user may still choose it");
        assertEquals(Optional.of(Kind.DUE), recommended(advice));
    }

    @Test
    void continuingAMoveLeavesOutAMountThatSomebodyHasMovedOn() throws JournalException {
        Stream.of(BILLING, CRM, "payroll/")
                .forEach(path -> rig.put(Example.mount(path, "docs", Plans.OLD)));
        ReloadPlan move =
                rig.plan(
                        Plans.moving(
                                rig.choice(Pace.CAREFUL, BILLING, CRM, "payroll/"),
                                Plans.NEW.version()));
        ReloadRun run =
                rig.record(
                        move,
                        r ->
                                r.sent(0)
                                        .done(0)
                                        .sent(1)
                                        .done(1)
                                        .seen(0, 0, Plans.NEW)
                                        .stopped(ReloadEvent.Cause.PERSON, "Stopped.")
                                        .closed());
        rig.runs(BILLING, Plans.NEW);
        rig.put(Example.mount(CRM, "docs", THIRD));

        CheckedRun checked = new CheckedRun(RunSeries.of(run), List.of(), rig.session().read());

        assertEquals(
                new ReloadTarget.OfMounts(List.of(new MountPath("payroll/"))),
                checked.choices(Kind.CONTINUE, Pace.CAREFUL).getFirst().target());
    }

    @Test
    void eachMountHasItsOwnAdviceIfALaterMoveHasTakenOneOver() throws JournalException {
        rig.runs(CRM, Plans.OLD);
        rig.record(
                rig.plan(rig.choice(Pace.TOGETHER, BILLING, CRM)),
                r ->
                        r.sent(0)
                                .answered(0, FailureRig.failed(BILLING))
                                .down(0, 0)
                                .down(1, 0)
                                .closed());
        rig.rows(row -> row.withDown("backend is nil"));
        rig.record(
                rig.plan(Plans.moving(rig.choice(Pace.CAREFUL, CRM), THIRD.version())),
                r ->
                        r.sent(0)
                                .done(0)
                                .sent(1)
                                .answered(1, FailureRig.failed(CRM))
                                .down(0, 0)
                                .closed());

        assertEquals(
                List.of("[crm/]", "[billing/]"),
                status().stream().map(a -> a.mounts().toString()).toList());
    }

    @Test
    void aMountThatWentDownAfterItsMoveGoesBackOnceTwoReloadsHaveFailed() throws JournalException {
        rig.succeeds(rig.plan(BILLING), Plans.NEW);
        rig.runs(BILLING, Plans.NEW);
        rig.rows(row -> row.withDown("backend is nil"));
        rig.pass(Duration.ofDays(2));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertEquals(Optional.of(Kind.HEAL), recommended(status().getFirst()));
            rig.record(
                    rig.plan(BILLING),
                    r -> r.sent(0).answered(0, FailureRig.failed(BILLING)).down(0, 0).closed());
        }

        assertEquals(Optional.of(Kind.GO_BACK), recommended(status().getFirst()));
    }

    @Test
    void aFirstLostAnswerAfterAnUnconfirmedReloadIsRetried() throws JournalException {
        onOpenBao();
        rig.record(
                rig.plan(BILLING),
                r ->
                        r.sent(0)
                                .done(0)
                                .seen(0, 0, Plans.NEW)
                                .seen(0, 1, Plans.NEW)
                                .seen(0, 2, Plans.OLD)
                                .givenUp(0, 2, "no result")
                                .closed());
        ReloadChoice slowNode =
                new ReloadChoice(
                        rig.choice(Pace.CAREFUL, BILLING).target(),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(Example.address("bao-2")),
                        null);
        for (boolean first : List.of(true, false)) {
            rig.record(
                    rig.plan(slowNode),
                    r -> r.sent(0).answered(0, RecordedCalls.LOST).seen(0, 0, Plans.NEW).closed());
            rig.runs(BILLING, Plans.NEW);
            assertEquals(first, recommended(status().getFirst()).equals(Optional.of(Kind.RETRY)));
        }
    }

    @Test
    void statusSaysHowManyGroupsHaveNoStepYet() {
        List<Plugin> rows = new ArrayList<>();
        for (int n = 0; n < 23; n++) {
            rows.add(Example.row(BILLING, "plugin-" + n, Plans.NEW));
            rig.put(Example.mount(n + "/", "plugin-" + n, Plans.NEW.version(), Plans.OLD));
        }
        rig.remove(BILLING);
        rig.databases(new Catalog(rows, List.of()));

        List<MountAdvice> status = status();

        assertEquals(20, status.stream().filter(MountAdvice::leadsOn).count());
        assertEquals(
                List.of("Steps for 3 more groups of mounts follow once these are done."),
                status.getLast().steps().notes());
    }

    /// Moves `billing/`, and stops before `crm/`.
    private void stopsAfterTheCanary(ReloadEvent.Cause cause) throws JournalException {
        Stream.of(BILLING, CRM).forEach(path -> rig.put(Example.mount(path, "docs", Plans.OLD)));
        rig.record(
                rig.plan(Plans.moving(rig.choice(Pace.CAREFUL, BILLING, CRM), Plans.NEW.version())),
                r ->
                        r.sent(0)
                                .done(0)
                                .sent(1)
                                .done(1)
                                .seen(0, 0, Plans.NEW)
                                .stopped(cause, "Stopped.")
                                .closed());
        rig.runs(BILLING, Plans.NEW);
    }

    private List<String> unfinished() {
        Session session = rig.session();
        return session.unfinished(session.read()).stream().map(UnfinishedMove::sentence).toList();
    }

    @Test
    void anUnfinishedMoveIsNamedForADayAndPassesTheCheck() throws JournalException {
        stopsAfterTheCanary(ReloadEvent.Cause.CRASH);

        assertEquals(List.of("The move to docs v2.0.0 isn’t finished for crm/."), unfinished());
        assertEquals(Optional.of(Kind.CONTINUE), recommended(status().getFirst()));
        assertEquals(List.of(), new Health(rig.session().read()).concerns());

        rig.pass(Duration.ofDays(1));
        assertEquals(List.of(), unfinished());
        assertEquals(List.of(), status());
    }

    @Test
    void aReloadThatSetsNoVersionIsNotCalledAMove() throws JournalException {
        Stream.of(BILLING, CRM).forEach(path -> rig.runs(path, Plans.OLD));
        rig.record(
                rig.plan(BILLING, CRM),
                r ->
                        r.sent(0)
                                .done(0)
                                .seen(0, 0, Plans.NEW)
                                .stopped(ReloadEvent.Cause.PERSON, "Stopped.")
                                .closed());
        rig.runs(BILLING, Plans.NEW);

        assertEquals(List.of("The reload of docs v2.0.0 isn’t finished for crm/."), unfinished());
    }

    /// The run that continues shares no mount with the last one.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReloadIsUnfinishedUntilAnyRunHasReachedItsOtherMounts(boolean continued)
            throws JournalException {
        Stream.of(BILLING, CRM).forEach(path -> rig.runs(path, Plans.OLD));
        rig.record(
                rig.plan(BILLING, CRM),
                r -> r.sent(0).answered(0, FailureRig.failed(BILLING)).down(0, 0).closed());
        rig.succeeds(rig.plan(BILLING), Plans.NEW);
        rig.runs(BILLING, Plans.NEW);
        if (continued) {
            rig.succeeds(rig.plan(CRM), Plans.NEW);
            rig.runs(CRM, Plans.NEW);
        }
        ReloadRun last =
                rig.record(
                        rig.plan(BILLING), r -> r.sent(0).done(0).seen(0, 0, Plans.NEW).closed());

        Session session = rig.session();
        NextSteps next = session.nextSteps(session.series(last), session.read());
        assertEquals(continued, next.of(Kind.CONTINUE).isEmpty());
        assertEquals(continued, unfinished().isEmpty());
    }

    @Test
    void aMoveThatTheUserHasStoppedHasBothStepsAndNoneIsRecommended() throws JournalException {
        stopsAfterTheCanary(ReloadEvent.Cause.PERSON);

        NextSteps steps = status().getFirst().steps();

        assertEquals(new Recommendation.Nothing(), steps.best());
        assertEquals(
                List.of(Kind.GO_BACK, Kind.CONTINUE),
                steps.offers().stream().map(Offer::kind).toList());
    }

    @Test
    void aMoveThatSomebodyHasFinishedOrUndoneByHandIsOver() throws JournalException {
        stopsAfterTheCanary(ReloadEvent.Cause.CRASH);

        rig.runs(CRM, Plans.NEW);
        assertEquals(List.of(), status());

        Stream.of(BILLING, CRM).forEach(path -> rig.put(Example.mount(path, "docs", Plans.OLD)));
        assertEquals(List.of(), status());
    }

    private static Node stopped(Node node) {
        return Node.listed(node.name(), node.asked(), NodeRole.STANDBY, "", null, "")
                .failed(Example.refused());
    }

    @Test
    void aStoppedNodeIsStartedBeforeAnotherOneRestarts() throws JournalException {
        onOpenBao();
        List<Node> nodes = Example.threeNodes();
        rig.runs(BILLING, Plans.NEW);
        rig.nodes(List.of(nodes.get(0), nodes.get(1), stopped(nodes.get(2))));
        rig.rows(row ->
                row.node().equals(nodes.get(1).asked())
                        ? new ExternalMounts.Row(row.node(), row.mount(), "docs", Plans.OLD)
                        : row);

        List<String> steps = byHand();

        assertEquals("Start and unseal bao-2.", steps.getFirst());
        assertTrue(steps.get(1).startsWith("bao-1 lacks a change."), steps::toString);
    }

    /// Fails on the last node, whose answer may be lost.
    private void failsOnStandby(Answer answer) throws JournalException {
        onOpenBao();
        rig.runs(BILLING, Plans.NEW);
        rig.record(
                Plans.atNodes(rig.snapshot(), List.of(Example.threeNodes().get(2))),
                r -> r.sent(0).answered(0, answer).closed());
    }

    @Test
    void aNodeThatOnlyThisComputerCannotReachHasNotCrashed() throws JournalException {
        failsOnStandby(FailureRig.failed(BILLING));
        List<Node> nodes = Example.threeNodes();
        rig.nodes(List.of(nodes.get(0), nodes.get(1), nodes.get(2).failed(Example.refused())));
        assertFalse(byHand().toString().contains("panic"), byHand()::toString);

        rig.nodes(List.of(nodes.get(0), nodes.get(1), stopped(nodes.get(2))));
        assertTrue(byHand().toString().contains("panic"), byHand()::toString);
    }

    @Test
    void aLostAnswerOfAMissingStandbyIsASuspectedFailureThatNoPlanSpreads()
            throws JournalException {
        failsOnStandby(RecordedCalls.LOST);
        List<Node> nodes = Example.threeNodes();
        assertEquals(List.of(), rig.standing());
        assertFalse(rig.plan(BILLING).fails());

        for (Node missing :
                List.of(nodes.get(2).failed(Example.refused()), stopped(nodes.get(2)))) {
            rig.nodes(List.of(nodes.get(0), nodes.get(1), missing));
            assertEquals(List.of("billing/ on bao-2"), rig.standing());
            assertTrue(rig.plan(BILLING).says(Check.Code.FAILS_ON_NODE));
        }
    }

    @Test
    void theNamespacesBelowAreNamedWithWhatTheyNeed() {
        Map<String, ExternalMounts.Row> rows =
                Map.of(
                        "a",
                                new ExternalMounts.Row(
                                        Example.address("bao-0"),
                                        below("a"),
                                        "docs",
                                        Plans.OLD,
                                        "",
                                        false,
                                        "",
                                        Plans.NEW.version()),
                        "b", Example.running("bao-0", "b", BILLING, Example.build("v0.1.0")),
                        "c", Example.running("bao-0", "c", BILLING, Plans.NEW));
        ClusterSnapshot now =
                rig.snapshot()
                        .withExternal(
                                Example.known(
                                        new ExternalMounts(List.copyOf(rows.values()), List.of())));

        assertEquals(
                Map.of(
                        new Namespace("a"),
                        Set.of(Health.Concern.DUE),
                        new Namespace("b"),
                        Set.of(Health.Concern.NOT_IN_CATALOG)),
                OtherNamespaces.of(Assessment.of(now)));
    }

    /// Otherwise the check would fail, and name nothing to do.
    @Test
    void aNamespaceBesideThisOneIsNamedOnlyIfItFailsTheCheck() {
        List<ExternalMounts.Row> rows =
                List.of(
                        new ExternalMounts.Row(
                                Example.address("bao-0"),
                                below("a"),
                                "docs",
                                Plans.NEW,
                                "backend is nil",
                                false),
                        Example.running("bao-0", "b", BILLING, Example.build("v0.1.0")));
        ClusterSnapshot root = rig.snapshot();
        Assessment now =
                Assessment.of(
                        ClusterSnapshot.awaited(
                                        root.traits(),
                                        root.clusterName(),
                                        new Namespace("team"),
                                        root.begunAt())
                                .withCatalog(root.catalog())
                                .withNodes(root.nodes())
                                .withExternal(Example.known(new ExternalMounts(rows, List.of()))));

        assertTrue(new Health(now).concerns().contains(Health.Concern.DOWN));
        assertEquals(
                Map.of(new Namespace("a"), Set.of(Health.Concern.DOWN)), OtherNamespaces.of(now));
    }

    private static MountLocation below(String namespace) {
        return new MountLocation(new Namespace(namespace), new MountPath(BILLING));
    }
}
