package dev.reseat.app;

import dev.reseat.app.files.PreferencesFile;
import dev.reseat.app.files.ReportFile;
import dev.reseat.app.files.SeenClusters;
import dev.reseat.app.files.TemporaryMountsFile;
import dev.reseat.app.system.GnomeColorScheme;
import dev.reseat.app.system.SystemClock;
import dev.reseat.client.HttpSignIn;
import dev.reseat.client.http.EnvironmentProxies;
import dev.reseat.history.SqliteJournal;
import dev.reseat.profile.Directories;
import dev.reseat.profile.EnvironmentReader;
import dev.reseat.profile.JsonConnections;
import dev.reseat.profile.Keychain;
import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.DetachedRun;
import dev.reseat.session.JournaledRuns;
import dev.reseat.tour.Tour;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.state.Notifications;
import dev.reseat.ui.state.OpenWindows;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.TunnelPrompts;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.window.Link;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import dev.reseat.vault.signin.SignIn;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.image.Image;
import javafx.stage.WindowEvent;

/// Creates all parts of the program by constructor and closes them in reverse order. Shows the first window before it uses
/// the network, the journal or a practice server.
final class App implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(App.class.getName());
    private static final String DARK_DESKTOP = "dark-desktop";

    private final Deque<AutoCloseable> closeables = new ArrayDeque<>();
    private final PreferencesFile settingsFile;
    private final Settings settings;
    private final Threads threads;
    private final Clock clock = Clock.system(ZoneId.systemDefault());
    private final EnvironmentReader environment;

    /// The current values of the user's environment. They change when the user gets a new token with a CLI.
    private volatile OfferedSettings offer;

    private final JournaledRuns runs;
    private final HttpSignIn signIn;
    private final UnaryOperator<SignIn> marks;
    private final PreferencesFile looks;
    private final SavedConnections connections;
    private final Keychain keychain;
    private final Tunnels tunnels;
    private final SeenClusters seen;
    private final GnomeColorScheme gnome;
    private final OpenWindows shared = new Opener();
    private final AppWindow first;

    /// The open windows. The last one had the focus last.
    private final List<AppWindow> windows = new ArrayList<>();

    private CompletableFuture<Integer> ended = new CompletableFuture<>();

    /// Completes once the tokens of closed windows are revoked, as far as their users wanted that.
    private CompletableFuture<Void> leaving = CompletableFuture.completedFuture(null);

    /// @param window runs work on the window's thread
    /// @param marks wraps every sign-in
    App(UserEnvironment user, Executor window, UnaryOperator<SignIn> marks) {
        this.marks = marks;
        tunnels = user.tunnels();
        keychain = user.keychain();
        gnome = GnomeColorScheme.of(user.variables());
        Directories folders = user.folders();
        List<String> trouble = new ArrayList<>(user.defaults().trouble());
        Background io = opened(new Background());
        settingsFile = opened(new PreferencesFile(folders.settingsFile(), io, trouble::add));
        settings = Settings.of(settingsFile.all());
        threads = new Threads(Background.untilClosed(window), io);
        environment =
                new EnvironmentReader(
                        user.variables(), folders.home(), user.defaults(), folders.certificates());
        offer = environment.read();
        signIn =
                new HttpSignIn(
                        Clock.systemUTC(),
                        () -> environment.read().offeredToken().map(Sourced::value),
                        user.variables());
        trouble.addAll(EnvironmentProxies.ignored(user.variables()));
        if (!environment.trouble().isEmpty()) {
            trouble.add(environment.trouble());
        }
        runs =
                opened(
                        new JournaledRuns(
                                () -> SqliteJournal.open(folders.journalFile(), Clock.systemUTC()),
                                new SystemClock(),
                                io,
                                new TemporaryMountsFile(
                                        folders.temporaryMountsFile(), trouble::add)));
        looks = opened(new PreferencesFile(folders.looksFile(), io, trouble::add));
        connections = opened(SavedConnections.open(folders.connectionsFile(), threads, trouble));
        seen = opened(new SeenClusters(folders.seenClusters(), io));
        first = make();
        restoreLook(first.model());
    }

    private AppWindow make() {
        UiServices services =
                new UiServices(
                        threads,
                        clock,
                        looks,
                        ReportFile::write,
                        runs,
                        connections,
                        new JsonConnections(),
                        shared,
                        keychain,
                        new Notifications(threads),
                        seen,
                        tunnels,
                        new TunnelPrompts(threads.fx()));
        AppWindow made =
                opened(
                        new AppWindow(
                                services,
                                marks.apply(signIn.through(tunnels, services.prompts())),
                                offer,
                                runs));
        windows.add(made);
        return made;
    }

    private <T extends AutoCloseable> T opened(T part) {
        closeables.push(part);
        return part;
    }

    /// Shows the window's frame first, which takes a third of the time, and then its content. Call it on the window's
    /// thread.
    ///
    /// @param end receives the exit code, or the exception if the start failed
    Window open(Options options, CompletableFuture<Integer> end) {
        ended = end;
        Window made = first.stage(settings);
        made.whenPainted("painted", () -> addContent(made, options));
        show(first, made);
        return made;
    }

    private void addContent(Window made, Options options) {
        try {
            first.addContent(made);
        } catch (RuntimeException | Error e) {
            // The thread that waits for the end needs every error.
            ended.completeExceptionally(e);
            return;
        }
        made.whenPainted(
                "ready",
                () -> {
                    made.centerIfOffScreen();
                    first.model().connect().previewServer();
                    threads.background()
                            .execute(() -> {
                                addIcons(made);
                                tellLeftBehind();
                                runs.followLeft(this::follow);
                            });
                });
        first.take(StartRequest.of(options, Map.of()));
    }

    /// Reads the environment again in the background.
    private void refreshOffer(Runnable then) {
        threads.ask(
                environment::read,
                now -> {
                    offer = now;
                    then.run();
                });
    }

    /// Shows in all windows what becomes of a run that its own window has left. If none is visible at the end, the next start does.
    private void follow(DetachedRun left) {
        threads.fx()
                .execute(() -> {
                    if (!left.over()) {
                        shared.background().show(left);
                    } else if (windows.isEmpty()) {
                        shared.background().remove(left.run().plan().id());
                    } else {
                        threads.ask(
                                () -> {
                                    tellLeftBehind();
                                    return runs.ended(left.run());
                                },
                                this::tellEnd);
                    }
                });
    }

    /// Shows runs that a crash interrupted, or whose end nobody has seen. Blocks.
    private void tellLeftBehind() {
        List<String> unreadable = new ArrayList<>();
        List<ReloadRun> left = runs.leftBehind(unreadable::add);
        threads.fx()
                .execute(() -> {
                    if (!unreadable.isEmpty()) {
                        shared.background().showUnreadable(String.join(" ", unreadable));
                    }
                    left.forEach(this::tellEnd);
                });
    }

    private void tellEnd(ReloadRun run) {
        shared.background().show(new DetachedRun(run, true, () -> {}));
    }

    private void offerAll() {
        windows.forEach(window -> window.offer(offer));
    }

    private void show(AppWindow owner, Window made) {
        made.stage()
                .focusedProperty()
                .subscribe(focused -> {
                    if (focused && windows.remove(owner)) {
                        windows.add(owner);
                        refreshOffer(this::offerAll);
                        threads.ask(gnome::prefersDark, this::followDesktop);
                    }
                });
        Stream.of(
                        owner.model().themeProperty(),
                        owner.model().textPercentProperty(),
                        made.scene().widthProperty(),
                        made.scene().heightProperty())
                .forEach(setting -> setting.subscribe(() -> remember(owner.model(), made)));
        made.show(event -> close(event, owner, made));
    }

    /// Adds the icons last, because reading them takes a tenth of the start.
    private void addIcons(Window made) {
        List<Image> icons = Window.icons();
        threads.fx().execute(() -> made.stage().getIcons().setAll(icons));
    }

    private final class Opener extends OpenWindows {
        @Override
        public void open(Optional<SavedConnection> connection) {
            connection.ifPresentOrElse(
                    c -> refreshOffer(() -> openAnother().model().connectTo(c)),
                    App.this::openAnother);
        }

        @Override
        public void practiceOnCopy(PracticeStart copy) {
            AppWindow made = openAnother();
            made.model()
                    .connect()
                    .startCopy(copy, () -> copy.plan().ifPresent(made.reloadFeature()::planLike));
        }

        @Override
        public void say(Notice notice) {
            AppWindow seen =
                    windows.reversed().stream()
                            .filter(AppWindow::visible)
                            .findFirst()
                            .orElseGet(App.this::openAnother);
            seen.say(notice);
        }
    }

    /// Opens one more window that looks like the last one. If none is open, tells what has happened since.
    private AppWindow openAnother() {
        Optional<AppWindow> last =
                windows.isEmpty() ? Optional.empty() : Optional.of(windows.getLast());
        AppWindow made = make();
        last.ifPresentOrElse(
                l -> made.model().shareAppearance(l.model()), () -> restoreLook(made.model()));
        Window window = made.stage(Settings.of(settingsFile.all()));
        made.addContent(window);
        last.ifPresent(l -> l.positionNewWindow(window));
        show(made, window);
        threads.background()
                .execute(() -> {
                    addIcons(window);
                    if (last.isEmpty()) {
                        tellLeftBehind();
                    }
                });
        return made;
    }

    private void restoreLook(WindowModel model) {
        Settings current = Settings.of(settingsFile.all());
        model.themeProperty().set(Theme.valueOf(current.theme()));
        model.textPercentProperty().set(current.textPercent());
        model.darkDesktopProperty().set(desktopWasDark());
    }

    /// Stores GNOME's answer for the first frame of the next start, which can't wait for it.
    private void followDesktop(boolean dark) {
        windows.forEach(window -> window.model().darkDesktopProperty().set(dark));
        if (dark != desktopWasDark()) {
            looks.keep(DARK_DESKTOP, Boolean.toString(dark));
        }
    }

    private boolean desktopWasDark() {
        return looks.read(DARK_DESKTOP).map(Boolean::parseBoolean).orElse(false);
    }

    /// Brings a window to the front, because another start has handed its request over. Call it on the window's thread.
    void handedOver(StartRequest said) {
        AppWindow asked = windowFor(said);
        asked.bringToFront();
        asked.take(said);
        newAddress(said)
                .ifPresent(a -> offer(a, Objects.requireNonNullElse(said.namespace(), ""), asked));
    }

    /// The server of a later start, if its environment names another one than that of this process, or another namespace.
    private Optional<NodeAddress> newAddress(StartRequest said) {
        Sourced<String> own = offer.address();
        Sourced<String> in = offer.namespace();
        boolean same = Objects.equals(said.namespace(), in == null ? null : in.value());
        return Optional.ofNullable(said.address())
                .filter(a -> ServerAddress.problemWith(a).isEmpty())
                .map(NodeAddress::typed)
                .filter(a -> own == null || !same || !a.equals(NodeAddress.typed(own.value())));
    }

    /// Shows the window that is connected to a server, or offers its address where no connection is disturbed.
    private void offer(NodeAddress address, String namespace, AppWindow asked) {
        Optional<AppWindow> there = windows.stream().filter(w -> w.isAt(address)).findFirst();
        if (there.isPresent()) {
            there.get().bringToFront();
        } else {
            (asked.connected() ? openAnother() : asked).offer(address, namespace);
        }
    }

    /// Finds the window that uses the connection of a link. If there is none, a connected window isn't disturbed.
    private AppWindow windowFor(StartRequest said) {
        AppWindow last = windows.isEmpty() ? openAnother() : windows.getLast();
        Optional<SavedConnection> meant =
                Optional.ofNullable(said.link())
                        .flatMap(Link::connection)
                        .flatMap(connections::named);
        return meant.map(saved ->
                        windows.stream()
                                .filter(w -> w.uses(saved))
                                .findFirst()
                                .orElseGet(() -> last.connected() ? openAnother() : last))
                .orElse(last);
    }

    /// Creates a window with its content without showing it. Call it on the window's thread.
    Window window(int width, int height) {
        Window made = first.stage(width, height);
        first.addContent(made);
        return made;
    }

    /// Closes a window at once if its run has nothing more to send. Otherwise asks the user.
    private void close(WindowEvent event, AppWindow owner, Window window) {
        event.consume();
        if (owner.reloadFeature().mayLeave(() -> end(owner, window))) {
            end(owner, window);
        }
    }

    /// Closes a window. The program ends with the last one, once no request is out.
    private void end(AppWindow owner, Window window) {
        if (!windows.remove(owner)) {
            return;
        }
        remember(owner.model(), window);
        window.hide();
        closeables.remove(owner);
        owner.leave();
        leaving = CompletableFuture.allOf(leaving, owner.model().signOut().revocation());
        if (windows.isEmpty()) {
            CompletableFuture<Void> revoked = leaving;
            threads.background()
                    .execute(() -> {
                        runs.awaitAll();
                        // A failure must not keep the program running without a window.
                        revoked.handle((_, _) -> null).join();
                        threads.fx().execute(this::endUnlessUsed);
                    });
        }
    }

    /// Does nothing if somebody has started Reseat again meanwhile.
    private void endUnlessUsed() {
        if (windows.isEmpty()) {
            close();
            ended.complete(0);
        }
    }

    private void remember(WindowModel model, Window window) {
        new Settings(
                        model.themeProperty().get().name(),
                        model.textPercentProperty().get(),
                        (int) window.scene().getWidth(),
                        (int) window.scene().getHeight())
                .texts()
                .forEach(settingsFile::keep);
    }

    WindowModel model() {
        return first.model();
    }

    ReloadModel reload() {
        return first.reload();
    }

    JournaledRuns runs() {
        return runs;
    }

    @Override
    public void close() {
        while (!closeables.isEmpty()) {
            try {
                closeables.pop().close();
            } catch (Exception e) {
                LOG.log(System.Logger.Level.WARNING, "a part did not close well", e);
            }
        }
    }

    /// Returns the parts of the first window that a tour uses.
    Tour.Program tourProgram() {
        return new Tour.Program(model(), reload(), runs, offer);
    }
}
