package dev.reseat.ui.reload;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResults;
import dev.reseat.reload.ConnectionResults.AtNode;
import dev.reseat.reload.NextMove;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.NextStep.Kind;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Recommendation;
import dev.reseat.ui.kit.Action;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.PluginErrorGuide;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The database connections of an ended run, as cards: what to do, and which are down. Pure.
final class DatabaseCards {
    /// Limits the connections that are named as down. The report has all.
    private static final int DOWN = 6;

    private final RunSituation now;
    private final RunActions does;
    private final ReloadPlan plan;
    private final ConnectionResults results;
    private final List<AtNode> down;
    private final List<NextMove> moves;

    /// False if another card has the blue button.
    private final boolean recommends;

    DatabaseCards(RunSituation now, RunActions does) {
        this.now = now;
        this.does = does;
        this.plan = now.run().plan();
        this.results =
                now.view().over()
                        ? ConnectionResults.of(now.run())
                        : new ConnectionResults(List.of(), List.of());
        this.down = results.down();
        Recommendation best = now.best(now.steps());
        this.recommends = best instanceof Recommendation.Nothing;
        this.moves =
                now.open() && !(best instanceof Recommendation.Check)
                        ? NextMove.after(
                                now.run(),
                                now.cluster().flatMap(a -> a.snapshot().catalog().known()))
                        : List.of();
    }

    boolean any() {
        return !results.all().isEmpty();
    }

    boolean anyDown() {
        return !down.isEmpty();
    }

    List<Card> cards() {
        return List.of(repair(), moves(), down(), others());
    }

    private Card repair() {
        Card card = Card.framed("run-connections-repair", Tone.DANGER, "");
        if (down.isEmpty() || !now.open() || !now.known()) {
            return card;
        }
        ConnectionResult worst = down.getFirst().result();
        String nodes = RunFacts.named(down.stream().map(AtNode::node).distinct().toList());
        card =
                card.with(
                        Line.step(
                                worst.state() == ConnectionResult.State.CANNOT_CONNECT
                                        ? Messages.text("run.connections.connect", worst.program())
                                        : Messages.text(
                                                        "run.connections.start",
                                                        nodes,
                                                        worst.program())
                                                + " "
                                                + PluginErrorGuide.explain(
                                                                worst.words(),
                                                                plan.traits().product())
                                                        .map(PluginErrorGuide.Advice::sentences)
                                                        .orElse(Messages.text("run.log", nodes))));
        if (plan.changesSettings()) {
            return card.with(
                    moves(Kind.RETRY).map(m -> Line.step("", button(m, 0))).toArray(Line[]::new));
        }
        NextStep again = Recommendation.reopening(plan, results);
        List<MountPath> engines = again.mounts();
        String text =
                Messages.text(
                        "reload.next.heal",
                        engines.size() == 1
                                ? engines.getFirst().value()
                                : Plurals.of(engines.size(), "mount"));
        return card.with(
                Line.step(
                        "",
                        action(
                                "run-connections-reload",
                                text,
                                moves(Kind.GO_BACK).findAny().isEmpty(),
                                () -> does.follow().accept(again))));
    }

    private Stream<NextMove> moves(Kind kind) {
        return moves.stream().filter(m -> m.kind() == kind);
    }

    private Card moves() {
        Card card = Card.section("run-connections-next", "");
        List<NextMove> back = moves(Kind.GO_BACK).toList();
        Stream<Action> buttons =
                Stream.of(
                                moves(Kind.CONTINUE).map(m -> button(m, 0)),
                                moves(Kind.RETRY)
                                        .filter(_ -> down.isEmpty())
                                        .map(m -> button(m, 0)),
                                IntStream.range(0, back.size())
                                        .mapToObj(i -> button(back.get(i), i)))
                        .flatMap(some -> some);
        for (Action button : buttons.toList()) {
            card =
                    button.kind() == Action.Kind.RECOMMENDED
                            ? card.with(Line.plain("", button))
                            : card.with(button);
        }
        return card;
    }

    private Action button(NextMove move, int nth) {
        boolean best = Recommendation.among(moves, results).equals(Optional.of(move));
        Runnable plans = () -> does.change().accept(move.target());
        return switch (move.kind()) {
            case GO_BACK ->
                    action(
                            "run-connections-back-" + nth,
                            Messages.text(
                                    "reload.next.goBack",
                                    plan.changesSettings()
                                            ? move.target().label()
                                            : move.target().plugin() + " " + move.target().label()),
                            best,
                            plans);
            case CONTINUE ->
                    action(
                            "run-connections-continue",
                            move.without()
                                    .map(c -> Messages.text("run.connections.without", c.name()))
                                    .orElse(Messages.text("run.continue")),
                            best,
                            plans);
            case RETRY, HEAL, STEP_DOWN ->
                    action(
                            "run-connections-retry",
                            Messages.text("run.connections.retry"),
                            false,
                            plans);
        };
    }

    private Action action(String id, String text, boolean best, Runnable run) {
        return best && recommends ? Action.recommended(id, text, run) : Action.plain(id, text, run);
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
