package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.history.SqliteJournal;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.Directories;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.screen.Eyes;
import dev.reseat.screen.Hands;
import dev.reseat.screen.OnScreen;
import dev.reseat.screen.Shown;
import dev.reseat.screen.XClient;
import dev.reseat.session.Scope;
import dev.reseat.ui.reload.model.PlanOptions;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Presses the window's close button through the X server. Uses the complete program with a journal on disk, and a server
/// that answers a reload only when told to.
@OnScreen
class CloseWindowTest {
    private static final String TITLE = "Reseat";

    private final Hands hands = new Hands();
    private final XClient manager = XClient.another();

    @TempDir private Path folder;

    @SuppressWarnings("NullAway.Init")
    private PracticeCluster practice;

    @SuppressWarnings("NullAway.Init")
    private HeldServer server;

    @SuppressWarnings("NullAway.Init")
    private OpenProgram program;

    @BeforeEach
    void open() throws Exception {
        practice = PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        server = new HeldServer(practice.activeAddress());
        program = new OpenProgram(folder, Map.of());
    }

    @AfterEach
    void close() {
        server.close();
        Eyes.until(
                "the end",
                () -> {
                    if (!program.ended.isDone() && manager.shows(TITLE)) {
                        manager.clickClose(TITLE);
                    }
                    return program.ended.isDone();
                });
        practice.close();
        manager.close();
    }

    private void reload(String... mounts) {
        program.signIn(server.address(), practice.token());
        Toolkit.run(() -> {
            // one request for each mount
            program.app
                    .reload()
                    .options()
                    .scopeProperty()
                    .set(PlanOptions.SCOPES.indexOf(Scope.GLOBAL));
            program.model().selection().set(Stream.of(mounts).map(MountPath::auth).toList());
        });
        press("#reload-review");
        press("#reload-confirm-send");
        Eyes.until("the request is out", () -> server.reloads() == 1 && program.showsRequestOut());
    }

    private static Stage stage() {
        return Toolkit.on(() ->
                (Stage) Shown.look("#reload-leave-stay").orElseThrow().getScene().getWindow());
    }

    private void closeAndBeAsked() {
        manager.clickClose(TITLE);
        Eyes.until("the question", () -> Shown.look("#reload-leave-finish").isPresent());
    }

    private void press(String selector) {
        Eyes.until(selector, () -> Shown.look(selector).isPresent());
        Node button = Toolkit.on(() -> Shown.look(selector).orElseThrow());
        hands.click(button);
    }

    /// The run as the next start finds it.
    private ReloadRun written() {
        try (SqliteJournal journal =
                SqliteJournal.open(
                        new Directories(folder, folder, folder).journalFile(), Clock.systemUTC())) {
            Journal.Summary last = journal.recent(1).getFirst();
            return journal.read(last.run()).orElseThrow().run();
        } catch (Exception e) {
            throw new AssertionError("the journal", e);
        }
    }

    @Test
    void nothingUnderWayClosesAtOnce() {
        program.signIn(server.address(), practice.token());
        manager.clickClose(TITLE);
        Eyes.until("the end", () -> program.ended.getNow(-1) == 0);
        assertFalse(manager.shows(TITLE));
    }

    @Test
    void theLastRequestEndsAndIsWrittenBeforeTheProgramEnds() {
        reload("corp");
        manager.clickClose(TITLE);
        Eyes.until("no window", () -> !manager.shows(TITLE));
        assertFalse(program.ended.isDone(), "the process stays for the answer");
        assertFalse(server.wasCut());
        server.letGo();
        Eyes.until("the end", () -> program.ended.getNow(-1) == 0);
        Verdict verdict = written().verdict().orElseThrow();
        assertEquals(Verdict.Word.VERIFIED, verdict.word(), verdict::sentence);
        assertEquals(1, server.reloads());
    }

    @Test
    void whoClosesWhileMoreWouldBeSentIsAskedUntilTheyAnswer() {
        reload("corp", "corp-partners");
        closeAndBeAsked();
        manager.clickClose(TITLE);
        hands.settled(stage());
        assertTrue(Toolkit.on(() -> Shown.look("#reload-leave-stay").isPresent()));
        assertFalse(server.wasCut(), "a close button is no answer");
        hands.keys(KeyCode.ESCAPE);
        Eyes.until("no question", () -> Shown.look("#reload-leave-stay").isEmpty());
        server.letGo();
        Eyes.until("the verdict", () -> !program.app.reload().stateProperty().get().underWay());
        assertFalse(program.ended.isDone(), "nobody closes it later");
        assertTrue(manager.shows(TITLE));
        assertEquals(2, server.reloads());
    }
}
