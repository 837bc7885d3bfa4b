package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.reload.run.PageButtons;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Only the active node tries the plugin of a database connection, so a cure has to cover the others.
class ConnectionCuresTest {
    private static final String NO_START =
            "error creating database object: invalid database version: ";
    private static final String NOT_EXECUTABLE = "fork/exec /p/pg: permission denied";
    private static final MountPath ENGINE = new MountPath("db/");
    private static final Connections.Config MAIN = new Connections.Config(ENGINE, "main");

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void open() throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
        Stream.of("billing/", "crm/", "payroll/").forEach(rig::remove);
        rig.put(Example.mount(ENGINE.value(), Databases.ENGINE, Example.builtin()));
        List<Plugin> rows =
                Stream.of(OLD, NEW)
                        .map(build -> new Plugin(PluginType.DATABASE, "pg", build, false, ""))
                        .toList();
        rig.databases(
                new Catalog(rows, List.of()),
                new DatabaseConnection(ENGINE, "main", "pg", OLD.version(), OLD.version()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private ReloadRun moveFails(String error) throws JournalException {
        return rig.record(
                rig.plan(ChoiceBuilder.of(new Connections("pg", NEW.version(), List.of(MAIN)))),
                r -> r.sent(0).answered(0, new Answer.Failed(400, error, List.of())).closed());
    }

    private String printed(ReloadRun run) {
        Session session = rig.session();
        CheckedRun after = new CheckedRun(session.series(run), List.of(), session.read());
        return new CommandUser(folder).run(host -> PrintedSteps.asText(host, session, after)).out();
    }

    private void inPods() {
        Tunnel.Kubernetes pods = new Tunnel.Kubernetes("prod", "vault", "bao-0");
        rig.nodes(
                Example.threeNodes().stream()
                        .map(n ->
                                n.routed(
                                        new NodeAddress(
                                                "https://" + pods.hostOf(n.name()) + ":8200"),
                                        Node.Way.OWN))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        NOT_EXECUTABLE + ", On bao-0: chmod 755 /p/pg, 1",
        "checksums did not match, sha256sum of the file of pg v2.0.0, 1",
        "error reading from server: EOF, Read the server’s log on bao-0, 1",
        "no license, Look for the cause in the server log of bao-0, 1",
        "plugin not found in the catalog, choose a version that the catalog has, 0",
        "plugin version mismatch, Register it with the version that it reports, 0"
    })
    void aMoveWhosePluginDoesNotStartNamesTheCure(String error, String cure, int otherNodes)
            throws JournalException {
        String printed = printed(moveFails(NO_START + error));

        assertTrue(printed.contains(cure), printed);
        assertEquals(otherNodes, printed.split("Check every node", -1).length - 1, printed);
        assertFalse(
                printed.matches("(?si).*reload the mount.*"),
                "that would close all its connections");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "connect: connection refused",
                "permission denied for database app",
                "lstat /etc/ssl/pg.key: no such file or directory"
            })
    void aDatabaseThatCannotBeUsedGetsNoCureForFiles(String error) throws JournalException {
        ReloadRun run = moveFails("error creating database object: unable to initialize: " + error);

        String cure =
                "pg v2.0.0 starts, but can’t connect. Check that the database is up and accepts the login, and read the server’s message.";
        assertEquals(cure, run.verdict().orElseThrow().beside());
        Session session = rig.session();
        Assessment now = session.read();
        String page = PageButtons.of(run, now, session.nextSteps(session.series(run), now)).text();
        assertTrue(page.contains("1. " + cure), page);
    }

    @Test
    void anErrorThatIsNotTheDatabasesSendsNobodyToCheckIt() throws JournalException {
        assertEquals("", moveFails("failed to persist the entry").verdict().orElseThrow().beside());
    }

    @Test
    void aMoveInPodsNamesTheImage() throws JournalException {
        inPods();

        String printed = printed(moveFails(NO_START + NOT_EXECUTABLE));

        assertTrue(printed.contains("in the image or init container"), printed);
    }

    @Test
    void theStepBeforeAnEnginesRetryInPodsNamesTheImage() throws JournalException {
        inPods();
        rig.databases(
                rig.session().read().snapshot().catalog().known().orElseThrow(),
                new DatabaseConnection(ENGINE, "main", "pg", OLD.version(), null));
        ConnectionResult down =
                new ConnectionResult(
                        MAIN,
                        "pg",
                        OLD.version(),
                        ConnectionResult.State.CANNOT_START,
                        NOT_EXECUTABLE);
        ReloadRun run =
                rig.record(
                        rig.plan(ENGINE.value()),
                        r ->
                                r.sent(0)
                                        .done(0)
                                        .seen(0, 0, Example.builtin())
                                        .then(n ->
                                                new ReloadEvent.ConnectionsChecked(
                                                        n,
                                                        rig.clock.now(),
                                                        ENGINE,
                                                        "bao-0",
                                                        List.of(down),
                                                        ""))
                                        .closed());
        Session session = rig.session();

        String step =
                session.nextSteps(session.series(run), session.read()).first().getFirst().text();

        assertTrue(step.contains("in the image or init container"), step);
    }
}
