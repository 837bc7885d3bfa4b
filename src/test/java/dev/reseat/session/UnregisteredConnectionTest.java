package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.MountState;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                        .startsWith("Register pg " + GONE + ", or move db/ › main"));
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

    @Test
    void afterAForcedReloadTheRetryWaitsForTheVersion() throws JournalException {
        rig.databases(CATALOG, MAIN);
        ConnectionResult down =
                new ConnectionResult(
                        new ReloadTarget.Connections.Config(ENGINE, "main"),
                        "pg",
                        GONE,
                        ConnectionResult.State.CANNOT_START,
                        "plugin not found in the catalog");
        rig.record(
                rig.plan("db/"),
                r ->
                        r.sent(0)
                                .done(0)
                                .seen(0, 0, Example.builtin())
                                .then(i ->
                                        new ReloadEvent.ConnectionsChecked(
                                                i,
                                                rig.clock.now(),
                                                ENGINE,
                                                "bao-0",
                                                List.of(down),
                                                ""))
                                .closed());
        assertEquals(List.of(), advice().offers());
        MountState state = rig.session().read().mount(ENGINE).orElseThrow().state();
        assertTrue(
                state instanceof MountState.NoCatalogRow(String why)
                        && why.contains("main went down"));

        Plugin again = new Plugin(PluginType.DATABASE, "pg", Plans.OLD, false, "");
        rig.databases(new Catalog(List.of(again, NEWER), List.of()), MAIN);
        assertEquals(NextStep.Kind.RETRY, advice().recommended().orElseThrow().kind());
    }

    @Test
    void aPinWins() {
        Catalog.Pin pin = new Catalog.Pin(PluginType.DATABASE, "pg", Plans.NEW.version());
        assertEquals(List.of(), concerns(new Catalog(List.of(NEWER), List.of(pin)), MAIN));
    }

    @Test
    void whatIsUnreadProvesNothing() {
        assertEquals(List.of(), concerns(Catalog.withoutPins(List.of(NEWER), "denied"), MAIN));
        assertEquals(List.of(), concerns(CATALOG, DatabaseConnection.named(ENGINE, "main")));
        rig.shown = s -> s.withCatalog(new Part.Awaited<>());
        assertEquals(List.of(), concerns(CATALOG, MAIN));
    }

    @Test
    void aBuiltinsConnectionPassesUnlessThatBuiltinIsGone() {
        Plugin builtin = new Plugin(PluginType.DATABASE, "pg", Example.builtin(), true, "");
        DatabaseConnection plain = new DatabaseConnection(ENGINE, "main", "pg", "", null);

        assertEquals(List.of(), concerns(new Catalog(List.of(builtin, NEWER), List.of()), plain));
        assertEquals(ALARM, concerns(CATALOG, plain));
    }
}
