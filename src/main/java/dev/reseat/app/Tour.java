package dev.reseat.app;

import dev.reseat.app.ModelThread.Stuck;
import dev.reseat.reload.AttentionNeeded;
import dev.reseat.reload.Check;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.Verdict;
import dev.reseat.session.Connection;
import dev.reseat.ui.reload.ReloadModel;
import dev.reseat.ui.reload.ReloadState;
import dev.reseat.ui.reload.ReloadState.Confirming;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.ClusterSnapshot;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.signin.EnvironmentDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs a complete reload unattended, with the models that the window uses too. They need no toolkit, so the reload, its
/// verdict and the exit code don't depend on what can be drawn. In practice it reloads the mounts that need it, on a real
/// server only those named by an option.
final class Tour {
    private static final System.Logger LOG = System.getLogger(Tour.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int NAMED = 20;

    private final Options options;
    private final App app;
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

    /// @param models a [TourStage], unless nothing can be drawn
    Tour(Options options, App app, ModelThread models, Path folder, Consumer<String> out) {
        this.options = options;
        this.app = app;
        this.model = app.model();
        this.models = models;
        this.stage = models instanceof TourStage drawing ? drawing : null;
        this.folder = folder;
        this.out = out;
    }

    /// Runs the tour on the calling thread, which must not be that of the models.
    ///
    /// @return an exit code of [ExitCode]
    int walk() {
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
                    if (app.runs().busy()) {
                        out.accept(
                                "A reload is out: waiting for its answer. No further step is sent.");
                    }
                });
        app.runs().finish();
    }

    private boolean isDemonstration() {
        return !options.tourServer && options.practice == null && options.badDay.equals("all-well");
    }

    private void connect() throws Stuck {
        draw(stage -> stage.picture("connect"));
        if (options.tourServer) {
            signInToServer();
        } else {
            practise(options.badDay);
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

    private void practise(String badDay) throws Stuck {
        String flavour = options.practice == null ? "openbao-2.7.2" : options.practice;
        out.accept("Starting practice: " + flavour + ", " + badDay);
        models.run(() -> model.connect().startPractice(flavour, badDay));
    }

    private void awaitCluster() throws Stuck {
        models.await(
                "the sign-in has ended", PATIENCE, model.connect().busyProperty(), busy -> !busy);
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
                PATIENCE,
                model.snapshots().shownProperty(),
                shown -> shown.filter(a -> isRead(a.snapshot())).isPresent());
    }

    /// In practice, the probes tell which mounts need a reload. On a large real cluster, they can take minutes.
    private boolean isRead(ClusterSnapshot now) {
        return now.complete() && (options.tourServer || now.everywhere().known().isPresent());
    }

    private void signInToServer() throws Stuck {
        EnvironmentDefaults offer = app.offer();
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
                stage.press("shell-go-" + place.id());
                stage.picture(place.id());
            });
        }
    }

    private int reloadWhatWasAsked() throws Stuck, IOException {
        List<MountPath> paths = options.tourServer ? options.tourPaths() : needingReload();
        if (paths.isEmpty()) {
            return unsent(
                    Verdict.Word.NOTHING_MATCHED,
                    options.tourServer
                            ? "Nothing is reloaded on a real server without --tour-mount."
                            : "Nothing needs a reload.",
                    ExitCode.DONE);
        }
        Optional<String> unknown = unknown(paths, assessment());
        if (unknown.isPresent()) {
            return unsent(Verdict.Word.REFUSED, unknown.get(), ExitCode.USAGE);
        }
        ReloadPlan plan = choose(paths);
        draw(stage -> stage.pictureWithPanel("plan"));
        if (!plan.sendable()) {
            return prevented(plan);
        }
        Optional<ReloadRun> run = reload();
        if (run.isEmpty()) {
            return prevented(awaitPlan());
        }
        return AttentionNeeded.after(run.get()) || !run.get().finished()
                ? ExitCode.ATTENTION
                : ExitCode.DONE;
    }

    private int prevented(ReloadPlan plan) throws IOException {
        return unsent(
                Verdict.Word.REFUSED,
                "Nothing was reloaded. " + obstacles(plan),
                ExitCode.ATTENTION);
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

    /// Names mounts that don't exist, and some that do.
    static Optional<String> unknown(List<MountPath> paths, Assessment seen) {
        String missing = listed(paths.stream().filter(p -> seen.mount(p).isEmpty()).toList());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        List<MountPath> there = seen.mounts().stream().map(a -> a.mount().path()).toList();
        int more = there.size() - NAMED;
        String others =
                "This token can see %s%s."
                        .formatted(
                                listed(there.stream().limit(NAMED).toList()),
                                more > 0 ? " and " + more + " more" : "");
        return Optional.of(
                "Found no mount %s, so nothing was reloaded. %s"
                        .formatted(
                                missing,
                                there.isEmpty() ? Notice.noMounts(seen.snapshot()) : others));
    }

    private static String listed(List<MountPath> paths) {
        return paths.stream().map(MountPath::value).collect(Collectors.joining(", "));
    }

    private static String obstacles(ReloadPlan plan) {
        return Stream.concat(
                        plan.checks().stream()
                                .filter(c -> c.level() == Check.Level.STOP || c.fails())
                                .map(Check::text),
                        plan.leftOut().stream().map(l -> l.path() + ": " + l.why()))
                .collect(Collectors.joining(" "));
    }

    private ReloadPlan choose(List<MountPath> paths) throws Stuck {
        out.accept("Choosing " + listed(paths));
        models.run(() -> model.choice().set(paths));
        return awaitPlan();
    }

    private ReloadPlan awaitPlan() throws Stuck {
        ReloadState planned =
                awaitState("the plan is there", ReloadState.Planning.class::isInstance);
        return ((ReloadState.Planning) planned).plan();
    }

    private ReloadState awaitState(String what, Predicate<ReloadState> condition) throws Stuck {
        return models.await(what, PATIENCE, app.reload().stateProperty(), condition);
    }

    /// Reloads the chosen mounts. Empty if a node can't start the new version, because nobody is there to override that.
    private Optional<ReloadRun> reload() throws Stuck, IOException {
        app.runs().follow(new TourLines(out));
        // On the board, the user sees the reload where it was started.
        models.run(() -> model.go(Screen.BOARD));
        models.run(app.reload()::review);
        draw(stage -> stage.picture("confirm"));
        sending = true;
        if (!send(false)) {
            return Optional.empty();
        }
        draw(this::progress);
        ReloadRun run = awaitVerdict();
        draw(stage -> {
            stage.pictureWithPanel("verdict");
            stage.press("shell-go-board");
            stage.widePicture("board-verdict");
        });
        CellsFile.of(run).write(cells());
        out.accept("Cells are in " + cells().toAbsolutePath() + ".");
        return Optional.of(run);
    }

    /// Confirms the plan, and again if a newer snapshot changes it meanwhile. Who names the mounts on the command line has
    /// confirmed them, so the connection's name is entered too, and nodes that can't be seen are accepted.
    ///
    /// @param anyway true to send also what is known to fail on a node
    /// @return false if nothing was sent for that reason
    private boolean send(boolean anyway) throws Stuck {
        ReloadModel reload = app.reload();
        ReloadState now;
        do {
            models.run(reload::cancel);
            if (awaitPlan().fails() && !anyway) {
                return false;
            }
            models.run(() -> {
                reload.review();
                reload.unseenAcceptedProperty().set(true);
                reload.send(model.connectionProperty().get().map(Connection::name).orElse(""));
            });
            now =
                    awaitState(
                            "the reload has begun",
                            s -> !(s instanceof Confirming c) || c.newer().isPresent());
        } while (now instanceof Confirming);
        return true;
    }

    private void progress(TourStage stage) throws Stuck {
        awaitState(
                "something is proved or the run has ended",
                state ->
                        state.run()
                                .map(RunView::run)
                                .filter(r ->
                                        r.verdict().isPresent() || r.cells().counts().proved() > 0)
                                .isPresent());
        stage.widePicture("board-progress");
        stage.press("shell-go-evidence");
        stage.widePicture("progress");
    }

    /// Waits without a time limit, because the run has its own.
    private ReloadRun awaitVerdict() throws Stuck {
        ReloadState ended =
                models.await(
                        "the verdict is said",
                        Duration.ofDays(1),
                        app.reload().stateProperty(),
                        state ->
                                state instanceof ReloadState.Ended
                                        || state instanceof ReloadState.Planning);
        if (ended instanceof ReloadState.Planning(ReloadPlan plan, String why)) {
            throw new Stuck(why.isEmpty() ? obstacles(plan) : why);
        }
        return ended.run().orElseThrow().run();
    }

    /// Reloads where one node lacks the new binary, and follows the button that repairs it.
    private void repair(TourStage stage) throws Stuck {
        models.run(model::disconnect);
        practise("one-node-failing");
        awaitCluster();
        choose(needingReload());
        stage.pictureWithPanel("repair-begins");
        models.run(app.reload()::review);
        var _ = send(true);
        awaitVerdict();
        stage.press("shell-go-board");
        stage.pictureWithPanel("repair-verdict");
        stage.press("reload-next-go-back");
        awaitPlan();
        stage.pictureWithPanel("repair-plan");
        models.run(app.reload()::review);
        var _ = send(true);
        awaitVerdict();
        stage.pictureWithPanel("repaired");
    }
}
