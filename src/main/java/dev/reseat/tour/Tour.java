package dev.reseat.tour;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.session.Approval;
import dev.reseat.session.ExitCode;
import dev.reseat.session.JournaledRuns;
import dev.reseat.session.Refusal;
import dev.reseat.session.Scope;
import dev.reseat.text.Plurals;
import dev.reseat.tour.ModelThread.Stuck;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.vault.plugins.MountNames;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs a complete reload unattended, with the models that the window uses too. They need no toolkit, so the reload, its
/// verdict and the exit code don't depend on what can be drawn. In practice it reloads the mounts that need it, on a real
/// server only those named by an option.
public final class Tour {
    private static final System.Logger LOG = System.getLogger(Tour.class.getName());
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    private static final int NAMED = 20;

    private final TourRequest request;
    private final Program program;
    private final WindowModel model;
    private final ModelThread models;
    private final Path folder;
    private final Consumer<String> out;
    private @Nullable TourStage stage;
    private boolean complete = true;

    /// True once a request may have left.
    private boolean sending;

    @FunctionalInterface
    private interface Scene {
        void draw(TourStage stage) throws Stuck;
    }

    /// The parts of the running program that a tour uses.
    public record Program(
            WindowModel model, ReloadModel reload, JournaledRuns runs, OfferedSettings offer) {}

    /// @param models a [TourStage], unless nothing can be drawn
    public Tour(TourRequest request, Program program, ModelThread models, Consumer<String> out) {
        this.request = request;
        this.program = program;
        this.model = program.model();
        this.models = models;
        this.stage = models instanceof TourStage drawing ? drawing : null;
        this.folder = request.folder();
        this.out = out;
    }

    /// Runs the tour on the calling thread, which must not be that of the models.
    ///
    /// @return an exit code of [ExitCode]
    public int walk() {
        try {
            // A script must never find the verdict of an earlier tour.
            Files.deleteIfExists(cells());
            tellTrouble();
            connect();
            tables();
            int code = reloadWhatWasAsked();
            if (code == ExitCode.DONE && isDemonstration()) {
                draw(this::repair);
            }
            if (stage != null) {
                out.accept("Pictures are in " + folder.toAbsolutePath() + ".");
            }
            return code == ExitCode.DONE && !complete ? ExitCode.STUCK : code;
        } catch (Stuck | IOException e) {
            return stuck("The tour got stuck: " + e.getMessage());
        } catch (RuntimeException e) {
            // The caller needs to know that the tour has ended.
            LOG.log(System.Logger.Level.ERROR, "a defect ended the tour", e);
            return stuck("The tour got stuck in a defect: " + e);
        } finally {
            finish();
        }
    }

    private Path cells() {
        return folder.resolve("cells.json");
    }

    private int stuck(String why) {
        out.accept(why);
        try {
            if (!Files.exists(cells())) {
                CellsFile.without(sending ? Verdict.Word.UNKNOWN : Verdict.Word.REFUSED, why)
                        .write(cells());
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the tour’s end could not be written", e);
        }
        return ExitCode.STUCK;
    }

    /// Ends without a reload.
    private int unsent(Verdict.Word word, String why, int code) throws IOException {
        out.accept(why);
        CellsFile.without(word, why).write(cells());
        return code;
    }

    /// Draws a scene, unless an earlier one failed. A failure is reported once, and never affects the reload.
    private void draw(Scene scene) {
        TourStage drawing = stage;
        if (drawing == null) {
            return;
        }
        try {
            scene.draw(drawing);
        } catch (Stuck e) {
            out.accept("No more pictures: " + e.getMessage());
            stage = null;
            complete = false;
        }
    }

    /// Prints what the start couldn't use, such as a token file. The window has it on the Connect screen.
    private void tellTrouble() throws Stuck {
        String trouble = models.call(() -> model.services().connections().troubleProperty().get());
        trouble.lines().forEach(out);
    }

    /// Waits for a request in flight instead of aborting it, even if the tour failed.
    private void finish() {
        // The connection of a run that has ended takes a moment to close.
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)
                .execute(() -> {
                    if (program.runs().busy()) {
                        out.accept(
                                "A reload is out: waiting for its answer. No further step is sent.");
                    }
                });
        program.runs().finish();
    }

    private boolean isDemonstration() {
        return !request.realServer()
                && request.practice() == null
                && request.badDay().equals("all-well");
    }

    private void connect() throws Stuck {
        draw(stage -> stage.picture("connect"));
        if (request.realServer()) {
            signInToServer();
        } else {
            practiceOnCopy(request.badDay());
        }
        awaitCluster();
        Assessment seen = assessment();
        ClusterSnapshot snapshot = seen.snapshot();
        int plugins = snapshot.catalog().known().map(c -> c.plugins().size()).orElse(0);
        int nodes = snapshot.nodes().known().map(List::size).orElse(0);
        out.accept(
                "Connected to %s: %s, %s, %s, %s due for a reload"
                        .formatted(
                                snapshot.traits().label(),
                                Plurals.of(plugins, "plugin"),
                                Plurals.of(seen.mounts().size(), "mount"),
                                Plurals.of(nodes, "node"),
                                Plurals.of(seen.needReload(), "mount")));
    }

    private void practiceOnCopy(String badDay) throws Stuck {
        String server = Objects.requireNonNullElse(request.practice(), "openbao-2.7.2");
        out.accept("Starting practice: " + server + ", " + badDay);
        models.run(() -> model.connect().startPractice(server, badDay));
    }

    private void awaitCluster() throws Stuck {
        models.await(
                "the sign-in has ended", WAIT_LIMIT, model.connect().busyProperty(), busy -> !busy);
        Optional<String> trouble =
                models.call(() ->
                        model.connect()
                                .problemProperty()
                                .get()
                                .map(p -> p.what() + " " + p.advice()));
        if (trouble.isPresent()) {
            draw(stage -> stage.picture("connect-problem"));
            throw new Stuck(trouble.get());
        }
        models.await(
                "everything has been read",
                WAIT_LIMIT,
                model.snapshots().shownProperty(),
                shown -> shown.filter(a -> isRead(a.snapshot())).isPresent());
    }

    /// In practice, the probes tell which mounts need a reload. On a large real cluster, they can take minutes.
    private boolean isRead(ClusterSnapshot now) {
        return now.complete() && (request.realServer() || now.everywhere().known().isPresent());
    }

    private void signInToServer() throws Stuck {
        OfferedSettings offer = program.offer();
        if (offer.address() == null || offer.token() == null) {
            throw new Stuck(
                    "the environment names no address and token: set BAO_ADDR and BAO_TOKEN.");
        }
        out.accept("Connecting to " + offer.address().value());
        models.run(() -> model.connect().signIn());
    }

    private Assessment assessment() throws Stuck {
        return models.call(() -> model.snapshots().shownProperty().get().orElseThrow());
    }

    private void tables() {
        for (Screen place : List.of(Screen.BOARD, Screen.PLUGINS, Screen.NODES, Screen.MOUNTS)) {
            draw(stage -> {
                out.accept("Looking at " + place.id());
                stage.press("window-go-" + place.id());
                stage.picture(place.id());
            });
        }
    }

    private int reloadWhatWasAsked() throws Stuck, IOException {
        MountNames.Found found;
        try {
            found =
                    request.realServer()
                            ? MountNames.read(request.mounts(), pathsOf(assessment()))
                            : new MountNames.Found(needingReload(), List.of());
        } catch (MountNames.UnclearException e) {
            return unsent(Verdict.Word.REFUSED, "--tour-mount: " + e.getMessage(), ExitCode.USAGE);
        }
        if (!found.unknown().isEmpty()) {
            return unsent(
                    Verdict.Word.REFUSED, unknown(found.unknown(), assessment()), ExitCode.USAGE);
        }
        List<MountPath> paths = found.mounts();
        if (paths.isEmpty()) {
            return unsent(
                    Verdict.Word.NOTHING_MATCHED,
                    request.realServer()
                            ? "Nothing is reloaded on a real server without --tour-mount."
                            : "Nothing needs a reload.",
                    ExitCode.DONE);
        }
        if (!request.realServer()) {
            // The repair that follows shows the usual scope.
            models.call(() -> program.reload().setScope(Scope.GLOBAL));
        }
        ReloadPlan plan = choose(paths);
        draw(stage -> stage.pictureWithPanel("plan"));
        Optional<ReloadRun> run = reload(plan);
        if (run.isEmpty()) {
            return unsent(Verdict.Word.REFUSED, explained(refusal()), ExitCode.ATTENTION);
        }
        return AttentionNeeded.after(run.get()) || !run.get().finished()
                ? ExitCode.ATTENTION
                : ExitCode.DONE;
    }

    /// Names the command that takes the consent which a tour can't give.
    private static String explained(Refusal refusal) {
        String why = "Nothing was reloaded. " + refusal.why();
        return switch (refusal.code()) {
            case NAME_MISSING -> why + " A tour can’t do that, so use: reseat reload --mount PATH";
            case RISK_NOT_ACCEPTED ->
                    why + " A tour accepts no risk, so use: reseat reload --mount PATH";
            default -> why;
        };
    }

    /// The mounts of the first plugin that needs a reload.
    private List<MountPath> needingReload() throws Stuck {
        Assessment seen = assessment();
        return seen.mounts().stream()
                .filter(Assessment.Assessed::needsReload)
                .map(a -> a.mount().plugin())
                .findFirst()
                .map(plugin ->
                        seen.mounts().stream()
                                .filter(a -> a.mount().plugin().equals(plugin))
                                .map(a -> a.mount().path())
                                .toList())
                .orElse(List.of());
    }

    private static List<MountPath> pathsOf(Assessment seen) {
        return seen.mounts().stream().map(a -> a.mount().path()).toList();
    }

    /// Names mounts that don't exist, and some that do.
    static String unknown(List<String> missing, Assessment seen) {
        List<MountPath> there = pathsOf(seen);
        int more = there.size() - NAMED;
        String others =
                "This token can see %s%s."
                        .formatted(
                                listed(there.stream().limit(NAMED).toList()),
                                more > 0 ? " and " + more + " more" : "");
        return "Found no mount %s, so nothing was reloaded. %s"
                .formatted(
                        String.join(", ", missing),
                        there.isEmpty() ? Notice.noMounts(seen.snapshot()) : others);
    }

    private static String listed(List<MountPath> paths) {
        return paths.stream().map(MountPath::value).collect(Collectors.joining(", "));
    }

    private ReloadPlan choose(List<MountPath> paths) throws Stuck {
        out.accept("Choosing " + listed(paths));
        models.run(() -> model.selection().set(paths));
        return awaitPlan();
    }

    private ReloadPlan awaitPlan() throws Stuck {
        ReloadState planned =
                awaitState("the plan is there", ReloadState.Planning.class::isInstance);
        return ((ReloadState.Planning) planned).plan();
    }

    private ReloadState awaitState(String what, Predicate<ReloadState> condition) throws Stuck {
        return models.await(what, WAIT_LIMIT, program.reload().stateProperty(), condition);
    }

    /// Reloads the chosen mounts. Empty if the session refuses that, for example because a node can't start the new version.
    private Optional<ReloadRun> reload(ReloadPlan plan) throws Stuck, IOException {
        program.runs().follow(new TourLines(out));
        // On the board, the user sees the reload where it was started.
        models.run(() -> model.go(Screen.BOARD));
        if (plan.sendable()) {
            models.run(program.reload()::review);
            draw(stage -> stage.picture("confirm"));
        }
        sending = true;
        if (!send(plan, request.realServer() ? Set.of() : Set.of(Check.Code.UNSEEN_NODES))) {
            return Optional.empty();
        }
        draw(this::progress);
        ReloadRun run = awaitVerdict();
        draw(stage -> {
            stage.pictureWithPanel("verdict");
            stage.press("window-go-board");
            stage.widePicture("board-verdict");
        });
        CellsFile.of(run).write(cells());
        out.accept("Cells are in " + cells().toAbsolutePath() + ".");
        return Optional.of(run);
    }

    /// Approves the choice of a plan. Nobody types the connection's name, so the session refuses production.
    ///
    /// @return false if a rule of safety refuses it
    private boolean send(ReloadPlan plan, Set<Check.Code> accepted) throws Stuck {
        models.run(
                () -> program.reload().begin(Approval.of(plan).unreviewed().accepting(accepted)));
        if (awaitState("the reload has begun", s -> !(s instanceof ReloadState.Starting))
                .run()
                .isPresent()) {
            return true;
        }
        sending = false;
        Refusal refusal = refusal();
        if (refusal.code() == Refusal.Code.NOT_RECORDED || refusal.code() == Refusal.Code.CLOSED) {
            throw new Stuck(refusal.why());
        }
        return false;
    }

    private Refusal refusal() throws Stuck {
        return models.call(program.reload()::refusal)
                .orElseThrow(() -> new Stuck("the connection has ended."));
    }

    private void progress(TourStage stage) throws Stuck {
        awaitState(
                "something is verified or the run has ended",
                state -> state.run().map(RunView::run).filter(Tour::hasResults).isPresent());
        stage.widePicture("board-progress");
        stage.press("window-go-evidence");
        stage.widePicture("progress");
    }

    private static boolean hasResults(ReloadRun run) {
        return run.verdict().isPresent() || run.cells().counts().verified() > 0;
    }

    /// Waits without a time limit, because the run has its own.
    private ReloadRun awaitVerdict() throws Stuck {
        return models.await(
                        "the verdict is said",
                        Duration.ofDays(1),
                        program.reload().stateProperty(),
                        ReloadState.Ended.class::isInstance)
                .run()
                .orElseThrow()
                .run();
    }

    /// Reloads where one node lacks the new binary, and follows the button that repairs it.
    private void repair(TourStage stage) throws Stuck {
        models.run(model::disconnect);
        practiceOnCopy("one-node-failing");
        awaitCluster();
        ReloadPlan failing = choose(needingReload());
        stage.pictureWithPanel("repair-begins");
        override(failing);
        stage.press("window-go-board");
        stage.pictureWithPanel("repair-verdict");
        stage.press("reload-next-go-back");
        ReloadPlan back = awaitPlan();
        stage.pictureWithPanel("repair-plan");
        override(back);
        stage.pictureWithPanel("repaired");
    }

    /// Reloads on the practice cluster whatever the risks.
    private void override(ReloadPlan plan) throws Stuck {
        if (!send(plan, EnumSet.allOf(Check.Code.class))) {
            throw new Stuck(refusal().why());
        }
        awaitVerdict();
    }
}
