package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MissedMoves;
import dev.reseat.vault.snapshot.OtherTables;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A connection of `db/` can't open, as a reading or the history shows.
class DeadConnectionTest {
    private static final MountPath ENGINE = new MountPath("db/");
    private static final List<Plugin> ROWS =
            List.of(
                    new Plugin(PluginType.DATABASE, "pg", OLD, false, ""),
                    new Plugin(PluginType.DATABASE, "pg", NEW, false, ""),
                    new Plugin(PluginType.DATABASE, "mysql", Example.builtin(), true, ""));
    private static final Catalog CATALOG = new Catalog(ROWS, List.of());
    private static final Catalog PINNED =
            new Catalog(ROWS, List.of(new Catalog.Pin(PluginType.DATABASE, "pg", NEW.version())));
    private static final DatabaseConnection DEAD =
            new DatabaseConnection(ENGINE, "dead", "pg", OLD.version(), null);
    private static final DatabaseConnection OPEN =
            new DatabaseConnection(ENGINE, "open", "pg", OLD.version(), OLD.version());
    private static final DatabaseConnection BUILTIN =
            new DatabaseConnection(ENGINE, "plain", "mysql", "", null);
    private static final List<Health.Concern> FAILED = List.of(Health.Concern.LAST_RELOAD_FAILED);

    @TempDir private Path folder;

    @SuppressWarnings("NullAway.Init")
    private FailureRig rig;

    private void open(ServerTraits server, Catalog catalog, DatabaseConnection... all)
            throws JournalException {
        rig = new FailureRig(folder, server);
        Stream.of("billing/", "crm/", "payroll/").forEach(rig::remove);
        enableEngine("database_1");
        rig.databases(catalog, all);
    }

    private void enableEngine(String accessor) {
        rig.put(new Mount(ENGINE, Databases.ENGINE, accessor, "", "", Example.builtin(), ""));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private List<Health.Concern> concerns() {
        return new Health(rig.session().read()).concerns();
    }

    private NextSteps advice() {
        Session session = rig.session();
        return session.advice(session.read(), true).getFirst().steps();
    }

    private ReloadEvent refused(DatabaseConnection c, String version, long number) {
        ConnectionResult result =
                new ConnectionResult(
                        new Connections.Config(ENGINE, c.name()),
                        c.plugin(),
                        version,
                        State.CANNOT_CONNECT,
                        "no login");
        return new ReloadEvent.ConnectionsChecked(
                number, rig.clock.now(), ENGINE, "bao-0", List.of(result), "");
    }

    private void reloadFailsFor(DatabaseConnection c) throws JournalException {
        rig.record(
                rig.plan(ENGINE.value()),
                run ->
                        run.sent(0)
                                .done(0)
                                .seen(0, 0, Example.builtin())
                                .then(n -> refused(c, c.version(), n))
                                .closed());
        rig.pass(Duration.ofMinutes(1));
    }

    @Test
    void itFailsTheCheckAndItsStepIsNoReload() throws JournalException {
        DatabaseConnection due =
                new DatabaseConnection(ENGINE, "due", "pg", NEW.version(), OLD.version());
        open(Example.VAULT_1_20, CATALOG, DEAD, OPEN, due);

        assertEquals(List.of(Health.Concern.CONNECTION_CANNOT_START), concerns());
        assertEquals(List.of(), advice().offers());
        assertTrue(advice().first().getFirst().text().contains("db/ › dead"));
        assertEquals(List.of(), DueReloads.mounts(rig.session().read()));
        assertEquals(List.of(), Databases.withUnseenBuild(rig.session().read(), _ -> true));
    }

    @Test
    void theFailureOfAnotherConnectionBringsNoReloadEither() throws JournalException {
        open(Example.VAULT_1_20, CATALOG, DEAD, BUILTIN);
        reloadFailsFor(BUILTIN);
        assertEquals(List.of(), advice().offers());
    }

    @Test
    void itsOwnFailureHasTheServersWordsAndComesFirst() throws JournalException {
        open(Example.VAULT_1_20, CATALOG, DEAD);
        reloadFailsFor(DEAD);
        assertEquals(FAILED, concerns());
    }

    @Test
    void aConnectionWithoutAVersionOfItsOwnRaisesNoAlarm() throws JournalException {
        open(Example.VAULT_1_20, CATALOG, OPEN, BUILTIN);
        assertEquals(List.of(), concerns());

        rig.databases(PINNED, new DatabaseConnection(ENGINE, "older", "pg", "", null));
        assertEquals(List.of(), concerns());
    }

    @Test
    void openBaoNamesNoRunningVersionSoNoLoginIsVouchedFor() throws JournalException {
        open(Example.BAO_2_7, CATALOG, DEAD);
        assertEquals(List.of(), concerns());
        assertTrue(new Health(rig.session().read()).hasDatabaseLogins());

        rig.databases(CATALOG);
        assertFalse(new Health(rig.session().read()).hasDatabaseLogins());
    }

    @Test
    void noLoginOfAnotherNamespaceIsVouchedForEither() throws JournalException {
        open(Example.BAO_2_7, CATALOG);
        Assessment now = rig.session().read();
        OtherTables.Listed engine =
                new OtherTables.Listed(
                        new MountLocation(new Namespace("team/"), ENGINE),
                        now.mount(ENGINE).orElseThrow().mount());
        ExternalMounts withTeam =
                new ExternalMounts(
                        List.of(),
                        List.of(),
                        Map.of(),
                        0,
                        Set.of(),
                        List.of(),
                        MissedMoves.NONE,
                        new OtherTables(List.of(engine), List.of(), List.of()));

        assertTrue(
                new Health(Assessment.of(now.snapshot().withExternal(Example.known(withTeam))))
                        .hasDatabaseLogins());
    }

    @Test
    void theFailureOfABuiltinsConnectionStandsUntilItsEngineIsSetUpAgain() throws JournalException {
        open(Example.VAULT_1_20, CATALOG, BUILTIN);
        reloadFailsFor(BUILTIN);
        assertEquals(FAILED, concerns());

        enableEngine("database_2");
        assertEquals(List.of(), concerns());
        assertFalse(rig.plan(ENGINE.value()).connections().getFirst().failed());
    }

    @Test
    void aNewEngineInheritsNoFailureOfAMoveEither() throws JournalException {
        Catalog before =
                new Catalog(
                        ROWS, List.of(new Catalog.Pin(PluginType.DATABASE, "pg", OLD.version())));
        open(Example.VAULT_1_20, before, OPEN);
        ReloadPlan move =
                rig.plan(
                        ChoiceBuilder.of(
                                new Connections(
                                        "pg",
                                        NEW.version(),
                                        List.of(new Connections.Config(ENGINE, "open")))));
        Answer error = new Answer.Failed(500, "no login", List.of());
        rig.record(
                move,
                run ->
                        run.sent(0)
                                .done(0)
                                .sent(1)
                                .answered(1, error)
                                .then(n -> refused(OPEN, NEW.version(), n))
                                .closed());
        rig.databases(PINNED, new DatabaseConnection(ENGINE, "open", "pg", "", NEW.version()));
        assertEquals(FAILED, concerns());

        enableEngine("database_2");
        assertEquals(List.of(), concerns());
    }
}
