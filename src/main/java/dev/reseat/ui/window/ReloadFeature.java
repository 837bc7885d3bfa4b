package dev.reseat.ui.window;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Connection;
import dev.reseat.session.Runs;
import dev.reseat.ui.kit.Lazy;
import dev.reseat.ui.kit.Page;
import dev.reseat.ui.practice.CopyModel;
import dev.reseat.ui.practice.CopyView;
import dev.reseat.ui.reload.ReloadPanelView;
import dev.reseat.ui.reload.history.HistoryModel;
import dev.reseat.ui.reload.history.HistoryText;
import dev.reseat.ui.reload.history.ResultsView;
import dev.reseat.ui.reload.leave.LeaveModel;
import dev.reseat.ui.reload.leave.LeaveView;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.reload.model.WindowSession;
import dev.reseat.ui.reload.plan.ConfirmRehearsalView;
import dev.reseat.ui.reload.plan.ConfirmView;
import dev.reseat.ui.reload.version.NewVersionModel;
import dev.reseat.ui.reload.version.NewVersionView;
import dev.reseat.ui.search.SearchItem;
import dev.reseat.ui.search.Section;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.UiServices;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.scene.Node;

/// The window's reload views: the side panel, the Evidence screen and the dialogs. Each view is created on first use.
public final class ReloadFeature {
    private final ReloadModel reload;
    private final LeaveModel leave;
    private final HistoryModel past;
    private final NewVersionModel newVersion;
    private final CopyModel copies;
    private final Lazy<ReloadPanelView> panel;
    private final Lazy<ResultsView> evidence;
    private Optional<Workspace> workspace = Optional.empty();
    private boolean planAwaited;

    /// Connects the models to the window: a new read after each run, and the dialog before leaving.
    public ReloadFeature(WindowModel shell, Runs runs) {
        UiServices host = shell.services();
        ReadOnlyObjectProperty<Optional<Connection>> connection = shell.connectionProperty();
        ZoneId zone = host.clock().getZone();
        WindowSession session = new WindowSession(connection, shell.snapshots(), host, runs);
        this.reload = new ReloadModel(shell.choice(), session, host);
        this.past =
                new HistoryModel(
                        host,
                        connection,
                        () -> reload.stateProperty().get().run().map(r -> r.run().plan().id()),
                        () -> showPast(shell));
        this.leave = new LeaveModel(reload);
        this.newVersion =
                new NewVersionModel(session, shell.practice(), host.threads(), shell::readAgain);
        this.copies = shell.copies();
        copies.takePlanFrom(reload::toPractise);
        this.panel = new Lazy<>(() -> panel(shell));
        this.evidence = new Lazy<>(() -> new ResultsView(reload, past, zone));
        recall(shell);
        shell.details().whenTestReadChanges(reload::plan);
        reload.stateProperty().addListener((_, before, now) -> follow(shell, before, now));
        // a run on another cluster says nothing about the mounts shown now
        connection.addListener((_, _, _) -> showOnBoard(shell));
        shell.askBeforeLeaving(leave::mayLeave);
        shell.signInAgain().keepPlan(this::keep);
    }

    /// Keeps the plan's options, an open verdict and their open panel, to go on after signing in again.
    private Runnable keep() {
        Runnable options = reload.options().keep();
        ReloadState state = reload.stateProperty().get();
        Optional<Workspace> open =
                workspace.filter(w -> w.panel().shows() && !(state instanceof ReloadState.Nothing));
        return () -> {
            options.run();
            state.run().ifPresent(reload::show);
            open.ifPresent(Workspace::showReload);
        };
    }

    /// Does everything that the beginning and the end of a run change outside its own page.
    private void follow(WindowModel shell, ReloadState before, ReloadState now) {
        shell.live().hold(now.underWay());
        showOnBoard(shell);
        boolean arrived = planAwaited && now instanceof ReloadState.Planning;
        if (arrived || before.underWay() != now.underWay()) {
            planAwaited = false;
            workspace.ifPresent(Workspace::showReload);
        }
        // only when the user opens, changes or confirms a plan, because each refresh plans again
        Optional<ReloadPlan> open = openPlan(now).filter(ReloadPlan::dependsOnConnections);
        if (open.isPresent()
                && (before.getClass() != now.getClass()
                        || !openPlan(before)
                                .map(ReloadPlan::choice)
                                .equals(open.map(ReloadPlan::choice)))) {
            shell.readConnections();
        }
        // a fast run may end at once, and an ended one may be shown again
        boolean begun = before instanceof ReloadState.Starting && now.run().isPresent();
        boolean ended = before.underWay() && now instanceof ReloadState.Ended;
        // the board itself shows the run
        if (begun && shell.placeProperty().get() != Screen.BOARD) {
            shell.go(Screen.RESULTS);
        }
        if (begun || ended) {
            // its page must not stay behind that of a past run
            past.now();
            readJournal(shell);
        }
        // a new check of an ended run must not contradict the other screens
        boolean checked = before instanceof ReloadState.Ended && now instanceof ReloadState.Ended;
        if (ended || checked) {
            shell.readAgain();
        }
    }

    private static Optional<ReloadPlan> openPlan(ReloadState state) {
        return switch (state) {
            case ReloadState.Planning p -> Optional.of(p.plan());
            case ReloadState.Confirming c -> Optional.of(c.plan());
            default -> Optional.empty();
        };
    }

    private void showPast(WindowModel shell) {
        workspace.ifPresent(Workspace::giveRoom);
        shell.go(Screen.RESULTS);
        evidence.get().focusContent();
    }

    /// Makes past runs available to the search, the details and the Evidence screen.
    private void recall(WindowModel shell) {
        shell.palette().whenBegun(past::look);
        shell.placeProperty()
                .subscribe(place -> {
                    if (place == Screen.RESULTS) {
                        past.look();
                    }
                });
        noticeOthers(shell);
        past.toldProperty().subscribe(told -> shell.palette().offer(Section.RUNS, things(told)));
    }

    /// Reads the journal with each snapshot while past runs may be visible, because another Reseat may have written to it.
    private void noticeOthers(WindowModel shell) {
        shell.snapshots()
                .shownProperty()
                .addListener((_, _, snapshot) -> {
                    if (snapshot.isPresent()
                            && (shell.opening().openedProperty().get().isPresent()
                                    || shell.placeProperty().get() == Screen.RESULTS)) {
                        readJournal(shell);
                    }
                });
    }

    private void readJournal(WindowModel shell) {
        past.look();
        shell.details().journalHasChanged();
    }

    private List<SearchItem> things(HistoryModel.Result told) {
        HistoryText words = past.words();
        return told.runs().stream()
                .map(r ->
                        new SearchItem(
                                "run:" + r.run().value(),
                                r.what(),
                                words.beside(r),
                                () -> past.open(r.run())))
                .toList();
    }

    private ReloadPanelView panel(WindowModel shell) {
        return new ReloadPanelView(
                reload,
                past,
                new ShellPanelHost(shell, newVersion),
                shell.placeProperty().map(place -> place != Screen.RESULTS));
    }

    /// Shows a run on the board if it is on the connected cluster and namespace.
    private void showOnBoard(WindowModel shell) {
        Optional<Connection> connection = shell.connectionProperty().get();
        Optional<RunView> run = reload.stateProperty().get().run();
        shell.board()
                .runProperty()
                .set(
                        run.filter(r ->
                                connection.filter(c -> c.reaches(r.run().plan())).isPresent()));
    }

    /// The checks before leaving. The application also uses them before closing the window.
    public LeaveModel leave() {
        return leave;
    }

    public ReloadModel reload() {
        return reload;
    }

    /// Plans the same as on another cluster, and then opens the panel, which a narrow window hides.
    public void planLike(ReloadPlan plan) {
        reload.planLike(plan);
        planAwaited = true;
    }

    void showIn(Workspace made) {
        workspace = Optional.of(made);
    }

    NewVersionModel newVersion() {
        return newVersion;
    }

    HistoryModel past() {
        return past;
    }

    ReloadPanelView panel() {
        return panel.get();
    }

    Page evidence() {
        return evidence.get();
    }

    /// Creates the dialogs for confirming a reload, for leaving during one, and for a new version.
    List<Node> questions() {
        return List.of(
                new ConfirmView(reload),
                new ConfirmRehearsalView(reload),
                new LeaveView(leave),
                new NewVersionView(newVersion),
                new CopyView(copies));
    }
}
