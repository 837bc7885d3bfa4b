package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.history.PlanExport;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.practice.Spoiled;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.servers.Await;
import dev.reseat.session.Approval;
import dev.reseat.tour.ModelThread;
import dev.reseat.ui.mounts.MountRow;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.LocalTimes;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.vault.plugins.MountPath;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The window's models and the command line play each practice scenario, and agree on rows, plans and verdict.
@Tag("slow") // waits for what a real server would take
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class WindowAndCommandTest {
    private static final Set<BadDay> OF_VAULT =
            Set.of(BadDay.TAKEOVER_WITHOUT_BINARY, BadDay.VERSION_PINNED, BadDay.STORAGE_STUCK);

    private static final List<MountPath> MOUNTS =
            List.of(MountPath.auth("corp"), MountPath.auth("corp-partners"));
    private static final String RELOAD =
            "reload --mount auth/corp --mount auth/corp-partners --accept FAILS_ON_NODE --accept UNSEEN_NODES";

    /// The window's word for each state of `status`.
    private static final Map<String, String> WORDS =
            Map.of(
                    "OK",
                    "as configured",
                    "NEEDS_RELOAD",
                    "needs reload",
                    "LAST_RELOAD_FAILED",
                    "last reload failed",
                    "DOWN",
                    "down",
                    "DIFFERS",
                    "differs",
                    "CANNOT_SAVE",
                    "can’t save",
                    "NOT_IN_CATALOG",
                    "not in catalog",
                    "UNKNOWN",
                    "unknown");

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
        SimulatedServer server = server(day);
        String line = RELOAD + " --yes --practice %s --bad-day %s".formatted(server.id(), day.id());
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

    private static ReloadRun reload(App app, ModelThread models, SimulatedServer server, BadDay day)
            throws ModelThread.Stuck {
        models.run(() -> app.model().connect().startPractice(server.id(), day.id()));
        models.await(
                "everything is read",
                Await.PATIENCE,
                app.model().snapshots().shownProperty(),
                OpenProgram::complete);
        models.run(() -> app.model().selection().set(MOUNTS));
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

    @ParameterizedTest
    @EnumSource(names = {"ONE_NODE_FAILING", "STANDBY_SEALED", "VERSION_PINNED", "STORAGE_STUCK"})
    void bothFacesShowTheSameRowsAndPlansBeforeAndAfterAReload(BadDay day) throws Exception {
        try (PracticeCluster cluster = PracticeCluster.start(server(day), day)) {
            compareAroundAReload(cluster);
        }
    }

    @Test
    void bothFacesRememberAFailureThatNoProbeShows() throws Exception {
        try (PracticeCluster cluster =
                PracticeCluster.start(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL)) {
            Spoiled.cannotInitialize(cluster, "schema 2 needs a migration");
            JsonNode second = compareAroundAReload(cluster);
            assertEquals("FAILED_BEFORE", second.at("/checks/0/code").asString());
            assertEquals("auth/corp-partners/", second.at("/mounts/0/path").asString());
            assertTrue(
                    new CommandUser(folder)
                            .at(cluster)
                            .json("status")
                            .texts("/concerns")
                            .contains("LAST_RELOAD_FAILED"));
        }
    }

    private static SimulatedServer server(BadDay day) {
        return OF_VAULT.contains(day) ? SimulatedServer.VAULT_2_0 : SimulatedServer.OPENBAO_2_7_2;
    }

    /// A command reloads beside the open window. Returns the plan that follows.
    private JsonNode compareAroundAReload(PracticeCluster cluster) throws Exception {
        CommandUser user = new CommandUser(folder).at(cluster);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            ModelThread models = new ModelThread(thread);
            try (App app = models.call(() -> OpenProgram.app(folder, Map.of(), thread))) {
                models.run(() -> {
                    app.model().connect().form().address().set(cluster.activeAddress().toString());
                    app.model().connect().form().secret().set(cluster.token());
                    app.model().connect().signIn();
                    app.model()
                            .connectionProperty()
                            .subscribe(() -> app.model().selection().set(MOUNTS));
                });
                compare(app, models, user);
                user.json(RELOAD + " --yes");
                models.run(app.model()::refresh);
                return compare(app, models, user);
            }
        }
    }

    /// Waits until the window, which reads in the background, shows what the commands say. Returns their plan.
    private static JsonNode compare(App app, ModelThread models, CommandUser user)
            throws ModelThread.Stuck {
        JsonNode status = user.json("status").json();
        JsonNode plan = user.json(RELOAD + " --dry-run").json().path("plan");
        List<String> said =
                Stream.concat(rows(status), rows(plan, "mounts", "nodes", "steps", "checks"))
                        .toList();
        AtomicReference<List<String>> shown = new AtomicReference<>(List.of());
        try {
            Await.until(
                    "the window agrees",
                    () -> {
                        try {
                            shown.set(models.call(() -> shown(app, status)));
                        } catch (ModelThread.Stuck e) {
                            throw new IllegalStateException(e);
                        }
                        return said.equals(shown.get());
                    });
        } finally {
            assertEquals(said, shown.get());
        }
        return plan;
    }

    private static Stream<String> rows(JsonNode plan, String... lists) {
        return Stream.of(lists)
                .flatMap(list -> plan.path(list).valueStream())
                .map(JsonNode::toString);
    }

    private static Stream<String> rows(JsonNode status) {
        Stream<String> mounts =
                status.path("mounts")
                        .valueStream()
                        .map(m ->
                                row(
                                        m.path("path").asString(),
                                        m.path("running").asString(),
                                        WORDS.getOrDefault(m.path("state").asString(), ""),
                                        LocalTimes.in(m.path("why").asString())));
        Stream<String> plugins =
                status.path("plugins")
                        .valueStream()
                        .map(p ->
                                row(
                                        p.path("name").asString(),
                                        p.path("version").asString(),
                                        p.path("usedBy"),
                                        p.path("pinned")));
        return Stream.concat(mounts, plugins).sorted();
    }

    private static String row(Object... cells) {
        return Arrays.toString(cells);
    }

    /// Reads the rows of the window's tables and of its plan.
    private static List<String> shown(App app, JsonNode status) {
        if (!(app.reload().stateProperty().get()
                instanceof ReloadState.Planning(ReloadPlan plan, _))) {
            return List.of();
        }
        Set<String> listed = Set.copyOf(status.path("mounts").findValuesAsString("path"));
        Stream<String> mounts =
                app.model().mounts().table().data().all().stream()
                        .filter(r -> r.connection() == null)
                        .map(MountRow::assessed)
                        .filter(a ->
                                a.mount().external() || listed.contains(a.mount().path().value()))
                        .map(a ->
                                row(
                                        a.mount().path(),
                                        Objects.requireNonNull(a.mount().running()).version(),
                                        MountBadge.word(a.state()).replaceFirst(" on .*", ""),
                                        MountBadge.of(a.state()).map(BadgeText::why).orElse("")));
        Stream<String> tables =
                Stream.concat(mounts, plugins(app.model().plugins().table().data())).sorted();
        return Stream.concat(
                        tables, rows(PlanExport.of(plan), "mounts", "nodes", "steps", "checks"))
                .toList();
    }

    private static <R extends Row> Stream<String> plugins(TableData<R> table) {
        return table.all().stream()
                .filter(r -> Objects.equals(false, table.column("kind").value().apply(r)))
                .map(r ->
                        row(
                                Stream.of("name", "version", "mounts", "pinned")
                                        .map(id ->
                                                Objects.requireNonNullElse(
                                                        table.column(id).value().apply(r), ""))
                                        .toArray()));
    }
}
