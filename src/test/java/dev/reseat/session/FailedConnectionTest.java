package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.Step;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.Repair;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The pin of a database plugin has moved, and `payroll` can't connect with the new version. `billing` still runs the old one.
class FailedConnectionTest {
    private static final MountPath ENGINE = new MountPath("db/");
    private static final String CAUSE = "password authentication failed";
    private static final Connections.Config PAYROLL = new Connections.Config(ENGINE, "payroll");
    private static final Connections.Config BILLING = new Connections.Config(ENGINE, "billing");

    @TempDir private Path folder;
    private FailureRig rig;
    private ReloadRun failed;

    private static Plugin row(PluginBuild build) {
        return new Plugin(PluginType.DATABASE, "pg", build, false, "");
    }

    private static DatabaseConnection running(String name, PluginBuild build) {
        return new DatabaseConnection(ENGINE, name, "pg", "", build.version());
    }

    private void pinned(PluginBuild pin, DatabaseConnection... connections) {
        rig.databases(
                new Catalog(
                        List.of(row(OLD), row(NEW)),
                        List.of(new Catalog.Pin(PluginType.DATABASE, "pg", pin.version()))),
                connections);
    }

    private FakeRuns checked(FakeRuns run, State state, String words) {
        ConnectionResult result = new ConnectionResult(PAYROLL, "pg", NEW.version(), state, words);
        return run.then(i ->
                new ReloadEvent.ConnectionsChecked(
                        i, rig.clock.now(), ENGINE, "bao-0", List.of(result), ""));
    }

    @BeforeEach
    void fail() throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
        Stream.of("billing/", "crm/", "payroll/").forEach(rig::remove);
        rig.put(Example.mount(ENGINE.value(), Databases.ENGINE, Example.builtin()));
        pinned(OLD, running("billing", OLD), running("payroll", OLD));
        ReloadPlan move =
                rig.plan(
                        ChoiceBuilder.of(
                                new Connections("pg", NEW.version(), List.of(PAYROLL, BILLING))));
        Answer error = new Answer.Failed(500, CAUSE, List.of());
        failed =
                rig.record(
                        move,
                        r ->
                                checked(
                                                r.sent(0).done(0).sent(1).answered(1, error),
                                                State.CANNOT_CONNECT,
                                                CAUSE)
                                        .closed());
        // Vault opens it untested for a reading.
        pinned(NEW, running("billing", OLD), running("payroll", NEW));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private ReloadRun reloadFinds(State state) throws JournalException {
        return rig.record(
                rig.plan(ENGINE.value()),
                r -> checked(r.sent(0).done(0).seen(0, 0, Example.builtin()), state, "").closed());
    }

    private List<String> remembered() {
        return rig.session().read().failedConnections().stream()
                .map(f -> f.connection() + ": " + f.words())
                .toList();
    }

    @Test
    void theCheckOfAMoveThatWasCutOffDoesNotSayThatItsConnectionsAnswer() {
        FakeRuns cut = FakeRuns.willing();
        cut.start(failed.plan(), _ -> {});
        cut.sent(0).done(0).stopped(ReloadEvent.Cause.CRASH, "Reseat closed.").closed();
        ReloadRun run = cut.checkedAgain().run();

        assertEquals(
                "only the settings of connections were asked for",
                EventText.checkedAgain(run.checkedAgain().orElseThrow(), run));
    }

    @Test
    void theMemoryDecidesWhereAReadingShowsNothing() {
        pinned(NEW, running("payroll", NEW));
        Assessment now = rig.session().read();

        assertEquals(List.of(Health.Concern.LAST_RELOAD_FAILED), new Health(now).concerns());
        String state = now.mount(ENGINE).orElseThrow().state().toString();
        assertTrue(
                state.contains("Its connection payroll couldn’t open on bao-0")
                        && state.contains(CAUSE),
                state);
    }

    @Test
    void theOtherConnectionIsLeftSetUntilThePinIsBack() throws JournalException {
        rig.pass(Duration.ofDays(400));
        Session job = rig.session();
        assertEquals(List.of(ENGINE), job.chooseDue());

        HistoryCheck check = job.historyChecks(rig.plan(ENGINE.value())).getFirst();
        assertEquals(HistoryCheck.Code.LEFT_SET, check.code());
        assertTrue(check.text().contains(BILLING.toString()), check::text);
    }

    @Test
    void aReloadOfTheEngineNamesTheFailureAndOpensThatConnection() {
        ReloadPlan plan = rig.plan(ENGINE.value());

        assertTrue(plan.failedBefore().getFirst().text().contains("for " + PAYROLL));
        assertEquals(
                List.of(PAYROLL),
                plan.connections().stream()
                        .filter(PlannedConnection::failed)
                        .map(PlannedConnection::config)
                        .toList());
    }

    @Test
    void theSameJobBeginsWithThatConnection() {
        Assessment now = rig.session().read();
        List<DatabaseConnection> all =
                now.snapshot().databases().known().orElseThrow().connections();
        ReloadPlan again =
                rig.plan(
                        ChoiceBuilder.of(
                                ChoiceBuilder.move(
                                        row(NEW),
                                        all,
                                        Optional.of(NEW.version()),
                                        now.failedConnections())));

        assertEquals(
                PAYROLL.toString(),
                ((Step.MoveConnection) again.steps().getFirst()).subject(again));
    }

    /// Records that the same job fails at that connection again. The pin has moved already.
    private NextSteps afterTheSameJob(Connections.Config... all) throws JournalException {
        Answer error = new Answer.Failed(500, CAUSE, List.of());
        ReloadRun again =
                rig.record(
                        rig.plan(
                                ChoiceBuilder.of(
                                        new Connections("pg", NEW.version(), List.of(all)))),
                        r ->
                                checked(r.sent(0).answered(0, error), State.CANNOT_CONNECT, CAUSE)
                                        .closed());
        Session session = rig.session();
        return session.nextSteps(RunSeries.of(again), session.read());
    }

    @Test
    void theSameJobStillLeadsBackToTheVersionThatTheOthersRun() throws JournalException {
        Connections back =
                new Connections("pg", OLD.version(), List.of(PAYROLL), List.of(), List.of(), true);
        assertEquals(
                new Recommendation.Plan(
                        new NextConnectionMove(NextStep.Kind.GO_BACK, back, Optional.empty())),
                afterTheSameJob(PAYROLL, BILLING).best());
    }

    @Test
    void withoutAWayBackTheCauseHasToBeRemoved() throws JournalException {
        pinned(NEW, running("payroll", NEW));
        assertEquals(
                List.of(ManualStep.Kind.REMOVE_CAUSE),
                afterTheSameJob(PAYROLL).beforeCheck().stream().map(ManualStep::kind).toList());
    }

    @Test
    void continuingBeginsWithItToo() {
        NextConnectionMove rest =
                NextConnectionMove.after(failed, Optional.empty()).stream()
                        .filter(m -> m.kind() == NextStep.Kind.CONTINUE)
                        .findFirst()
                        .orElseThrow();
        assertEquals(List.of(PAYROLL, BILLING), rest.target().connections());
    }

    @Test
    void itEndsWhenAReloadFindsItConnecting() throws JournalException {
        reloadFinds(State.STARTS);
        assertEquals(List.of("payroll: " + CAUSE + "."), remembered());
        reloadFinds(State.CONNECTS);
        assertEquals(List.of(), remembered());
    }

    @Test
    void theReloadOfItsEngineCanBeRetriedAlthoughACheckFindsThePluginStarting()
            throws JournalException {
        ReloadRun down = reloadFinds(State.CANNOT_START);
        ConnectionResult starts =
                new ConnectionResult(PAYROLL, "pg", NEW.version(), State.STARTS, "");
        long next = down.newest().orElseThrow().number() + 1;
        ReloadEvent check =
                new ReloadEvent.ConnectionsChecked(
                        next, rig.clock.now(), ENGINE, "bao-0", List.of(starts), "");
        CheckedRun after =
                new CheckedRun(
                        RunSeries.of(down.after(check)), List.of(check), rig.session().read());

        assertEquals(1, after.choices(NextStep.Kind.RETRY, Pace.CAREFUL).size());
    }

    @Test
    void itEndsWithAnotherVersionOrWhenItIsGone() {
        pinned(OLD, running("payroll", NEW));
        assertEquals(1, remembered().size(), "a pin alone changes nothing");
        pinned(OLD, running("payroll", OLD));
        assertEquals(List.of(), remembered());
        pinned(NEW, running("billing", OLD));
        assertEquals(List.of(), remembered());
    }

    private ReloadPlan move(Connections.Config... all) {
        return rig.plan(ChoiceBuilder.of(new Connections("pg", NEW.version(), List.of(all))));
    }

    private NextSteps next(ReloadRun run) {
        Session session = rig.session();
        return session.nextSteps(RunSeries.of(run), session.read());
    }

    private String unread() {
        return new UnreadParts(rig.session().read()).all().toString();
    }

    @Test
    void afterTheWayBackTheSameMoveNamesTheFailureAndBeginsWithThatConnection() {
        pinned(OLD, running("billing", OLD), running("payroll", OLD));

        ReloadPlan again = move(BILLING, PAYROLL);

        assertTrue(again.failedBefore().getFirst().text().contains(CAUSE));
        assertEquals(
                PAYROLL.toString(), ((Step.MoveConnection) again.steps().get(1)).subject(again));
    }

    @Test
    void aLostAnswerIsNamedAndRetriedOnce() throws JournalException {
        reloadFinds(State.CONNECTS);
        Consumer<FakeRuns> loses =
                r -> {
                    r.sent(0).answered(0, RecordedCalls.LOST).closed();
                    r.checkedAgain();
                };

        ReloadRun first = rig.record(move(BILLING), loses);
        pinned(NEW, running("billing", NEW));

        assertTrue(unread().contains("no answer to the reload of " + BILLING), this::unread);
        assertEquals(NextStep.Kind.RETRY, next(first).recommended().orElseThrow().kind());
        assertEquals(new Recommendation.Check(), next(rig.record(move(BILLING), loses)).best());
        rig.pass(Duration.ofDays(1));
        assertFalse(
                rig.plan(ENGINE.value()).connections().getFirst().failed(),
                "no reset is demanded any more");
    }

    @Test
    void continuingSkipsAConnectionOnlyAfterItsSecondLostAnswer() throws JournalException {
        reloadFinds(State.CONNECTS);
        rig.databases(
                new Catalog(List.of(row(OLD), row(NEW)), List.of()),
                running("billing", OLD),
                running("payroll", OLD));

        ReloadRun lost =
                rig.record(
                        move(PAYROLL, BILLING),
                        r -> r.sent(0).answered(0, RecordedCalls.LOST).closed());

        NextConnectionMove rest = NextConnectionMove.after(lost, Optional.empty()).getLast();
        assertEquals(NextStep.Kind.CONTINUE, rest.kind());
        assertEquals(List.of(PAYROLL, BILLING), rest.target().connections());

        ReloadRun twice =
                rig.record(
                        move(PAYROLL, BILLING),
                        r -> r.sent(0).answered(0, RecordedCalls.LOST).closed());
        assertEquals(
                Optional.of(PAYROLL),
                NextConnectionMove.after(twice, Optional.empty()).getLast().without());
    }

    @Test
    void aReloadThatIsCutOffBeforeItHasTriedANewVersionIsNamed() throws JournalException {
        rig.record(rig.plan(ENGINE.value()), r -> r.sent(0).done(0).seen(0, 0, Example.builtin()));
        pinned(NEW, running("billing", NEW));

        assertTrue(unread().contains("no answer to the reload of " + BILLING), this::unread);
    }

    @Test
    void theReloadOfAnotherEngineWouldSpreadTheFailure() {
        MountPath other = new MountPath("reports/");
        rig.put(Example.mount(other.value(), Databases.ENGINE, Example.builtin()));
        pinned(
                NEW,
                running("payroll", NEW),
                new DatabaseConnection(other, "sales", "pg", "", OLD.version()));
        Session session = rig.session();
        session.read();

        assertTrue(session.alarming(rig.plan(other.value()), true));
        assertFalse(session.alarming(rig.plan(ENGINE.value()), true));
    }

    @Test
    void aGoodMoveEndsTheFailureOfAConnectionThatTheServerNeverTests() throws JournalException {
        pinned(
                NEW,
                new DatabaseConnection(ENGINE, "payroll", "pg", "", NEW.version(), false, null));
        assertEquals(1, remembered().size());

        rig.record(move(PAYROLL), r -> checked(r.sent(0).done(0), State.UNTESTED, "").closed());

        assertEquals(List.of(), remembered());
    }

    @Test
    void aFailureInAChildNamespaceIsANoteInItsParentForADay() throws JournalException {
        reloadFinds(State.CONNECTS);
        Session root = rig.session();
        Session team = root.next(root.connection().in(new Namespace("team")));
        rig.record(
                team.draft(team.read(), rig.choice(Pace.CAREFUL, ENGINE.value())),
                r -> checked(r.sent(0).done(0), State.CANNOT_CONNECT, CAUSE).closed());

        assertEquals(
                "team/" + PAYROLL,
                rig.session().read().failures().old().getFirst().subject(Namespace.ROOT));
        rig.pass(Duration.ofDays(1));
        assertEquals(List.of(), rig.session().read().failures().old());
    }

    @Test
    void aConnectionThatMayWorkIsNotLedBackToAVersionThatHasFailedOnIt() throws JournalException {
        ReloadRun first =
                rig.record(
                        rig.plan(
                                ChoiceBuilder.of(
                                        new Connections("pg", OLD.version(), List.of(PAYROLL)))),
                        r -> {
                            r.sent(0).done(0).sent(1).answered(1, RecordedCalls.LOST).closed();
                            r.checkedAgain();
                        });
        pinned(OLD, running("payroll", OLD));
        ReloadRun retry =
                rig.record(
                        rig.plan(
                                ChoiceBuilder.of(
                                        next(first).recommended().orElseThrow().step(),
                                        Pace.CAREFUL)),
                        r -> {
                            r.sent(0).answered(0, RecordedCalls.LOST).closed();
                            r.checkedAgain();
                        });

        assertEquals(new Recommendation.Check(), next(retry).best());
    }

    @Test
    void aConnectionThatIsDownLosesNothingByGoingBack() throws JournalException {
        Answer error = new Answer.Failed(500, CAUSE, List.of());
        ReloadRun run =
                rig.record(
                        rig.plan(
                                ChoiceBuilder.of(
                                        new Connections("pg", OLD.version(), List.of(PAYROLL)))),
                        r ->
                                checked(
                                                r.sent(0).done(0).sent(1).answered(1, error),
                                                State.CANNOT_CONNECT,
                                                CAUSE)
                                        .closed());
        pinned(OLD, running("payroll", OLD));

        assertEquals(NextStep.Kind.GO_BACK, next(run).recommended().orElseThrow().kind());
    }

    @Test
    void onlyWhileThePinStaysDoesARetryChangeNoSetting() {
        FailedReload failure = rig.session().read().failedConnections().getFirst();
        assertTrue(Repair.retryKeepsSettings(failure, rig.session().read()));

        pinned(OLD);

        assertFalse(Repair.retryKeepsSettings(failure, rig.session().read()));
    }

    @ParameterizedTest
    @CsvSource({
        "CANNOT_START, fork/exec /p/pg: permission denied, 1",
        "CANNOT_START, no license, 1",
        "CANNOT_CONNECT, no wallet, 1",
        "CANNOT_START, plugin not found in the catalog, 0"
    })
    void aCureAsksOnceForTheOtherNodesIfItsCauseCanLieThere(State state, String error, int times)
            throws JournalException {
        if (state == State.CANNOT_START) {
            pinned(
                    NEW,
                    running("billing", OLD),
                    new DatabaseConnection(ENGINE, "payroll", "pg", "", null));
        }
        ReloadRun run =
                rig.record(
                        rig.plan(ENGINE.value()),
                        r ->
                                checked(
                                                r.sent(0).done(0).seen(0, 0, Example.builtin()),
                                                state,
                                                error)
                                        .closed());
        Session session = rig.session();
        CheckedRun after = new CheckedRun(session.series(run), List.of(), session.read());

        String printed =
                new CommandUser(folder)
                        .run(host -> PrintedSteps.asText(host, session, after))
                        .out();

        List<String> steps = printed.lines().filter(line -> line.matches(" +\\d\\. .*")).toList();
        assertTrue(steps.getFirst().contains("pg v2.0.0"), printed);
        assertEquals(
                times,
                steps.stream().filter(step -> step.contains("Check every node")).count(),
                printed);
        assertEquals(
                times > 0, after.advice(session).steps().toString().contains("Check every node"));
    }
}
