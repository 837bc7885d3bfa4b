package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Shipped;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.reload.Verdict;
import dev.reseat.tour.TourStage;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.nio.file.Path;
import java.util.List;
import javafx.application.Platform;
import javafx.scene.control.ButtonBase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Follows *Move to a new version* of the guide on the practice cluster, by its buttons.
@Tag("slow") // waits for what a real server would take
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class MoveInPracticeTest {
    @TempDir private Path folder;

    @BeforeEach
    void toolkit() {
        Toolkit.start();
    }

    @ParameterizedTest
    @CsvSource({"OPENBAO_2_7_2, ONE_NODE_FAILING, copy-program-bao-3", "VAULT_2_0, ALL_WELL, ''"})
    void aProgramOfThisComputerIsRegisteredAndVerified(
            SimulatedServer server, BadDay day, String copy) throws Exception {
        Path program = Shipped.file("corp-sso_v1.1.0", Shipped.elf(Shipped.AMD64, "")).in(folder);
        try (ProgramWindow open = ProgramWindow.show(folder)) {
            App app = open.app();
            Window window = open.window();
            Toolkit.run(() -> {
                window.scene()
                        .addEventFilter(
                                FileQuestion.ASKED,
                                asked -> {
                                    asked.answer(program, 0);
                                    asked.consume();
                                });
                app.model().connect().startPractice(server.id(), day.id());
            });
            TourStage stage =
                    new TourStage(window.stage(), Platform::runLater, app.model(), folder);
            stage.await("the cluster is read", () -> OpenProgram.hasRead(app.model()));
            stage.run(() ->
                    app.model()
                            .selection()
                            .set(List.of(MountPath.auth("corp"), MountPath.auth("corp-ci"))));
            stage.press("reload-version-new");
            stage.press("version-choose");
            stage.press("version-register");
            stage.await(
                    "the plan moves to it",
                    () ->
                            moves(app.reload().stateProperty().get())
                                    && OpenProgram.hasRead(app.model()));
            if (!copy.isEmpty()) {
                stage.press(copy);
                stage.press("reload-rehearse");
                stage.await(
                        "each node has the file",
                        () ->
                                app.reload().stateProperty().get() instanceof ReloadState.Planning p
                                        && !p.plan().fails());
                stage.press("reload-rehearse");
                stage.await("the rehearsal has ended", () -> rehearsed(app));
                stage.await(
                        "it starts everywhere",
                        () ->
                                app.reload().stateProperty().get() instanceof ReloadState.Planning p
                                        && !p.plan().fails());
            }
            confirm(stage, app, window);
            stage.await(
                    "the verdict",
                    () -> app.reload().stateProperty().get() instanceof ReloadState.Ended);
            for (String back : List.of("#reload-next-go-back", "#reload-next-go-back-1")) {
                stage.await(back, () -> window.scene().lookup(back) != null);
            }
            Verdict verdict =
                    app.reload().shownProperty().get().orElseThrow().run().verdict().orElseThrow();
            assertEquals(Verdict.Word.VERIFIED, verdict.word(), verdict::sentence);
        }
    }

    /// Reviews again if the plan changes meanwhile. A refresh reads the new version's file name last, and the plan quotes it.
    private static void confirm(TourStage stage, App app, Window window) throws Exception {
        ReloadModel reload = app.reload();

        stage.await(
                "the run begins",
                () -> {
                    switch (reload.stateProperty().get()) {
                        case ReloadState.Planning _
                                when OpenProgram.hasRead(app.model()) && !reload.planning() ->
                                fire(window, "#reload-review");
                        case ReloadState.Confirming c ->
                                fire(
                                        window,
                                        c.newer().isEmpty()
                                                ? "#reload-confirm-send"
                                                : "#reload-confirm-cancel");
                        case ReloadState.Running _, ReloadState.Ended _ -> {
                            return true;
                        }
                        default -> {}
                    }
                    return false;
                });
    }

    private static void fire(Window window, String id) {
        if (window.scene().lookup(id) instanceof ButtonBase button) {
            button.fire();
        }
    }

    private static boolean rehearsed(App app) {
        return app.reload()
                .rehearsal()
                .newestProperty()
                .get()
                .filter(r -> !r.running())
                .isPresent();
    }

    private static boolean moves(ReloadState state) {
        return state instanceof ReloadState.Planning p
                && "v1.1.0".equals(p.plan().choice().version());
    }
}
