package dev.reseat.ui.reload.history;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.Progress;
import dev.reseat.session.Connection;
import dev.reseat.ui.reload.model.OpenedRun;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.PastBadges;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/// Past runs from this computer's journal: a list of the newest, and one that is open. They can be read and reported, but never
/// sent. FX thread only.
public final class HistoryModel implements OpenedRun {
    /// Limits the runs in the list and in the search.
    public static final int MOST = 200;

    private static final System.Logger LOG = System.getLogger(HistoryModel.class.getName());

    private final UiServices services;
    private final LatestOnlyWorker<Boolean> latest;
    private final FxValue<Result> recent;
    private final ReadOnlyObjectWrapper<ShownRun> shown =
            new ReadOnlyObjectWrapper<>(new ShownRun.AtNow());
    private final ObservableValue<Optional<Shown>> opened = shown.map(ShownRun::past);
    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private final Supplier<Optional<RunId>> current;
    private final Runnable show;
    private Runnable chosen = () -> {};

    /// Only the background worker uses them.
    private PastBadges badges = PastBadges.NONE;

    /// The list of recent runs.
    ///
    /// @param read false before the first read
    /// @param trouble why the journal can't be read, as a sentence; empty if it can
    public record Result(
            boolean read, List<Journal.Summary> runs, PastBadges badges, String trouble) {}

    /// @param current the run in this window whose page is open
    public HistoryModel(
            UiServices services,
            ReadOnlyObjectProperty<Optional<Connection>> connection,
            Supplier<Optional<RunId>> current,
            Runnable show) {
        this.show = show;
        this.connection = connection;
        this.current = current;
        this.services = services;
        this.recent =
                new FxValue<>(new Result(false, List.of(), badges, ""), services.threads().fx());
        this.latest = new LatestOnlyWorker<>(services.threads().background(), _ -> publishRecent());
        connection.addListener((_, _, _) -> now());
    }

    private void publishRecent() {
        Result now = recent();
        recent.publish(now);
        if (!badges.complete(now.runs())) {
            refresh();
        }
    }

    private Result recent() {
        try {
            List<Journal.Summary> runs = services.history().recent(MOST);
            badges = badges.withNext(runs, services.history());
            return new Result(true, runs, badges, "");
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.WARNING, "the journal could not be asked", e);
            return new Result(
                    true,
                    List.of(),
                    badges,
                    Messages.text("past.trouble", String.valueOf(e.getMessage())));
        }
    }

    public void refresh() {
        latest.ask(true);
    }

    /// Opens a run, reading it in the background. A later call replaces an earlier one. This window's own run opens as the
    /// current run instead.
    @Override
    public void open(RunId run) {
        if (current.get().filter(run::equals).isPresent()) {
            now();
            show.run();
            chosen.run();
            return;
        }
        ShownRun loading = new ShownRun.Message(Messages.text("past.reading"), "");
        shown.set(loading);
        show.run();
        services.threads().ask(() -> read(run), found -> replace(loading, found));
    }

    /// Shows a run in the panel, while the list stays.
    void mark(RunId run) {
        if (current.get().filter(run::equals).isPresent()) {
            shown.set(new ShownRun.AtList(Optional.empty()));
            chosen.run();
            return;
        }
        // a new value also drops the answer to an earlier call
        ShownRun loading = new ShownRun.AtList(opened.getValue());
        shown.set(loading);
        if (inPanel().filter(run::equals).isPresent()) {
            chosen.run();
            return;
        }
        services.threads()
                .ask(
                        () -> read(run),
                        found -> {
                            ShownRun next =
                                    found.past().isPresent()
                                            ? new ShownRun.AtList(found.past())
                                            : found;
                            replace(loading, next);
                        });
    }

    /// Returns the run whose page the panel has.
    Optional<RunId> inPanel() {
        return opened.getValue().map(past -> past.view().run().plan().id()).or(current);
    }

    /// Sets the action that brings the page of a run into sight.
    public void whenChosen(Runnable action) {
        chosen = action;
    }

    /// Compares by identity, so that the answer to an earlier call is dropped.
    @SuppressWarnings("ReferenceEquality")
    private void replace(ShownRun loading, ShownRun found) {
        if (shown.get() == loading) {
            shown.set(found);
            if (found.past().isPresent()) {
                chosen.run();
            }
        }
    }

    private ShownRun read(RunId run) {
        try {
            return services.history()
                    .read(run)
                    .map(HistoryModel::past)
                    .orElseGet(() -> unreadable(Messages.text("past.gone")));
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.WARNING, "a run of the past could not be read", e);
            return unreadable(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            // the events don't fit the plan, so something else has written to the record
            LOG.log(System.Logger.Level.ERROR, "a run of the past makes no sense", e);
            return unreadable(Messages.text("past.senseless"));
        }
    }

    private static ShownRun unreadable(String why) {
        return new ShownRun.Message(Messages.text("past.notRead"), why);
    }

    private static ShownRun past(Journal.Stored stored) {
        return new ShownRun.AtPast(
                new Shown(RunView.of(new Progress(stored.run(), ""), stored.events()), false));
    }

    @Override
    public ObservableValue<Optional<Shown>> openedProperty() {
        return opened;
    }

    /// Shows a past run with what was found since, unless another one is open by now.
    @Override
    public void show(RunView later) {
        if (opened.getValue().filter(past -> past.view().isSameRun(later)).isPresent()) {
            Shown checked = new Shown(later, true);
            shown.set(
                    shown.get() instanceof ShownRun.AtList
                            ? new ShownRun.AtList(Optional.of(checked))
                            : new ShownRun.AtPast(checked));
        }
    }

    @Override
    public void list() {
        shown.set(new ShownRun.AtList(Optional.empty()));
        show.run();
        refresh();
    }

    @Override
    public void now() {
        shown.set(new ShownRun.AtNow());
    }

    /// Returns true if a run was at the connected address, context and namespace. The list of runs doesn't know more.
    boolean here(Journal.Where where) {
        return connection
                .get()
                .filter(c ->
                        where.place().equals(c.where().place())
                                && where.namespace().equals(c.cluster().namespace()))
                .isPresent();
    }

    /// Returns what the list shows. Leaves out practice beside other runs, unless the window is connected to a practice cluster.
    Result listed(Result all) {
        boolean practicing =
                connection.get().map(Connection::where).filter(RunSummary::practiced).isPresent();
        List<Journal.Summary> others =
                all.runs().stream().filter(r -> !RunSummary.practiced(r.where())).toList();
        return practicing || others.isEmpty()
                ? all
                : new Result(all.read(), others, all.badges(), all.trouble());
    }

    ReadOnlyObjectProperty<Optional<Connection>> connectionProperty() {
        return connection;
    }

    public ReadOnlyObjectProperty<Result> recentProperty() {
        return recent.property();
    }

    ReadOnlyObjectProperty<ShownRun> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    public HistoryText words() {
        return new HistoryText(services.clock());
    }
}
