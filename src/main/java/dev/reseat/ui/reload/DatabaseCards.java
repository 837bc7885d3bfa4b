package dev.reseat.ui.reload;

import dev.reseat.reload.ConnectionResults;
import dev.reseat.reload.ConnectionResults.AtNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.stream.Collectors;

/// The database connections of an ended run, as cards: which are down, and how the others are. Pure.
final class DatabaseCards {
    /// Limits the connections that are named as down. The report has all.
    private static final int DOWN = 6;

    private final RunSituation now;
    private final ReloadPlan plan;
    private final ConnectionResults results;
    private final List<AtNode> down;

    @SuppressWarnings("UnusedVariable")
    DatabaseCards(RunSituation now, RunActions does) {
        this.now = now;
        this.plan = now.run().plan();
        this.results =
                now.view().over()
                        ? ConnectionResults.of(now.run())
                        : new ConnectionResults(List.of(), List.of());
        this.down = results.down();
    }

    boolean any() {
        return !results.all().isEmpty();
    }

    boolean anyDown() {
        return !down.isEmpty();
    }

    List<Card> cards() {
        return List.of(down(), others());
    }

    private Card down() {
        Card card =
                Card.section(
                        "run-connections-down",
                        Messages.text(
                                now.known()
                                        ? "run.connections.down"
                                        : "run.connections.down.formerly"));
        for (AtNode d : down.subList(0, Math.min(DOWN, down.size()))) {
            card =
                    card.with(
                            Line.pair(
                                    d.result().connection().toString(),
                                    d.result().state().shown()));
        }
        String words =
                down.stream()
                        .map(d -> d.result().words())
                        .distinct()
                        .limit(DOWN)
                        .collect(Collectors.joining("\n"))
                        .strip();
        return card.with(
                Line.muted(
                        down.size() > DOWN ? Messages.text("reload.more", down.size() - DOWN) : ""),
                Line.folded(Messages.text("run.message"), words));
    }

    /// Sums up the other connections of reloaded engines. The verdict of a move does that itself, but a later check can find other
    /// versions.
    private Card others() {
        Card card =
                Card.section(
                        "run-connections",
                        Messages.text(
                                anyDown() ? "run.connections.others" : "details.connections"));
        if (!plan.changesSettings()) {
            return card.with(
                    new Line(Line.Mark.UNKNOWN, results.openSentences()),
                    Line.muted(results.fineSentences()));
        }
        return card.with(
                results.all().stream()
                        .map(AtNode::result)
                        .filter(r -> !r.down() && now.run().checkedAgain().isPresent())
                        .limit(DOWN)
                        .map(r ->
                                Line.pair(
                                        r.connection().toString(),
                                        r.open() ? r.state().shown() : r.program()))
                        .toArray(Line[]::new));
    }
}
