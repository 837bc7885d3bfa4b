package dev.reseat.ui.reload.model;

import dev.reseat.reload.advice.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.NextSteps;
import dev.reseat.session.Recommendation;
import dev.reseat.session.Session;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.snapshot.Assessment;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Plans the next steps of the shown run in the background, again for each snapshot. FX thread only.
public final class NextStepsModel {
    private final WindowSession session;
    private final Threads threads;
    private final LatestOnlyWorker<Question> latest;
    private final ReadOnlyObjectWrapper<NextSteps> listed =
            new ReadOnlyObjectWrapper<>(NextSteps.NONE);
    private Optional<Question> asked = Optional.empty();
    private boolean open;

    /// Compares by identity, because a run and a snapshot can be large.
    @SuppressWarnings("ReferenceEquality")
    private record Question(Session session, ReloadRun run, Assessment now, boolean first) {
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

    /// Returns the newest list for an ended run of this cluster. It is empty until the first one is made.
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
        if (same.filter(q -> q.saw(now.get())).isEmpty()) {
            Question question = new Question(on.get(), run, now.get(), same.isEmpty());
            asked = Optional.of(question);
            if (question.first()) {
                listed.set(NextSteps.NONE);
            }
            open = true;
            latest.ask(question);
        }
        return listed.get();
    }

    /// Shows a first list before it asks the nodes, because a silent one takes seconds.
    private void answer(Question q) {
        RunSeries series = q.session().series(q.run());
        if (q.first()) {
            show(q, NextSteps.of(series, true, q.now(), c -> q.session().draft(q.now(), c)));
        }
        show(q, q.session().nextSteps(series, q.now()));
        threads.fx()
                .execute(() ->
                        open &=
                                asked.filter(a -> a.isAbout(q.session(), q.run()) && a.saw(q.now()))
                                        .isEmpty());
    }

    private void show(Question q, NextSteps steps) {
        threads.fx()
                .execute(() -> {
                    if (asked.filter(a -> a.isAbout(q.session(), q.run())).isPresent()) {
                        listed.set(steps);
                    }
                });
    }

    /// Returns true while the list for the newest snapshot isn't there yet.
    public boolean planning() {
        return open;
    }

    /// Changes when [#of] has another answer.
    public ReadOnlyObjectProperty<NextSteps> listedProperty() {
        return listed.getReadOnlyProperty();
    }
}
