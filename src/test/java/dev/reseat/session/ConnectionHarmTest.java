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
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialRule;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.reload.run.PageButtons;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A plan that is known to harm database connections needs an override, and advice never leads into it unannounced.
class ConnectionHarmTest {
    private static final MountPath EAST = new MountPath("east/");
    private static final MountPath WEST = new MountPath("west/");
    private static final Catalog CATALOG =
            new Catalog(
                    Stream.of(OLD, NEW)
                            .map(build -> new Plugin(PluginType.DATABASE, "pg", build, false, ""))
                            .toList(),
                    List.of());
    private static final DatabaseConnection DEAD =
            new DatabaseConnection(EAST, "dead", "pg", OLD.version(), null);
    private static final String NO_ROOM = "too many connections for role (SQLSTATE 53300)";
    private static final String NO_LOGIN = "password authentication failed for user";

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void open() throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
        Stream.of("billing/", "crm/", "payroll/").forEach(rig::remove);
        Stream.of(EAST, WEST)
                .forEach(e ->
                        rig.put(Example.mount(e.value(), Databases.ENGINE, Example.builtin())));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static DatabaseConnection running(MountPath engine, String name, PluginBuild build) {
        return new DatabaseConnection(engine, name, "pg", build.version(), build.version());
    }

    private static List<Code> risks(ReloadPlan plan) {
        return Approval.risks(plan).stream().map(Check::code).toList();
    }

    private List<Config> many(int count) {
        List<Config> all =
                IntStream.range(0, count).mapToObj(i -> new Config(EAST, "c" + i)).toList();
        rig.databases(
                CATALOG,
                all.stream()
                        .map(c -> running(EAST, c.name(), OLD))
                        .toArray(DatabaseConnection[]::new));
        return all;
    }

    private ReloadPlan move(List<Config> connections, boolean back) {
        return rig.plan(
                ChoiceBuilder.of(
                        new Connections(
                                "pg", NEW.version(), connections, List.of(), List.of(), back)));
    }

    private ReloadEvent checked(long number, MountPath engine, ConnectionResult... results) {
        return new ReloadEvent.ConnectionsChecked(
                number, rig.clock.now(), engine, "bao-0", List.of(results), "");
    }

    private static ConnectionResult refused(MountPath engine, String name, String error) {
        return new ConnectionResult(
                new Config(engine, name), "pg", OLD.version(), State.CANNOT_CONNECT, error);
    }

    private ReloadRun reloadOfWest(ConnectionResult... results) throws JournalException {
        return reloadOfWest(_ -> {}, results);
    }

    private ReloadRun reloadOfWest(Consumer<FakeRuns> later, ConnectionResult... results)
            throws JournalException {
        return rig.record(
                rig.plan(WEST.value()),
                r -> {
                    r.sent(0).done(0).seen(0, 0, Example.builtin());
                    r.then(n -> checked(n, WEST, results)).closed();
                    later.accept(r);
                });
    }

    /// Moves the first connection, and gets an error for the second.
    private ReloadRun moveStopsAt(List<Config> all, String error) throws JournalException {
        ConnectionResult moved =
                new ConnectionResult(all.getFirst(), "pg", NEW.version(), State.CONNECTS, "");
        Answer refusal =
                new Answer.Failed(400, "error creating database object: " + error, List.of());
        return rig.record(
                move(all, false),
                r ->
                        r.sent(0)
                                .done(0)
                                .then(n -> checked(n, EAST, moved))
                                .sent(1)
                                .answered(1, refusal)
                                .closed());
    }

    private NextSteps after(ReloadRun run) {
        Session session = rig.session();
        return session.nextSteps(session.series(run), session.read());
    }

    private String page(ReloadRun run) {
        return PageButtons.of(run, rig.session().read(), after(run)).text();
    }

    private static String manual(NextSteps steps) {
        return String.join(" ", steps.first().stream().map(ManualStep::text).toList());
    }

    @Test
    void aReloadNeedsAnOverrideIfAnOpenConnectionHasTheVersionOfADeadOne() {
        rig.databases(CATALOG, DEAD, running(EAST, "a", OLD), running(WEST, "b", OLD));

        assertEquals(List.of(Code.FAILS_ON_NODE), risks(rig.plan(EAST.value())));
        assertEquals(List.of(Code.FAILS_ON_NODE), risks(rig.plan(WEST.value())));
        assertEquals(List.of(), Databases.withUnseenBuild(rig.session().read(), _ -> true));
    }

    @Test
    void aPinnedConnectionIsDeadFromItsFailureUntilItReportsAVersion() throws JournalException {
        Catalog pinned =
                new Catalog(
                        CATALOG.plugins(),
                        List.of(new Catalog.Pin(PluginType.DATABASE, "pg", OLD.version())));
        DatabaseConnection open = new DatabaseConnection(WEST, "a", "pg", "", OLD.version());
        rig.databases(pinned, open, new DatabaseConnection(WEST, "b", "pg", "", ""));
        assertEquals(List.of(), risks(rig.plan(WEST.value())));

        reloadOfWest(refused(WEST, "b", "").as(State.CANNOT_START, "plugin exited"));
        assertEquals(List.of(Code.FAILS_ON_NODE), risks(rig.plan(WEST.value())));

        rig.databases(pinned, open, new DatabaseConnection(WEST, "b", "pg", "", OLD.version()));
        assertEquals(List.of(), risks(rig.plan(WEST.value())));
    }

    @Test
    void aDeadConnectionHoldsUpNoReloadThatPutsNothingAtStake() {
        DatabaseConnection leaves =
                new DatabaseConnection(WEST, "leaves", "pg", NEW.version(), OLD.version());
        rig.databases(CATALOG, DEAD, running(EAST, "a", NEW), leaves);

        assertEquals(List.of(), risks(rig.plan(EAST.value())));
        assertEquals(List.of(), risks(rig.plan(WEST.value())));
    }

    @Test
    void noRetryIsRecommendedThatTheDeadConnectionOfAnotherEngineWouldStop()
            throws JournalException {
        rig.databases(CATALOG, running(WEST, "b", OLD));
        ReloadRun run = reloadOfWest(refused(WEST, "b", NO_LOGIN));
        assertEquals(Kind.RETRY, after(run).blue().orElseThrow().kind());

        rig.databases(CATALOG, DEAD, running(WEST, "b", OLD));
        assertEquals(List.of(), after(run).offers());
        assertTrue(page(run).contains("east/ › dead can’t start pg"), page(run));
    }

    @Test
    void aMoveOfMoreThan32ConnectionsNeedsAnOverrideButNoWayBackDoes() {
        assertEquals(List.of(), risks(move(many(32), false)));
        assertEquals(List.of(Code.CONNECTIONS_REOPEN), risks(move(many(33), false)));
        assertEquals(List.of(), risks(move(many(33), true)));
    }

    @Test
    void theRestOfALargeMoveAnnouncesItsOverride() throws JournalException {
        ReloadRun run = moveStopsAt(many(35), NO_LOGIN);
        Session session = rig.session();
        CheckedRun checked = new CheckedRun(session.series(run), List.of(), session.read());
        String printed =
                new CommandUser(folder)
                        .run(host -> PrintedSteps.asText(host, session, checked))
                        .out();

        assertEquals(Kind.CONTINUE, after(run).recommended().orElseThrow().kind());
        assertTrue(printed.contains("add: --accept CONNECTIONS_REOPEN"), printed);
        assertTrue(page(run).contains("This move opens 33 connections"), page(run));
    }

    @Test
    void aFullDatabaseNeedsRoomAndNotTheSameReload() throws JournalException {
        rig.databases(CATALOG, running(WEST, "a", OLD), running(WEST, "b", OLD));
        NextSteps steps =
                after(reloadOfWest(refused(WEST, "a", NO_LOGIN), refused(WEST, "b", NO_ROOM)));

        assertEquals(Optional.empty(), steps.recommended());
        assertTrue(manual(steps).contains("no room for another session"), manual(steps));
        assertTrue(manual(steps).contains("refuses its login"), manual(steps));
        assertEquals(1, steps.of(Kind.RETRY).size(), "only a reload ends the failure");
    }

    @Test
    void afterACheckTheReloadFollowsTheStepToMakeRoom() throws JournalException {
        rig.databases(CATALOG, running(WEST, "a", OLD));
        NextSteps steps = after(reloadOfWest(FakeRuns::checkedAgain, refused(WEST, "a", NO_ROOM)));

        assertEquals(Kind.RETRY, steps.recommended().orElseThrow().kind());
        assertTrue(manual(steps).contains("no room for another session"), manual(steps));
    }

    @Test
    void failuresThatTheLimitHasLeftUntriedSendNobodyToLookForACause() throws JournalException {
        rig.databases(CATALOG, running(WEST, "a", OLD), running(WEST, "b", OLD));
        ConnectionResult a = refused(WEST, "a", NO_LOGIN);
        ConnectionResult b = refused(WEST, "b", NO_LOGIN);
        reloadOfWest(a, b);
        rig.pass(Duration.ofMinutes(1));

        NextSteps steps =
                after(reloadOfWest(a.as(State.CONNECTS, ""), b.as(State.UNKNOWN, "limit")));
        assertTrue(steps.recommended().orElseThrow().step().repairs());
        assertEquals("", manual(steps));
    }

    @Test
    void aMoveDoesNotGoOnIntoAFullDatabase() throws JournalException {
        ReloadRun run = moveStopsAt(many(4), NO_ROOM);

        assertEquals(Optional.empty(), after(run).recommended());
        assertTrue(page(run).contains("no room for another session"), page(run));
    }

    @Test
    void aStalePasswordsStepIsAboutTheLogin() throws JournalException {
        rig.databases(CATALOG, running(WEST, "a", OLD));
        String step = manual(after(reloadOfWest(refused(WEST, "a", NO_LOGIN))));

        assertTrue(step.contains("Check the user and password"), step);
        assertFalse(step.contains("database is up"), step);
    }

    @Test
    void anEnginesReloadChecksTheFilesOfItsOpenConnectionsOnly() {
        rig.databases(CATALOG, DEAD, running(EAST, "open", NEW));
        Assessment now = Assessment.of(rig.snapshot().withRights(Example.known(Trials.all())));

        List<Trial> trials = new TrialRule(now, rig.plan(EAST.value())).trials();

        assertEquals(List.of(NEW), trials.stream().map(trial -> trial.change().to()).toList());
    }

    @Test
    void aBuildThatStopsThePlanHidesNoOtherDeadConnection() {
        DatabaseConnection alone = new DatabaseConnection(WEST, "alone", "pg", NEW.version(), null);
        rig.databases(CATALOG, DEAD, running(EAST, "open", OLD), alone);

        ReloadPlan plan = rig.plan(EAST.value(), WEST.value());

        assertEquals(List.of(Code.FAILS_ON_NODE), risks(plan));
        assertTrue(
                plan.checks().stream()
                        .anyMatch(c ->
                                c.code() == Code.CONNECTIONS_MAY_FAIL
                                        && c.text().startsWith("alone in west/")));
    }
}
