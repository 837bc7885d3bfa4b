package dev.reseat.ui.reload.model;

import dev.reseat.reload.SecretValues;
import dev.reseat.reload.state.Progress;
import dev.reseat.session.Approval;
import dev.reseat.session.Refusal;
import dev.reseat.session.Session;
import dev.reseat.session.StartResult;
import dev.reseat.ui.state.EventLog;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.PlanPlaces;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.Threads;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts a run and shows its progress. Keeps all events in order, but shows only the newest state. Panel and board get the same
/// [RunView], so they never show different states.
public final class RunFeed {
    private static final System.Logger LOG = System.getLogger(RunFeed.class.getName());

    private final Threads threads;
    private final FxValue<Optional<RunView>> shown;
    private final CompletableFuture<StartResult.Begun> handle = new CompletableFuture<>();
    private boolean forgotten;

    /// Set by whichever comes first: the start of the run, or the user who withdraws it.
    private final AtomicBoolean decided = new AtomicBoolean();

    // the run publishes one change at a time
    private EventLog events = EventLog.EMPTY;
    private @Nullable PlanPlaces places;

    private record Step(Progress progress, EventLog events, PlanPlaces places) {}

    public RunFeed(Threads threads, Consumer<RunView> show) {
        this.threads = threads;
        this.shown = new FxValue<>(Optional.empty(), threads.fx());
        shown.property().addListener((_, _, now) -> now.filter(_ -> !forgotten).ifPresent(show));
    }

    /// Starts a run in the background.
    ///
    /// @param refused runs on the FX thread if nothing was sent
    public void begin(
            Session session, Approval approval, SecretValues secrets, Consumer<Refusal> refused) {
        threads.ask(
                () -> start(session, approval, secrets),
                started -> {
                    if (started instanceof Refusal refusal && !forgotten) {
                        refused.accept(refusal);
                    }
                });
    }

    private StartResult start(Session session, Approval approval, SecretValues secrets) {

        // a fast run has more events than the window can show
        LatestOnlyWorker<Step> latest = new LatestOnlyWorker<>(threads.background(), this::publish);
        try {
            StartResult started =
                    session.apply(
                            approval,
                            secrets,
                            progress -> latest.ask(add(progress)),
                            () -> !decided.get(),
                            this::decide);
            if (started instanceof StartResult.Begun begun) {
                handle.complete(begun);
            }
            return started;
        } catch (RuntimeException e) {
            // after a defect, the window must not wait forever
            LOG.log(System.Logger.Level.ERROR, "a run could not be begun", e);
            return new Refusal(
                    Refusal.Code.NOT_RECORDED,
                    "Reseat failed before the run began, and nothing was sent: " + e.getMessage());
        }
    }

    private void publish(Step step) {
        shown.publish(Optional.of(new RunView(step.progress(), step.events(), step.places())));
    }

    /// Adds the newest event. Progress may come without one, for example if the journal fails.
    private Step add(Progress progress) {
        progress.run()
                .newest()
                .filter(e -> e.number() > events.size())
                .ifPresent(e -> events = events.plus(e));
        places = places == null ? PlanPlaces.of(progress.run().plan()) : places;
        return new Step(progress, events, places);
    }

    private boolean decide() {
        return decided.compareAndSet(false, true);
    }

    /// Prevents the run, and shows nothing more of it. Call it on the FX thread.
    ///
    /// @return false if the run has begun already
    boolean withdraw() {
        boolean early = decide();
        forgotten |= early;
        return early;
    }

    /// Shows nothing more of the run, which goes on if it has begun. Call it on the FX thread.
    void forget() {
        decided.set(true);
        forgotten = true;
    }

    /// Passes a request to the run, as soon as it has started.
    void tell(Consumer<StartResult.Begun> request) {
        var _ = handle.thenAccept(request);
    }
}
