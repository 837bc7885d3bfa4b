package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.Flavour;
import dev.reseat.reload.AttentionNeeded;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.ReportFormat;
import dev.reseat.reload.RunId;
import dev.reseat.servers.Await;
import dev.reseat.session.Approval;
import dev.reseat.tour.ModelThread;
import dev.reseat.ui.reload.ReloadState;
import dev.reseat.vault.MountPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The window's models and the command line play each practice scenario, and agree on checks, requests and verdict.
@Tag("slow") // waits for what a real server would take
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class WindowAndCommandTest {
    private static final Set<BadDay> OF_VAULT =
            Set.of(BadDay.TAKEOVER_WITHOUT_BINARY, BadDay.VERSION_PINNED, BadDay.STORAGE_STUCK);

    @TempDir private Path folder;

    private record Outcome(List<String> checks, List<String> requests, String verdict) {
        static Outcome of(JsonNode run) {
            return new Outcome(
                    run.at("/plan/checks")
                            .valueStream()
                            .map(c -> c.path("code").asString())
                            .toList(),
                    run.at("/plan/steps")
                            .valueStream()
                            .map(s -> s.path("wire").toString())
                            .toList(),
                    run.at("/verdict/word").asString()
                            + " "
                            + run.at("/verdict/detail").asString(""));
        }
    }

    @ParameterizedTest
    @EnumSource(BadDay.class)
    void bothFacesDoTheSame(BadDay day) throws Exception {
        Flavour server = OF_VAULT.contains(day) ? Flavour.VAULT_2_0 : Flavour.OPENBAO_2_7_2;
        String line =
                "reload --mount auth/corp --mount auth/corp-partners --yes --accept FAILS_ON_NODE --accept UNSEEN_NODES --practice %s --bad-day %s"
                        .formatted(server.id(), day.id());
        CompletableFuture<CommandUser.Result> command =
                CompletableFuture.supplyAsync(
                        () -> new CommandUser(folder).json(line), Thread::startVirtualThread);

        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            ModelThread models = new ModelThread(thread);
            try (App app = models.call(() -> OpenProgram.app(folder, Map.of(), thread))) {
                ReloadRun run = reload(app, models, server, day);
                String report =
                        app.runs()
                                .report(
                                        app.runs().read(run.plan().id()).orElseThrow(),
                                        ReportFormat.JSON);
                CommandUser.Result result = command.join().ends(AttentionNeeded.after(run) ? 3 : 0);

                assertEquals(
                        Outcome.of(JsonMapper.shared().readTree(report)),
                        Outcome.of(result.json()));
                assertTrue(
                        app.runs().read(new RunId(result.text("/plan/id"))).isPresent(),
                        "the open window has the command’s run");
            }
        }
    }

    private static ReloadRun reload(App app, ModelThread models, Flavour server, BadDay day)
            throws ModelThread.Stuck {
        models.run(() -> app.model().connect().startPractice(server.id(), day.id()));
        models.await(
                "everything is read",
                Await.PATIENCE,
                app.model().snapshots().shownProperty(),
                OpenProgram::complete);
        models.run(() ->
                app.model()
                        .choice()
                        .set(List.of(MountPath.auth("corp"), MountPath.auth("corp-partners"))));
        ReloadState.Planning planned =
                (ReloadState.Planning)
                        models.await(
                                "the plan",
                                Await.PATIENCE,
                                app.reload().stateProperty(),
                                ReloadState.Planning.class::isInstance);
        models.run(() ->
                app.reload()
                        .begin(Approval.of(planned.plan()).unreviewed().accepting(Approval.RISKS)));
        return models.await(
                        "the verdict",
                        Await.PATIENCE.multipliedBy(3),
                        app.reload().stateProperty(),
                        ReloadState.Ended.class::isInstance)
                .run()
                .orElseThrow()
                .run();
    }
}
