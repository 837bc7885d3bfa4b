package dev.reseat.ui.reload.model;

import dev.reseat.reload.adviser.UnfinishedMove;
import dev.reseat.session.Session;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Finds the unfinished moves in the background, again for each snapshot. FX thread only.
public final class UnfinishedMovesModel {
    private final FxValue<List<UnfinishedMove>> moves;

    private record Question(Optional<Session> session, Optional<Assessment> now) {
        List<UnfinishedMove> answer() {
            return session.flatMap(on -> now.map(on::unfinished)).orElse(List.of());
        }
    }

    public UnfinishedMovesModel(WindowSession session, Threads threads) {
        this.moves = new FxValue<>(List.of(), threads.fx());
        LatestOnlyWorker<Question> latest =
                new LatestOnlyWorker<>(
                        threads.background(), question -> moves.publish(question.answer()));
        session.snapshots()
                .shownProperty()
                .addListener((_, _, now) -> latest.ask(new Question(session.get(), now)));
    }

    public ReadOnlyObjectProperty<List<UnfinishedMove>> movesProperty() {
        return moves.property();
    }
}
