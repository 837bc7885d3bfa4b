package dev.reseat.app;

import dev.reseat.app.system.Display;
import dev.reseat.app.system.Logging;
import dev.reseat.app.system.NativeLibraries;
import dev.reseat.app.system.StartFailure;
import dev.reseat.app.system.SystemLibrary;
import dev.reseat.app.system.Terminal;
import dev.reseat.app.system.UserFolders;
import dev.reseat.profile.ConnectionsFile;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.ReadOnlyMarks;
import dev.reseat.session.ExitCode;
import dev.reseat.tour.ModelThread;
import dev.reseat.tour.Tour;
import dev.reseat.tour.TourStage;
import dev.reseat.ui.kit.Fonts;
import dev.reseat.vault.signin.SignIn;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import javafx.application.Platform;

/// Decides between opening a window, running a tour, and handing over to a running Reseat. Creates the program while JavaFX
/// starts.
final class Launcher {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private final Options options;
    private final Map<String, String> variables;
    private final Defaults defaults;

    /// True for a tour of the practice cluster. It must neither call the user's server nor show it in a picture.
    private final boolean isolated;

    /// Wraps every sign-in.
    private UnaryOperator<SignIn> marks = UnaryOperator.identity();

    Launcher(Options options, Map<String, String> variables) {
        this.options = options;
        this.variables = variables;
        isolated = !options.tourServer && (options.tour != null || display() == Display.NONE);
        defaults = isolated ? Defaults.NONE : Defaults.ofComputer(variables);
    }

    /// Returns an exit code of [ExitCode].
    int run() {
        NativeLibraries.find();
        defaults.applyProxy(variables);
        if (options.software || defaults.software()) {
            System.setProperty("prism.order", "sw");
        }
        Path tour = options.tour;
        if (tour == null || Boolean.getBoolean("reseat.train")) {
            return switch (display()) {
                case OFFERED -> window();
                case WAYLAND_ALONE -> cannotStart(Display.XWAYLAND);
                case NONE -> withoutDisplay();
            };
        }
        return tour(tour);
    }

    private int cannotStart(String why) {
        StartFailure.tell(why, options.tour != null, variables);
        return ExitCode.STUCK;
    }

    /// Runs a tour where a checkout names a folder for it. An installed program leaves no files where somebody happens to be.
    private int withoutDisplay() {
        String folder = System.getProperty("reseat.tour", "");
        if (folder.isEmpty()) {
            return cannotStart(Display.NO_DISPLAY);
        }
        Terminal.out("No display found. Running the tour without a window.");
        return tour(Path.of(folder));
    }

    private int tour(Path folder) {
        headless();
        boolean ownData = options.data == null;
        if (ownData) {
            options.data = folder.resolve("data");
        }
        Directories folders = folders();
        if (ownData) {
            // Only an earlier tour has saved these, and scripts start a new server for each.
            var _ = ConnectionsFile.read(folders.connectionsFile(), _ -> {}).forgetClusters();
        }
        if (ownData && options.tourServer && !options.tourMounts.isEmpty()) {
            Path own = UserFolders.ownConnections(variables);
            marks = signIn -> new ReadOnlyMarks(signIn, own, Terminal::out);
        }
        Optional<String> missing = SystemLibrary.missing(SystemLibrary.TEXT);
        if (missing.isPresent()) {
            Terminal.out("No pictures are drawn. " + missing.get());
            return withoutPictures(folders, folder);
        }
        return onToolkit(
                folders,
                (app, ended) -> {
                    Window window = app.window(1280, 800);
                    window.show(_ -> {});
                    startTour(app, window, folder, ended::complete);
                });
    }

    /// Runs the tour with the models alone, which need no toolkit.
    private int withoutPictures(Directories folders, Path folder) {
        Logging.into(folders.logFile(), System.getProperty("reseat.log", "INFO"));
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            ModelThread models = new ModelThread(thread);
            App app = models.call(() -> new App(user(folders), thread, marks));
            ShutdownGuard last = guard(app);
            try {
                return new Tour(options.tourInto(folder), app.tourProgram(), models, Terminal::out)
                        .walk();
            } finally {
                app.close();
                last.release();
            }
        } catch (ModelThread.Stuck e) {
            return cannotStart("Reseat could not start: " + e.getMessage());
        }
    }

    private int window() {
        Optional<String> missing = SystemLibrary.missing(SystemLibrary.WINDOW);
        if (missing.isPresent()) {
            return cannotStart("Reseat can’t open a window. " + missing.get());
        }
        if (SystemLibrary.missing(SystemLibrary.GRAPHICS).isPresent()) {
            System.setProperty("prism.order", "sw");
        }
        Directories folders = folders();
        if (!InstanceSocket.exists(folders.state())) {
            // Probably no other Reseat is running, so start JavaFX in parallel.
            var _ = Reseat.start();
        }
        return switch (SingleInstance.claim(
                folders.state(), StartRequest.of(options, variables), ANSWER_LIMIT)) {
            case SingleInstance.Claim.HandedOver _ -> {
                Terminal.out("Reseat is already running. Switched to its window.");
                yield 0;
            }
            case SingleInstance.Claim.NoAnswer _ ->
                    cannotStart(
                            "Reseat is already running with the folder "
                                    + folders.state()
                                    + " but does not respond. Close it, or use another folder with --data.");
            case SingleInstance.Claim.First(SingleInstance instance) -> {
                try (instance) {
                    yield window(folders, instance::listen);
                }
            }
            case SingleInstance.Claim.Unknown(String why) -> {
                Terminal.err("A second start will open a second window: " + why);
                yield window(folders, _ -> {});
            }
        };
    }

    private int window(Directories folders, Consumer<Consumer<StartRequest>> listening) {
        return onToolkit(
                folders,
                (app, ended) -> {
                    Window opened = app.open(options, ended);
                    listening.accept(said -> onWindow(() -> app.handedOver(said)));
                    Path tour = options.tour;
                    if (tour != null) {
                        Runnable walk = () -> startTour(app, opened, tour, ended::complete);
                        // packaging/train.sh records a usual start and a tour in one process.
                        opened.whenPainted("painted", () -> opened.whenPainted("ready", walk));
                    }
                });
    }

    private void startTour(App app, Window window, Path folder, IntConsumer ended) {
        Thread.ofVirtual().name("tour").start(() -> runTour(app, window, folder, ended));
    }

    private void runTour(App app, Window window, Path folder, IntConsumer ended) {
        int code = ExitCode.STUCK;
        try {
            TourStage stage =
                    new TourStage(window.stage(), Platform::runLater, app.model(), folder);
            code =
                    new Tour(options.tourInto(folder), app.tourProgram(), stage, Terminal::out)
                            .walk();
        } finally {
            app.close();
            int result = code;
            // JavaFX fails if it ends while it still paints a window.
            Platform.runLater(() -> {
                window.hide();
                ended.accept(result);
            });
        }
    }

    private UserEnvironment user(Directories folders) {
        return isolated
                ? UserEnvironment.isolated(folders)
                : UserEnvironment.of(folders, variables, defaults);
    }

    private Directories folders() {
        return UserFolders.open(options.data, variables);
    }

    /// Creates the program while JavaFX starts. Then runs the first action on the window's thread and waits for the end.
    private int onToolkit(Directories folders, BiConsumer<App, CompletableFuture<Integer>> first) {
        CompletableFuture<App> made = new CompletableFuture<>();
        Thread.ofPlatform().name("start").start(() -> make(folders, made));
        try {
            Reseat.start().join();
        } catch (CompletionException e) {
            // Don't call Platform.exit(): it would wait forever for a toolkit that never started.
            return cannotStart("Reseat could not open a window: " + e.getCause());
        }
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        try {
            App app = made.join();
            ShutdownGuard last = guard(app);
            var _ = ended.whenComplete((_, _) -> last.release());
            Platform.runLater(() -> {
                try {
                    first.accept(app, ended);
                } catch (RuntimeException | Error e) {
                    // The waiting thread needs every error.
                    ended.completeExceptionally(e);
                }
            });
            return ended.join();
        } catch (CompletionException e) {
            System.getLogger(Launcher.class.getName())
                    .log(System.Logger.Level.ERROR, "the start failed", e.getCause());
            return cannotStart(
                    "Reseat could not start: %s%nThe log has details: %s"
                            .formatted(e.getCause(), folders.logFile()));
        } finally {
            Platform.exit();
        }
    }

    private static ShutdownGuard guard(App app) {
        PrintStream terminal = System.err;
        ShutdownGuard last =
                new ShutdownGuard(
                        app.runs(),
                        ShutdownGuard.LIMIT,
                        why -> {
                            // JavaFX ends at once, and then prints a stack trace when it draws.
                            System.setErr(new PrintStream(OutputStream.nullOutputStream()));
                            Terminal.print(terminal, why);
                        });
        last.keep();
        return last;
    }

    private void make(Directories folders, CompletableFuture<App> made) {
        try {
            Logging.into(folders.logFile(), System.getProperty("reseat.log", "INFO"));
            System.getLogger(Launcher.class.getName())
                    .log(
                            System.Logger.Level.INFO,
                            "Reseat {0} on Java {1}",
                            Version.number(),
                            Runtime.version());
            App app = new App(user(folders), this::onWindow, marks);
            made.complete(app);
            // The form needs the fonts, the frame doesn't.
            Reseat.start().join();
            Fonts.load();
        } catch (RuntimeException | Error e) {
            // The waiting thread needs every error.
            made.completeExceptionally(e);
        }
    }

    /// Runs work on the window's thread. Waits until JavaFX has started.
    private void onWindow(Runnable work) {
        Reseat.start().join();
        Platform.runLater(work);
    }

    /// Selects JavaFX's headless platform before the toolkit starts. Keeps a platform that the user has set.
    private static void headless() {
        if (System.getProperty("glass.platform") == null) {
            System.setProperty("glass.platform", "Headless");
            System.setProperty("prism.order", "sw");
        }
    }

    private Display display() {
        return System.getProperty("glass.platform", "").equalsIgnoreCase("headless")
                ? Display.NONE
                : Display.of(System.getProperty("os.name", ""), variables);
    }
}
