package dev.reseat.ui.reload.model;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Session;
import dev.reseat.ui.state.EventLog;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.snapshot.Assessment;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/// Checks an ended run again in the background, one at a time. FX thread only.
public final class CheckAgainModel {
    private static final System.Logger LOG = System.getLogger(CheckAgainModel.class.getName());

    private final WindowSession session;
    private final Threads threads;
    private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
    private Set<DownMount.Key> noticed = Set.of();

    CheckAgainModel(WindowSession session, Threads threads) {
        this.session = session;
        this.threads = threads;
    }

    /// Checks a run, unless another check is in progress.
    ///
    /// @param then receives the run with the result, on the FX thread
    public void of(RunView run, Consumer<RunView> then) {
        Optional<Session> on = session.get();
        if (busy.get() || on.isEmpty()) {
            return;
        }
        busy.set(true);
        threads.ask(
                () -> checked(on.get(), run),
                later -> {
                    busy.set(false);
                    then.accept(later);
                });
    }

    /// Checks a run once for each mount that goes down after its end, so that it doesn't go on looking like a success.
    void ifWorse(RunView run, Assessment now, Consumer<RunView> then) {
        if (busy.get()) {
            return;
        }
        Set<DownMount.Key> before = noticed;
        noticed = run.downSince(now);
        if (!before.containsAll(noticed)) {
            of(run, then);
        }
    }

    private static RunView checked(Session on, RunView view) {
        try {
            ReloadRun run = view.run();
            EventLog events = view.events();
            for (ReloadEvent e : on.checkAgain(run)) {
                run = run.after(e);
                events = events.plus(e);
            }
            Progress progress = new Progress(run, view.progress().notRecorded());
            return new RunView(progress, events, view.places());
        } catch (RuntimeException e) {
            // enable the button again, so that the user can retry
            LOG.log(System.Logger.Level.ERROR, "a run could not be checked again", e);
            return view;
        }
    }

    public ReadOnlyBooleanProperty busyProperty() {
        return busy.getReadOnlyProperty();
    }
}
