package dev.reseat.ui.reload;

import dev.reseat.reload.Check;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.ui.kit.Action;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.Namespace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Says what the user should know about a plan, as cards. Pure.
public final class PlanCards {
    /// Limits the lines of a card. The rest is only counted.
    private static final int LINES = 12;

    private PlanCards() {}

    /// Returns what the user should know about a plan that reloads nothing.
    ///
    /// @param said notes that the dialog shows elsewhere
    public static List<Card> all(ReloadPlan plan, List<Check> said) {
        return Stream.concat(
                        Stream.concat(stops(plan).stream(), risks(plan, List.of()).stream()),
                        Stream.of(passed(plan, said)))
                .filter(c -> !c.empty())
                .toList();
    }

    /// Returns why the plan can't be sent. Empty if it can.
    static Optional<Card> stops(ReloadPlan plan) {
        List<String> why =
                plan.checks().stream()
                        .filter(c -> c.level() == Check.Level.STOP)
                        .map(Check::text)
                        .toList();
        if (why.isEmpty() && !plan.steps().isEmpty()) {
            return Optional.empty();
        }
        String first = why.isEmpty() ? Messages.text("reload.noStep") : why.getFirst();
        return Optional.of(
                Card.framed("reload-stops", Tone.DANGER, first)
                        .with(lines(why.stream().skip(1).toList(), Line::plain)));
    }

    /// Returns the earlier failures of the plan's versions. Empty if there are none.
    static Optional<Card> failedBefore(ReloadPlan plan) {
        List<Check> failures = plan.failedBefore();
        if (failures.isEmpty()) {
            return Optional.empty();
        }
        Tone tone = failures.stream().anyMatch(Check::alarming) ? Tone.DANGER : Tone.NEUTRAL;
        String title = Messages.text("reload.failedBefore", failures.size());
        return Optional.of(
                Card.framed("reload-failed-before", tone, title)
                        .with(lines(failures, c -> Line.plain(c.text()))));
    }

    /// @param rights checks for rights that the token lacks
    static Card denied(List<Check> rights) {
        return Card.framed("reload-denied", Tone.ATTENTION, rights.getFirst().text())
                .with(lines(rights.stream().skip(1).toList(), c -> Line.plain(c.text())))
                .with(Line.plain(Messages.text("reload.denied")));
    }

    /// @param trouble why the run couldn't start
    static Card notStarted(String trouble) {
        return Card.framed("reload-not-started", Tone.DANGER, Messages.text("reload.notStarted"))
                .with(Line.plain(trouble));
    }

    /// Returns the warnings, the gravest first.
    ///
    /// @param said checks that another card shows
    static Optional<Card> risks(ReloadPlan plan, List<Check> said) {
        return risks("reload-risks", plan, said);
    }

    private static Optional<Card> risks(String id, ReloadPlan plan, List<Check> said) {
        List<Check> risks =
                plan.checks().stream()
                        .filter(c -> c.level() == Check.Level.WARNING && !c.alarming())
                        .filter(c -> !said.contains(c))
                        .toList();
        if (risks.isEmpty() || plan.steps().isEmpty()) {
            return Optional.empty();
        }
        String title = Messages.text("reload.risks", risks.size());
        Line[] lines = lines(risks, c -> new Line(Line.Mark.WARNING, c.text(), copy(id, c)));
        return Optional.of(Card.framed(id, Tone.ATTENTION, title).with(lines));
    }

    private static Action[] copy(String id, Check check) {
        return check.command().isEmpty()
                ? new Action[0]
                : new Action[] {
                    Action.copy(id + "-copy", check.command())
                            .named(Messages.text("reload.check.copy"))
                };
    }

    /// Returns what the user can do beforehand, and the versions to go back to.
    static List<Card> beside(ReloadPlan plan) {
        List<Card> cards = new ArrayList<>();
        for (Check c : plan.checks()) {
            if (c.level() == Check.Level.NOTE && !c.command().isEmpty()) {
                String id = "reload-todo-" + cards.size();
                cards.add(
                        Card.framed(id, Tone.NEUTRAL, "").with(Line.plain(c.text(), copy(id, c))));
            }
        }
        List<Check> back = plan.checks().stream().filter(Check::leadsBack).toList();
        if (!back.isEmpty()) {
            cards.add(Card.section("reload-back", "").with(lines(back, PlanCards::good)));
        }
        return cards;
    }

    private static Line good(Check check) {
        return new Line(Line.Mark.GOOD, check.text());
    }

    /// Returns the checks that need no decision.
    ///
    /// @param said checks that another card shows
    static Card passed(ReloadPlan plan, List<Check> said) {
        List<Check> rest =
                plan.checks().stream()
                        .filter(c -> !c.leadsBack() && !said.contains(c) && c.command().isEmpty())
                        .toList();
        Stream<Line> passed =
                rest.stream().filter(c -> c.level() == Check.Level.PASS).map(PlanCards::good);
        Stream<Line> notes =
                rest.stream()
                        .filter(c -> c.level() == Check.Level.NOTE)
                        .map(c -> Line.muted(c.text()));
        return Card.section("reload-passed", "")
                .with(Stream.concat(passed, notes).toArray(Line[]::new));
    }

    /// Counts the lines of [#passed]: `4 checks passed, 1 note`.
    static String count(Card passed) {
        int all = passed.lines().size();
        long good = passed.lines().stream().filter(l -> l.mark() == Line.Mark.GOOD).count();
        long notes = all - good;
        return Messages.text("reload.passed", good, notes, Math.min(good, notes));
    }

    /// Returns the selected mounts that aren't reloaded, by their reasons.
    static Card skipped(ReloadPlan plan) {
        Map<String, List<String>> paths = new LinkedHashMap<>();
        for (LeftOut left : plan.leftOut()) {
            paths.computeIfAbsent(left.why(), _ -> new ArrayList<>()).add(left.path().value());
        }
        Card card = Card.section("reload-left-out", "");
        for (var reason : paths.entrySet()) {
            card =
                    card.with(Line.muted(reason.getKey()))
                            .with(lines(reason.getValue(), p -> new Line(Line.Mark.CODE, p)));
        }
        return card;
    }

    static List<Card> steps(ReloadPlan plan) {
        Card steps =
                Card.section("reload-steps", Messages.text("reload.steps"))
                        .with(lines(plan.steps(), s -> step(plan, s)));
        Namespace home = plan.origin().namespace();
        Card others =
                Card.section("reload-interrupted", Messages.text("reload.interrupted"))
                        .with(lines(plan.interrupted(), m -> Line.pair(m.seenFrom(home), "")));
        return Stream.of(steps, others).filter(c -> !c.empty()).toList();
    }

    private static Line step(ReloadPlan plan, Step step) {
        return Line.plain(PlanWords.step(plan, step)).beside(PlanWords.hits(plan, step));
    }

    /// Returns what the user confirms.
    ///
    /// @param outdated true if the cluster has changed since
    static List<Card> confirmation(ReloadPlan plan, boolean outdated) {
        List<Card> cards = new ArrayList<>();
        if (outdated) {
            cards.add(
                    Card.framed(
                            "reload-confirm-newer",
                            Tone.DANGER,
                            Messages.text("reload.confirm.newer")));
        }
        List<Check> fails = plan.checks().stream().filter(Check::alarming).toList();
        if (!fails.isEmpty()) {
            cards.add(
                    Card.framed("reload-confirm-fails", Tone.DANGER, "")
                            .with(lines(fails, c -> new Line(Line.Mark.BAD, c.text()))));
        }
        String how = PlanWords.how(plan);
        if (!how.isEmpty()) {
            String wait = plan.stepsDown() ? "" : " " + PlanWords.clients(plan);
            Card card = Card.section("reload-confirm-how", "");
            if (!plan.mounts().isEmpty()) {
                card = card.with(Line.plain(PlanWords.scope(plan)));
            }
            cards.add(card.with(Line.plain(how + wait)));
        }
        risks("reload-confirm-risks", plan, List.of()).ifPresent(cards::add);
        List<Check> notes =
                plan.lasting().stream().filter(c -> c.level() == Check.Level.NOTE).toList();
        if (!notes.isEmpty()) {
            cards.add(lasting("reload-confirm-lasting", notes));
        }
        return cards;
    }

    /// Returns what other nodes still need, however well the reload goes.
    static Card lasting(String id, List<Check> checks) {
        return Card.section(id, "")
                .with(lines(checks, c -> new Line(Line.Mark.WARNING, c.text(), copy(id, c))));
    }

    private static <T> Line[] lines(List<T> all, Function<T, Line> line) {
        Stream<Line> more =
                all.size() > LINES
                        ? Stream.of(Line.muted(Messages.text("reload.more", all.size() - LINES)))
                        : Stream.of();
        return Stream.concat(all.stream().limit(LINES).map(line), more).toArray(Line[]::new);
    }
}
