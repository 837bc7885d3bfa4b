package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MountState;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The connection `main` is set to a version that has left the catalog.
class UnregisteredConnectionTest {
    private static final MountPath ENGINE = new MountPath("db/");
    private static final String GONE = Plans.OLD.version();
    private static final Plugin NEWER = new Plugin(PluginType.DATABASE, "pg", Plans.NEW, false, "");
    private static final Catalog CATALOG = new Catalog(List.of(NEWER), List.of());
    private static final DatabaseConnection MAIN =
            new DatabaseConnection(ENGINE, "main", "pg", GONE, null);
    private static final List<Health.Concern> ALARM = List.of(Health.Concern.NOT_IN_CATALOG);

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void open() throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
        Stream.of("billing/", "crm/", "payroll/").forEach(rig::remove);
        rig.put(Example.mount(ENGINE.value(), Databases.ENGINE, Example.builtin()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private List<Health.Concern> concerns(Catalog catalog, DatabaseConnection... connections) {
        rig.databases(catalog, connections);
        return new Health(rig.session().read()).concerns();
    }

    private static DatabaseConnection running(String version) {
        return new DatabaseConnection(ENGINE, "main", "pg", GONE, version);
    }

    private NextSteps advice() {
        Session session = rig.session();
        return session.advice(session.read(), true).getFirst().steps();
    }

    @Test
    void itFailsTheCheckAndOnlyAManualStepHelps() {
        assertEquals(ALARM, concerns(CATALOG, MAIN));
        assertEquals(List.of(), advice().offers());
        assertTrue(
                advice().first()
                        .getFirst()
                        .text()
                        .startsWith(
                                "The catalog lacks pg "
                                        + GONE
                                        + ". Register it, or move db/ › main"));
    }

    @Test
    void itsEngineIsNotDueForAnotherConnection() {
        DatabaseConnection due =
                new DatabaseConnection(ENGINE, "due", "pg", Plans.NEW.version(), GONE);
        assertEquals(List.of(Health.Concern.DUE), concerns(CATALOG, due));

        assertEquals(ALARM, concerns(CATALOG, due, MAIN));
        assertEquals(List.of(), advice().offers());
        assertEquals(ALARM, DueReloads.remaining(new Health(rig.session().read())));

        rig.databases(CATALOG, MAIN);
        assertEquals(List.of(), DueReloads.remaining(new Health(rig.session().read())));
    }

    /// Records a reload of their engines, after which these connections don't start.
    private void reloadTakesDown(DatabaseConnection... all) throws JournalException {
        rig.databases(CATALOG, all);
        String[] engines = Stream.of(all).map(c -> c.engine().value()).toArray(String[]::new);
        rig.record(
                rig.plan(rig.choice(Pace.TOGETHER, engines)),
                run -> {
                    run.sent(0).done(0);
                    for (int m = 0; m < all.length; m++) {
                        DatabaseConnection c = all[m];
                        run.seen(m, 0, Example.builtin()).then(number -> down(c, number));
                    }
                    run.closed();
                });
    }

    private ReloadEvent down(DatabaseConnection c, long number) {
        ConnectionResult result =
                new ConnectionResult(
                        new ReloadTarget.Connections.Config(c.engine(), c.name()),
                        c.plugin(),
                        c.version(),
                        ConnectionResult.State.CANNOT_START,
                        "no plugin");
        return new ReloadEvent.ConnectionsChecked(
                number, rig.clock.now(), c.engine(), "bao-0", List.of(result), "");
    }

    @Test
    void anotherEngineKeepsItsRetry() throws JournalException {
        MountPath other = new MountPath("other/");
        rig.put(Example.mount(other.value(), Databases.ENGINE, Example.builtin()));
        reloadTakesDown(
                MAIN, new DatabaseConnection(other, "app", "pg", Plans.NEW.version(), null));

        assertEquals(
                List.of(other), ((NextStep) advice().recommended().orElseThrow().step()).mounts());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theVersionComesBeforeARestartOrStepDown(int nodes) {
        rig.nodes(Example.threeNodes().subList(0, nodes));
        rig.runs("billing/", Plans.NEW);
        rig.rows(ExternalMounts.Row::withCannotSave);
        rig.databases(new Catalog(Plans.ROWS, List.of()), MAIN);

        List<ManualStep> first = advice().first();
        assertTrue(
                first.stream()
                        .takeWhile(m -> !m.text().startsWith("No other node"))
                        .anyMatch(m -> m.text().startsWith("The catalog lacks pg")),
                first::toString);
    }

    @Test
    void onlyALossOfItsOwnPluginOutdatesAConfiguration() {
        Instant read = Instant.EPOCH;
        Instant later = read.plusSeconds(30);
        Plugin unused = new Plugin(PluginType.DATABASE, "mysql", Plans.OLD, false, "");
        Catalog.Pin pin = new Catalog.Pin(PluginType.DATABASE, "pg", Plans.NEW.version());
        Catalog withUnused = new Catalog(List.of(NEWER, unused), List.of()).following(null, read);
        Catalog pinned = new Catalog(List.of(NEWER), List.of(pin)).following(null, read);

        assertFalse(CATALOG.following(withUnused, later).mayHaveLostSince("pg", read));
        assertTrue(CATALOG.following(pinned, later).mayHaveLostSince("pg", read));
        assertTrue(
                CATALOG.following(null, later).mayHaveLostSince("pg", read),
                "the catalog was unread then");
    }

    @Test
    void afterAForcedReloadTheRetryWaitsForTheVersion() throws JournalException {
        reloadTakesDown(MAIN);
        assertEquals(List.of(), advice().offers());
        MountState state = rig.session().read().mount(ENGINE).orElseThrow().state();
        assertTrue(
                state instanceof MountState.NoCatalogRow(String why)
                        && why.contains("main couldn’t open"));

        Plugin again = new Plugin(PluginType.DATABASE, "pg", Plans.OLD, false, "");
        rig.databases(new Catalog(List.of(again, NEWER), List.of()), MAIN);
        assertEquals(NextStep.Kind.RETRY, advice().recommended().orElseThrow().kind());
    }

    @Test
    void aPinWins() {
        Catalog.Pin pin = new Catalog.Pin(PluginType.DATABASE, "pg", Plans.NEW.version());
        assertEquals(
                List.of(),
                concerns(new Catalog(List.of(NEWER), List.of(pin)), running(Plans.NEW.version())));
    }

    @Test
    void whatIsUnreadProvesNothing() {
        assertEquals(
                List.of(), concerns(Catalog.withoutPins(List.of(NEWER), "denied"), running(GONE)));
        assertEquals(List.of(), concerns(CATALOG, DatabaseConnection.named(ENGINE, "main")));
        rig.shown = s -> s.withCatalog(new Part.Awaited<>());
        assertEquals(List.of(), concerns(CATALOG, running(GONE)));
    }

    @Test
    void aBuiltinsConnectionPassesUnlessThatBuiltinIsGone() {
        Plugin builtin = new Plugin(PluginType.DATABASE, "pg", Example.builtin(), true, "");
        DatabaseConnection plain = new DatabaseConnection(ENGINE, "main", "pg", "", null);

        assertEquals(List.of(), concerns(new Catalog(List.of(builtin, NEWER), List.of()), plain));
        assertEquals(ALARM, concerns(CATALOG, plain));
    }
}
