package dev.reseat.app;

import static dev.reseat.app.OpenProgram.complete;
import static dev.reseat.app.OpenProgram.stages;
import static dev.reseat.ui.window.fixtures.QuickRobot.fire;
import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.OpenConnection;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A second window in which the copy of the first one's cluster runs.
@Headless
class PracticeCopyTest {
    @TempDir Path folder;

    private static Optional<ReloadPlan> plan(ReloadState state) {
        return state instanceof ReloadState.Planning p ? Optional.of(p.plan()) : Optional.empty();
    }

    @Test
    void theCopyHasTheSameMountsAndPlansTheSame() throws Exception {
        OpenProgram program = new OpenProgram(folder, Map.of());
        try (PracticeCluster real =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL)) {
            WindowModel model = program.model();
            program.signIn(real.activeAddress().toString(), real.token());
            Toolkit.run(() -> model.selection().set(List.of(new MountPath("auth/corp/"))));
            until(() -> plan(program.app.reload().stateProperty().get()).isPresent());
            ReloadPlan planned = plan(program.app.reload().stateProperty().get()).orElseThrow();

            Toolkit.run(() -> model.copies().open());
            fire("#copy-start");
            until(() -> complete(copy(model).flatMap(OpenConnection::seen)));
            OpenConnection copy = copy(model).orElseThrow();

            assertEquals(Environment.PRACTICE, copy.connection().environment());
            assertNotEquals(planned.origin().address(), copy.connection().address());
            assertEquals(
                    shown(model).orElseThrow().mounts().stream()
                            .map(m -> m.mount().path() + " " + m.mount().running())
                            .toList(),
                    copy.seen().orElseThrow().mounts().stream()
                            .map(m -> m.mount().path() + " " + m.mount().running())
                            .toList());
            assertTrue(
                    stages().getLast().getTitle().contains("Copy of"),
                    stages().getLast().getTitle());
            until(() -> stages().getLast().getScene().lookup("#reload-review") != null);
        } finally {
            program.end();
        }
    }

    private static Optional<Assessment> shown(WindowModel model) {
        return model.snapshots().shownProperty().get();
    }

    private static Optional<OpenConnection> copy(WindowModel model) {
        return model.services().windows().connections().values().stream()
                .filter(c -> c.connection().environment() == Environment.PRACTICE)
                .findFirst();
    }
}
