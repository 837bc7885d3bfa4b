package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.cli.CommandUser;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.servers.Await;
import dev.reseat.session.Approval;
import dev.reseat.session.Refusal;
import dev.reseat.tour.ModelThread;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.vault.plugins.MountPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class UnreadableConnectionsTest {
    @TempDir private Path folder;

    @Test
    void theWindowChangesNothingAndLeavesTheFileToBeRepaired() throws Exception {
        Path file = Files.writeString(folder.resolve("connections.json"), "[{");
        try (PracticeCluster cluster = CommandUser.oneNode("bao-0", List.of("one/"));
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            ModelThread models = new ModelThread(thread);
            try (App app = models.call(() -> OpenProgram.app(folder, Map.of(), thread))) {
                models.run(() -> {
                    app.model().connect().form().address().set(cluster.activeAddress().toString());
                    app.model().connect().form().secret().set(cluster.token());
                    app.model().connect().signIn();
                });
                models.await(
                        "everything is read",
                        Await.PATIENCE,
                        app.model().snapshots().shownProperty(),
                        OpenProgram::complete);
                models.run(() -> app.model().selection().set(List.of(new MountPath("one/"))));
                ReloadState.Planning planned =
                        (ReloadState.Planning)
                                models.await(
                                        "the plan",
                                        Await.PATIENCE,
                                        app.reload().stateProperty(),
                                        ReloadState.Planning.class::isInstance);
                models.run(() -> app.reload().begin(Approval.of(planned.plan()).unreviewed()));
                models.await(
                        "the answer",
                        Await.PATIENCE,
                        app.reload().stateProperty(),
                        s -> !(s instanceof ReloadState.Starting));
                assertEquals(
                        Refusal.Code.FILE, models.call(app.reload()::refusal).orElseThrow().code());
            }
        }
        assertEquals("[{", Files.readString(file));
    }
}
