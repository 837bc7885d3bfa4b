package dev.reseat.ui.reload.model;

import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.session.Session;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/// Plans the next steps of the shown run in the background, again for each snapshot. FX thread only.
public final class NextStepsModel {
    private final WindowSession session;
    private final Threads threads;
    private final LatestOnlyWorker<Question> latest;
    private final ReadOnlyObjectWrapper<NextSteps> listed =
            new ReadOnlyObjectWrapper<>(NextSteps.NONE);
    private Optional<Question> asked = Optional.empty();
    private List<String> nodesLeft = List.of();
    private boolean open;
    private boolean answered;
    private Runnable onAnswer = () -> {};
    private final BooleanProperty reading = new SimpleBooleanProperty();

    /// Compares by identity, because a run and a snapshot can be large.
    @SuppressWarnings("ReferenceEquality")
    private record Question(Session session, ReloadRun run, Assessment now) {
        boolean isAbout(Session on, ReloadRun other) {
            return session == on && run == other;
        }

        boolean saw(Assessment other) {
            return now == other;
        }
    }

    NextStepsModel(WindowSession session, Threads threads) {
        this.session = session;
        this.threads = threads;
        this.latest = new LatestOnlyWorker<>(threads.background(), this::answer);
    }

    /// Returns the newest list for an ended run of this cluster. It has no step until the nodes have answered, because a provisional button could change its meaning under the pointer.
    ///
    /// @param known as in [RunSituation]
    public NextSteps of(ReloadRun run, boolean known) {
        Optional<Session> on = session.get();
        Optional<Assessment> now = session.snapshots().shownProperty().get();
        if (Recommendation.checksFirst(run, known)) {
            return NextSteps.CHECK_FIRST;
        }
        if (on.isEmpty() || now.isEmpty()) {
            return NextSteps.NONE;
        }
        Optional<Question> same = asked.filter(q -> q.isAbout(on.get(), run));
        if (same.isEmpty() && reading.get() && !readSinceEnd(run, now.get().snapshot())) {
            open = true;
            return waiting(run);
        }
        if (same.filter(q -> q.saw(now.get())).isEmpty()) {
            Question question = new Question(on.get(), run, now.get());
            asked = Optional.of(question);
            if (same.isEmpty()) {
                answered = false;
                listed.set(waiting(run));
            }
            open = true;
            latest.ask(question);
        }
        return listed.get();
    }

    /// The way back depends on the versions that the run has left set.
    private static boolean readSinceEnd(ReloadRun run, ClusterSnapshot snapshot) {
        Instant end = run.endedAt().orElse(Instant.MIN);
        return Stream.of(snapshot.secrets(), snapshot.auths())
                .flatMap(table -> table.whenRead().stream())
                .allMatch(end::isBefore);
    }

    private static NextSteps waiting(ReloadRun run) {
        boolean trouble = AttentionNeeded.after(run) || !Damage.of(run).none();
        return trouble ? NextSteps.saying(Messages.text("run.next.waiting")) : NextSteps.NONE;
    }

    private void answer(Question q) {
        RunSeries series = q.session().series(q.run());
        show(q, q.session().nextSteps(series, q.now()), series.nodesLeft());
        threads.fx()
                .execute(() ->
                        open &=
                                asked.filter(a -> a.isAbout(q.session(), q.run()) && a.saw(q.now()))
                                        .isEmpty());
    }

    private void show(Question q, NextSteps steps, List<String> left) {
        threads.fx()
                .execute(() -> {
                    if (asked.filter(a -> a.isAbout(q.session(), q.run())).isPresent()) {
                        answered = true;
                        nodesLeft = left;
                        listed.set(steps);
                        onAnswer.run();
                    }
                });
    }

    /// Returns the recommendation for a run, without asking for it. Empty until its first list is there.
    @SuppressWarnings("ReferenceEquality") // as in Question
    public Optional<Recommendation> recommendation(ReloadRun run) {
        if (answered && asked.filter(q -> q.run() == run).isPresent()) {
            return Optional.of(listed.get().best());
        }
        return Optional.empty();
    }

    /// Returns the ticket of the run whose list has a step. Empty for any other step.
    String ticketFor(FollowUp step) {
        boolean offered = listed.get().offers().stream().anyMatch(o -> o.step().equals(step));
        return offered ? asked.map(q -> q.run().plan().origin().note()).orElse("") : "";
    }

    /// Returns [RunSeries#nodesLeft] for the newest list.
    public List<String> nodesLeft() {
        return nodesLeft;
    }

    /// Sets the action that follows each list, also an unchanged one.
    public void whenAnswered(Runnable action) {
        onAnswer = action;
    }

    /// Returns true while the list for the newest snapshot isn't there yet.
    public boolean planning() {
        return open;
    }

    /// True while the window reads the cluster. A first list waits for the mounts, but no longer than that.
    public BooleanProperty readingProperty() {
        return reading;
    }

    /// Changes when [#of] has another answer.
    public ReadOnlyObjectProperty<NextSteps> listedProperty() {
        return listed.getReadOnlyProperty();
    }
}
