package dev.reseat.ui.window;

import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.adviser.UnfinishedMove;
import dev.reseat.session.Connection;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.changes.ChangesModel;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.details.DetailsModel;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.mounts.MountsModel;
import dev.reseat.ui.nodes.NodesModel;
import dev.reseat.ui.plugins.PluginsModel;
import dev.reseat.ui.practice.CopyModel;
import dev.reseat.ui.refresh.LiveConnection;
import dev.reseat.ui.refresh.LiveModel;
import dev.reseat.ui.search.PaletteModel;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

/// The window's state without its scene graph: connection, current screen and the models of all screens.
public final class WindowModel {
    private final UiServices services;
    private final HeaderAndStatus facts;
    private final ChangesModel changes;
    private final Practice practice;
    private final Selection selection = new Selection();
    private final DetailsHistory detailsHistory = new DetailsHistory();
    private final CurrentSnapshot snapshots;
    private final LiveConnection session;
    private final ConnectModel connect;
    private final CopyModel copies;
    private final BoardModel board;
    private final MountsModel mounts;
    private final PluginsModel plugins;
    private final NodesModel nodes;
    private final DetailsModel details;
    private final ObjectProperty<List<UnfinishedMove>> unfinished =
            new SimpleObjectProperty<>(List.of());
    private final PaletteModel palette;
    private final NamespaceNavigation navigation;
    private final NodeAddresses addresses;
    private final SignInAgain signInAgain = new SignInAgain(this);
    private final SignOut signOut = new SignOut(this);
    private final ObjectProperty<Screen> screen = new SimpleObjectProperty<>(Screen.BOARD);
    private final ObjectProperty<Theme> theme = new SimpleObjectProperty<>(Theme.SYSTEM);
    private final BooleanProperty darkDesktop = new SimpleBooleanProperty();
    private final ObjectProperty<Integer> textPercent = new SimpleObjectProperty<>(100);
    private Predicate<Runnable> mayLeave = _ -> true;
    private Consumer<Screen> goneTo = _ -> {};
    private Consumer<DetailsTarget> moveCursor = _ -> {};

    /// @param offer connection defaults from the user's environment
    public WindowModel(
            UiServices services, SignIn signIn, OfferedSettings offer, Practice practice) {
        this.services = services;
        Clock clock = services.clock();
        this.practice = practice;
        this.snapshots = new CurrentSnapshot(services.threads());
        this.session =
                new LiveConnection(
                        snapshots,
                        services.threads(),
                        clock,
                        entry ->
                                services.notifications()
                                        .show(Messages.text("shell.entry", entry.value())));
        this.facts =
                new HeaderAndStatus(
                        session.connectionProperty(),
                        snapshots,
                        session.live(),
                        services.connections().all(),
                        clock);
        this.changes = new ChangesModel(snapshots, services);
        this.connect = new ConnectModel(signIn, offer, practice, services, this::connected);
        this.copies = new CopyModel(snapshots, session.connectionProperty(), practice, services);
        this.mounts = new MountsModel(snapshots, services);
        this.board = new BoardModel(selection, snapshots, services, detailsHistory);
        this.plugins = new PluginsModel(snapshots, services);
        this.nodes = new NodesModel(snapshots, services);
        this.details = new DetailsModel(selection, snapshots, detailsHistory, services);
        this.palette = new PaletteModel(snapshots, services, this::showFound);
        this.navigation = new NamespaceNavigation(this, session, services);
        this.addresses = new NodeAddresses(session, snapshots, services.remembered());
        addresses.elsewhereProperty().addListener((_, _, _) -> facts.tick());
        details.connectionProperty().bind(session.connectionProperty());
        snapshots.shownProperty().addListener((_, _, now) -> now.ifPresent(selection::dropMissing));
    }

    private void connected(Connection connection) {
        Optional<SignInAgain.Work> back = signInAgain.interrupted(connection);
        selection.clear();
        detailsHistory.forget();
        screen.set(back.map(SignInAgain.Work::screen).orElse(Screen.BOARD));
        changes.remember(connection.environment() != Environment.PRACTICE, connection.identity());
        addresses.begin(connection);
        back.ifPresentOrElse(
                w -> w.resume(session, selection),
                () -> {
                    board.showAll();
                    mounts.table().data().showAll();
                });
    }

    SignInAgain signInAgain() {
        return signInAgain;
    }

    public SignOut signOut() {
        return signOut;
    }

    public UiServices services() {
        return services;
    }

    /// Updates relative times and reads what is due. Call this about once a second.
    public void tick() {
        session.live().tick();
        facts.tick();
        changes.tick();
        nodes.tick();
        details.tick();
        navigation.all().tick();
    }

    /// Reads everything that doesn't have to wait for a running reload. Includes the other namespaces if they are shown.
    public void refresh() {
        session.refresh();
        if (navigation.all().shownProperty().get()) {
            navigation.all().read();
        }
    }

    /// Reads the current namespace again after a change. Reading all others would take too long.
    void readAgain() {
        session.refresh();
        navigation.all().reloaded();
    }

    void readConnections() {
        session.readConnections();
    }

    NamespaceNavigation navigation() {
        return navigation;
    }

    /// Switches between the mounts of all namespaces and of the current one. Goes to a screen that shows mounts.
    void toggleAllNamespaces() {
        if (screen.get() != Screen.BOARD) {
            go(Screen.MOUNTS);
        }
        navigation.all().toggle();
    }

    /// The user's decisions about addresses that only the cluster names.
    public NodeAddresses addresses() {
        return addresses;
    }

    public ChangesModel changes() {
        return changes;
    }

    public LiveModel live() {
        return session.live();
    }

    /// Disconnects and shows the Connect screen, unless the check before leaving prevents it.
    public void disconnect() {
        if (session.connectionProperty().get().isPresent()) {
            leave(this::disconnectNow);
        }
    }

    /// Disconnects as [#disconnect()] does, and lets the user select another way to the same cluster.
    public void changeRoute() {
        leave(() -> {
            disconnectNow();
            connect.offerWays();
        });
    }

    /// Disconnects in the given way, at once or when the user has agreed.
    void leave(Runnable disconnect) {
        if (mayLeave.test(disconnect)) {
            disconnect.run();
        }
    }

    /// Leads to a saved connection: in the window that has it, here if this window has none, else in a new one, so that no session
    /// ends. Signs in at once if the user has nothing to enter.
    public void connectTo(SavedConnection saved) {
        Optional<Connection> own = session.connectionProperty().get();
        if (own.filter(c -> c.is(saved)).isPresent()
                || services.windows().show(saved)
                || connect.busyProperty().get()) {
            return;
        }
        if (own.isPresent()) {
            services.windows().open(Optional.of(saved));
        } else {
            connect.selectAsSaved(saved);
            connect.signInIfComplete();
        }
    }

    /// Ends the connection or sign-in for good, because the window has been closed.
    public void close() {
        connect.cancel();
        session.end();
    }

    void disconnectNow() {
        Optional<Connection> ended = session.connectionProperty().get();
        if (ended.isEmpty()) {
            return;
        }
        session.end();
        selection.clear();
        detailsHistory.forget();
        if (ended.get().environment() == Environment.PRACTICE) {
            services.threads()
                    .background()
                    .execute(() -> {
                        ended.get().cluster().awaitClosed();
                        practice.stop(ended.get().address());
                    });
        }
        connect.previewServer();
    }

    /// Shares theme and text size with another window, because they are stored once for all windows.
    public void shareAppearance(WindowModel other) {
        theme.bindBidirectional(other.theme);
        darkDesktop.set(other.darkDesktop.get());
        textPercent.bindBidirectional(other.textPercent);
    }

    /// Sets the check before disconnecting. It returns false to ask the user, and may run the action later.
    public void askBeforeLeaving(Predicate<Runnable> asked) {
        mayLeave = asked;
    }

    /// Shows the screen of an item, and opens its details.
    void open(DetailsTarget item) {
        switch (item) {
            case DetailsTarget.OfMount _ -> {
                // the board shows mounts, too, so stay there
                if (screen.get() != Screen.BOARD) {
                    go(Screen.MOUNTS);
                }
            }
            case DetailsTarget.OfPlugin p -> {
                go(Screen.PLUGINS);
                plugins.find(p.name());
            }
            case DetailsTarget.OfNode _ -> go(Screen.NODES);
        }
        detailsHistory.open(item);
    }

    private void showFound(DetailsTarget item) {
        open(item);
        if (screen.get() == Screen.MOUNTS) {
            mounts.table().data().uncover(item);
        } else if (screen.get() == Screen.NODES) {
            nodes.table().data().uncover(item);
        }
        moveCursor.accept(item);
    }

    /// Sets the action that moves the cursor to an item which the search has found.
    void whenFound(Consumer<DetailsTarget> action) {
        moveCursor = action;
    }

    public void go(Screen next) {
        screen.set(next);
        goneTo.accept(next);
    }

    /// Sets what follows each choice of a screen, also of the one that is shown.
    void whenGoneTo(Consumer<Screen> action) {
        goneTo = action;
    }

    /// Shows the mounts that match a filter on the board. Includes other namespaces if some are only there.
    void showOnBoard(MountFilter mounts) {
        boolean elsewhere =
                snapshots
                        .mounts()
                        .shownProperty()
                        .get()
                        .filter(shown -> matchesElsewhere(mounts, shown))
                        .isPresent();
        if (elsewhere && !navigation.all().shownProperty().get()) {
            navigation.all().toggle();
        }
        board.facetProperty().set(mounts.place());
        go(Screen.BOARD);
    }

    /// Opens the details of the first mount whose file may be replaced.
    void showReplaced() {
        snapshots.shownProperty().get().stream()
                .flatMap(now -> now.mounts().stream())
                .filter(mount ->
                        mount.state() instanceof MountState.FileReplaced && !mount.elsewhere())
                .findFirst()
                .ifPresent(first ->
                        detailsHistory().open(new DetailsTarget.OfMount(first.mount().path())));
    }

    private static boolean matchesElsewhere(MountFilter filter, Assessment shown) {
        if (filter == MountFilter.DOWN) {
            return shown.downEverywhere() > shown.down();
        }
        Namespace current = shown.snapshot().namespace();
        return filter == MountFilter.UNKNOWN
                && shown.unanswered().keySet().stream()
                        .anyMatch(mount -> !mount.namespace().equals(current));
    }

    /// Changes the text size by this many percentage points, within 80 and 200 percent.
    public void resizeText(int percent) {
        textPercent.set(Math.clamp(textPercent.get() + percent, 80, 200));
    }

    public ReadOnlyObjectProperty<Optional<Connection>> connectionProperty() {
        return session.connectionProperty();
    }

    public ReadOnlyBooleanProperty readingProperty() {
        return session.readingProperty();
    }

    public ObjectProperty<Screen> screenProperty() {
        return screen;
    }

    /// True if the desktop asks for dark windows in a way that the toolkit doesn't see.
    public BooleanProperty darkDesktopProperty() {
        return darkDesktop;
    }

    /// The color theme. The application stores it.
    public ObjectProperty<Theme> themeProperty() {
        return theme;
    }

    public ObjectProperty<Integer> textPercentProperty() {
        return textPercent;
    }

    HeaderAndStatus texts() {
        return facts;
    }

    PaletteModel palette() {
        return palette;
    }

    public Selection selection() {
        return selection;
    }

    public DetailsHistory detailsHistory() {
        return detailsHistory;
    }

    public DetailsModel details() {
        return details;
    }

    public CurrentSnapshot snapshots() {
        return snapshots;
    }

    Practice practice() {
        return practice;
    }

    public CopyModel copies() {
        return copies;
    }

    public ConnectModel connect() {
        return connect;
    }

    public BoardModel board() {
        return board;
    }

    public MountsModel mounts() {
        return mounts;
    }

    public PluginsModel plugins() {
        return plugins;
    }

    public NodesModel nodes() {
        return nodes;
    }

    ObjectProperty<List<UnfinishedMove>> unfinishedProperty() {
        return unfinished;
    }
}
