package dev.reseat.app;

import static dev.reseat.app.OpenProgram.stages;
import static dev.reseat.ui.window.fixtures.QuickRobot.fire;
import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.reload.Verdict;
import dev.reseat.session.Scope;
import dev.reseat.ui.reload.model.PlanOptions;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.Node;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Closes a window during a reload, with the complete program and a server that answers the reload only when told to.
@Headless
class DetachedRunTest {
    private static final MountPath CORP = MountPath.auth("corp");
    private static final MountPath PARTNERS = MountPath.auth("corp-partners");

    @TempDir private Path folder;

    @SuppressWarnings("NullAway.Init")
    private PracticeCluster practice;

    @SuppressWarnings("NullAway.Init")
    private HeldServer server;

    @SuppressWarnings("NullAway.Init")
    private OpenProgram program;

    private Stage reloading(BadDay day, MountPath... mounts) throws Exception {
        practice = PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, day);
        server = new HeldServer(practice.activeAddress());
        program = new OpenProgram(folder, Map.of());
        program.signIn(server.address(), practice.token());
        ReloadModel reload = program.app.reload();
        Toolkit.run(() -> {
            // one request for each mount
            reload.options().scopeProperty().set(PlanOptions.SCOPES.indexOf(Scope.GLOBAL));
            program.model().selection().set(Set.of(mounts));
        });
        until(() -> reload.stateProperty().get() instanceof ReloadState.Planning);
        Toolkit.run(() -> {
            reload.review();
            reload.send("");
        });
        until(() -> server.reloads() == 1 && program.showsRequestOut());
        return stages().getFirst();
    }

    @AfterEach
    void close() {
        server.close();
        program.end();
        practice.close();
    }

    /// Closes the window and answers the question if there is one.
    private void close(Stage stage, String answer) {
        Toolkit.run(() -> OpenProgram.close(stage));
        if (!answer.isEmpty()) {
            fire(answer);
        }
        until(() -> !stage.isShowing());
        assertFalse(program.ended.isDone(), "the process stays for the answer");
        assertFalse(server.wasCut());
    }

    /// The runs that a new start would tell the user about.
    private List<Verdict.Word> toldAtTheNextStart() {
        App next = OpenProgram.app(folder, Map.of(), Runnable::run);
        try {
            return next.runs().leftBehind(Assertions::fail).stream()
                    .map(r -> r.verdict().orElseThrow().word())
                    .toList();
        } finally {
            next.close();
        }
    }

    @Test
    void theProgramEndsAfterTheAnswerAndTheNextStartHasNothingToTell() throws Exception {
        Stage stage = reloading(BadDay.ALL_WELL, CORP);
        close(stage, "");
        server.letGo();
        until(program.ended::isDone);
        assertEquals(List.of(), toldAtTheNextStart());
    }

    @Test
    void theNextStartTellsWhatEndedBadlyAndLooksAtTheLastServer() throws Exception {
        Stage stage = reloading(BadDay.ANSWER_LOST, CORP);
        // Otherwise it would look for the result for 15 s.
        program.app.reload().stopWatching();
        close(stage, "");
        server.letGo();
        until(program.ended::isDone);
        program = new OpenProgram(folder, Map.of());
        until(() -> banner(stages().getFirst()).contains("ended: unknown."));
        Node address = stages().getFirst().getScene().lookup("#connect-address");
        until(() -> String.valueOf(address.getAccessibleHelp()).contains("OpenBao 2.7.2"));
    }

    @Test
    void aSecondStartMeanwhileShowsTheRunInANewWindow() throws Exception {
        close(reloading(BadDay.ALL_WELL, CORP), "");
        Stage next =
                Toolkit.on(() -> {
                    program.app.handedOver(StartRequest.of(new Options(), Map.of()));
                    return stages().getFirst();
                });
        until(() -> banner(next).contains("continues in the background"));
        server.letGo();
        until(() -> banner(next).contains("ended: verified"));
        assertFalse(program.ended.isDone());
    }

    private static String banner(Stage stage) {
        Node banner = stage.getScene().lookup("#run-left");
        return banner == null ? "" : String.valueOf(banner.getAccessibleText());
    }

    @Test
    void theRestIsSentInTheBackgroundOrNotAtAll() throws Exception {
        close(reloading(BadDay.ALL_WELL, CORP, PARTNERS), "#reload-leave-finish");
        server.letGo();
        until(program.ended::isDone);
        assertEquals(2, server.reloads());
    }

    @Test
    void whoWantsNoMoreToBeSentGetsTheEndOfTheRequestThatIsOut() throws Exception {
        close(reloading(BadDay.ALL_WELL, CORP, PARTNERS), "#reload-leave-stop");
        server.letGo();
        until(program.ended::isDone);
        assertEquals(1, server.reloads());
        assertEquals(List.of(), toldAtTheNextStart(), "it is what the user wanted");
    }
}
