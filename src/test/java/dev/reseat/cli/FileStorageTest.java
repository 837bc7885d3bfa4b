package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.cli.FileStorageServer.Reload;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.history.SqliteJournal;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Verdict;
import dev.reseat.session.Approval;
import dev.reseat.session.JournaledRuns;
import dev.reseat.session.Session;
import dev.reseat.session.StartResult;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server without high availability shows no restart, so nothing tells when a revived mount can save again.
@Execution(ExecutionMode.CONCURRENT)
class FileStorageTest {
    private static final String RELOAD = "reload --plugin lab --yes";
    private static final String UNLESS = "can’t save, unless you have restarted the server since";

    @AutoClose private final FileStorageServer server = new FileStorageServer();
    @TempDir private Path folder;

    @BeforeEach
    void start() throws IOException {
        server.start();
    }

    private Result run(String line) {
        return new CommandUser(folder).at(server.address(), server.token()).json(line);
    }

    @Test
    void theAdvisedReloadMakesItANoteUntilTheNextRevival() {
        Result revived = run(RELOAD).ends(3).says("can’t save anything");
        assertEquals("CHECK", revived.text("/next/0/kind"));
        assertEquals("RESTART_SERVER", revived.text("/next/0/before/0/kind"));
        assertTrue(
                revived.text("/next/0/before/1/command")
                        .contains("reload --mount billing/ --mount crm/"));
        assertEquals(List.of("CANNOT_SAVE"), run("status --check").ends(3).texts("/concerns"));

        assertTrue(
                run("reload --mount billing/ --yes")
                        .ends(0)
                        .text("/verdict/beside")
                        .contains(UNLESS));
        Result half = run("status --check").ends(3).says("billing/ " + UNLESS);
        assertEquals("CANNOT_SAVE", half.text("/mounts/1/state"));
        run("reload --plugin lab --to v1.1.0 --yes").ends(0);
        run("status --check").ends(0).says("crm/ " + UNLESS);

        server.withoutBackends = true;
        run(RELOAD).ends(3);
        run("status --check").ends(3);
    }

    @Test
    void aFirstRevivalCountsWithoutAnAnswer() {
        server.reload = Reload.OUTLASTS_THE_RUN;
        run("reload --mount billing/ --mount crm/ --pace together --yes");
        server.withoutBackends = false;
        assertEquals("CANNOT_SAVE", run("status --check").ends(3).text("/mounts/0/state"));
    }

    @Test
    void aFirstReloadThatStartsNothingIsNoRevival() {
        server.reload = Reload.STARTS_NOTHING;
        run("reload --mount billing/ --mount crm/ --pace together --yes");
        server.withoutBackends = false;
        assertFalse(run("status").texts("/concerns").contains("CANNOT_SAVE"));
    }

    @Test
    void anOldNoteDoesNotHideARevivalWithoutAnAnswer() {
        reloadInASecondOutage(Reload.LOSES_ITS_ANSWER);
        assertEquals(
                List.of("CANNOT_SAVE", "UNREAD"), run("status --check").ends(3).texts("/concerns"));

        server.reload = Reload.WORKS;
        run(RELOAD).ends(0);
        run("status --check").ends(0);
    }

    @Test
    void anOldNoteDoesNotHideARevivalAfterTheLastProbe() {
        reloadInASecondOutage(Reload.OUTLASTS_THE_RUN);
        server.withoutBackends = false;
        assertEquals("CANNOT_SAVE", run("status --check").ends(3).text("/mounts/0/state"));
    }

    @Test
    void aRevivalBesideAFailedMountIsNoGoodReload() {
        server.leader = FileStorageServer.AS_OPENBAO;
        reloadInASecondOutage(Reload.FAILS_FOR_CRM);
        assertEquals("CANNOT_SAVE", run("status --check").ends(3).text("/mounts/0/state"));
    }

    @Test
    void aFailedInitializationIsRememberedForItsMountAlone() {
        server.reload = Reload.FAILS_FOR_CRM;
        run("reload --mount billing/ --mount crm/ --pace together --yes").ends(3);

        Result status = run("status --check").ends(3);
        assertTrue(status.text("/mounts/1/why").contains("no schema"));
        assertEquals("CANNOT_SAVE", status.text("/mounts/1/state"));
        assertTrue(status.texts("/concerns").contains("LAST_RELOAD_FAILED"));
        assertEquals("crm/", status.text("/failedReloads/0/path"));
        assertEquals("", status.text("/failedReloads/1/path"));

        server.reload = Reload.WORKS;
        run(RELOAD).ends(0);
        run("status --check").ends(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"cannot write to storage during setup", "cannot write to readonly storage"})
    void aRefusedWriteIsOnlyCannotSave(String error) {
        server.reload = Reload.FAILS_FOR_CRM;
        server.errorOfCrm = "migration: " + error;
        run("reload --mount billing/ --mount crm/ --pace together --yes").ends(3);

        assertEquals(List.of("CANNOT_SAVE"), run("status --check").ends(3).texts("/concerns"));
    }

    @Test
    void eachLaterResultRepeatsTheNoteOfItsPlan() {
        run(RELOAD)
                .ends(3)
                .says(
                        "it responds again, but can’t save anything until another node becomes active, or the server restarts");
        run(RELOAD).ends(0);

        Result upgrade = run("reload --plugin lab --to v1.1.0 --yes").ends(0);
        assertEquals("VERIFIED", upgrade.text("/verdict/word"));
        assertTrue(upgrade.text("/verdict/beside").contains(UNLESS));
    }

    @Test
    void aReloadThatStartsNothingLeavesItANote() {
        reloadInASecondOutage(Reload.STARTS_NOTHING);
        // The user restores the file, and restarts the server.
        server.withoutBackends = false;
        assertFalse(run("status").says(UNLESS).texts("/concerns").contains("CANNOT_SAVE"));
    }

    private void reloadInASecondOutage(Reload how) {
        run(RELOAD).ends(3);
        run(RELOAD).ends(0);
        server.withoutBackends = true;
        server.reload = how;
        run("reload --mount billing/ --mount crm/ --pace together --yes");
    }

    @Test
    void withoutThatAnswerALaterRunStillFails() {
        run(RELOAD).ends(3);
        server.leader = "";
        run(RELOAD).ends(3).says("can’t save anything");
        server.leader = FileStorageServer.AS_VAULT;
        run("status --check").ends(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {FileStorageServer.AS_VAULT, FileStorageServer.AS_OPENBAO})
    void anOpenConnectionFollowsItsOwnRunsAndThoseOfOthers(String leader) {
        server.leader = leader;
        try (Operator user = signIn();
                Operator other = signIn();
                JournaledRuns runs =
                        new JournaledRuns(
                                () ->
                                        SqliteJournal.open(
                                                folder.resolve("journal.db"),
                                                InstantSource.system()),
                                new WallClock(),
                                Thread::startVirtualThread,
                                new MemoryTemporaryMounts())) {
            Session session = open(user, runs);

            assertEquals(Verdict.Word.PARTIAL, reload(session, runs));
            assertEquals(2, session.read().unsaved());
            assertEquals(Verdict.Word.ACCEPTED, reload(session, runs));
            assertEquals(0, session.read().unsaved());

            server.withoutBackends = true;
            Session command = open(other, runs);
            reload(command, runs);
            // The history is read after the probes, so the next refresh shows it.
            session.read();
            assertEquals(2, session.read().unsaved());
            reload(command, runs);
            session.read();
            assertEquals(0, session.read().unsaved());
        }
    }

    private Operator signIn() {
        return Operator.at(
                new ServerAddress(
                        new NodeAddress(server.address()),
                        Namespace.ROOT,
                        new TlsSettings(null, null),
                        false,
                        Route.USUAL),
                server.token());
    }

    private Session open(Operator user, JournaledRuns runs) {
        Session session =
                Session.open(
                        Example.connection(
                                user.cluster(),
                                "one",
                                Environment.STAGING,
                                new NodeAddress(server.address())),
                        runs,
                        InstantSource.system(),
                        (_, _) -> Optional.empty());
        runs.awaitConnected();
        return session;
    }

    private static Verdict.Word reload(Session session, JournaledRuns runs) {
        ReloadChoice choice =
                new ReloadChoice(
                        new ReloadTarget.OfPlugin(PluginType.SECRET, "lab"),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL);
        StartResult started =
                session.apply(
                        Approval.of(session.plan(choice)), SecretValues.NONE, _ -> {}, () -> true);
        runs.awaitAll();
        session.connection().cluster().clearCaches();
        return assertInstanceOf(StartResult.Begun.class, started)
                .progress()
                .run()
                .verdict()
                .orElseThrow()
                .word();
    }
}
