package dev.reseat.ui.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.StepText;
import dev.reseat.reload.rehearsal.TrialFailure;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.ErrorText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Says what the user should know about a plan, as cards. Pure.
public final class PlanCards {
    /// Limits the lines of a card. The rest is only counted.
    private static final int LINES = 12;

    /// The notes that a confirmation repeats, because they limit what the plan promises.
    private static final Set<Check.Code> CONFIRMED_NOTES =
            Set.of(
                    Check.Code.RIGHTS_UNREAD,
                    Check.Code.TOKEN_UNREAD,
                    Check.Code.HISTORY_UNREAD,
                    Check.Code.NODES_UNREAD,
                    Check.Code.NODES_PARTLY_READ,
                    Check.Code.ASKED_ELSEWHERE,
                    Check.Code.MIXED_SERVER_VERSIONS,
                    Check.Code.RELOAD_SPREADS,
                    Check.Code.BUILTINS_RESTART,
                    Check.Code.CONNECTIONS_MAY_FAIL,
                    Check.Code.CONNECTIONS_UNTESTED,
                    Check.Code.STOPS_AT_FIRST_FAILURE,
                    Check.Code.CONTINUES_AFTER_FAILURE,
                    Check.Code.TRIAL_OPEN);

    private PlanCards() {}

    /// Returns what the user should know about a plan that reloads nothing.
    ///
    /// @param said notes that the dialog shows elsewhere
    public static List<Card> all(ReloadPlan plan, List<Check> said) {
        return Stream.of(stops(plan), risks(plan, List.of()), Optional.of(passed(plan, said)))
                .flatMap(Optional::stream)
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
        // Waiting for a new active node is no error.
        Tone tone = plan.says(Check.Code.NODES_UNSETTLED) ? Tone.NEUTRAL : Tone.DANGER;
        return Optional.of(
                Card.framed("reload-stops", tone, first)
                        .with(lines(why.stream().skip(1).toList(), TextLine::plain)));
    }

    /// Returns the earlier failures of the plan's versions. Empty if there are none.
    ///
    /// @param alarming true if they speak against the plan
    static Optional<Card> failedBefore(ReloadPlan plan, boolean alarming, FailedReloads known) {
        List<Check> failures = plan.failedBefore();
        if (failures.isEmpty()) {
            return Optional.empty();
        }
        String id = "reload-failed-before";
        if (alarming && failures.stream().anyMatch(Check::alarming)) {
            String title = Messages.text("reload.failedBefore", failures.size());
            return Optional.of(
                    Card.framed(id, Tone.DANGER, title)
                            .with(
                                    lines(
                                            failures,
                                            c ->
                                                    TextLine.plain(
                                                            ErrorText.shortenedIn(
                                                                    c.text(), known)))));
        }
        return Optional.of(
                Card.section(id, "")
                        .with(
                                lines(
                                        failures,
                                        c ->
                                                TextLine.muted(
                                                        ErrorText.shortenedIn(c.text(), known)))));
    }

    /// Returns the mounts that the plan would leave down, although it doesn't reload them. Empty if there are none.
    ///
    /// @param moveAlong plans to move them too; empty if no move can
    static Optional<Card> stranded(
            ReloadPlan plan, Optional<Runnable> moveAlong, boolean recommended) {
        List<Check> stranded =
                plan.checks().stream()
                        .filter(c -> c.code() == Check.Code.NEIGHBOR_CANNOT_START)
                        .toList();
        if (stranded.isEmpty()) {
            return Optional.empty();
        }
        Action[] move =
                moveAlong.stream()
                        .map(run ->
                                recommended
                                        ? Action.recommended(
                                                "reload-move-along",
                                                Messages.text("reload.moveAlong"),
                                                run)
                                        : Action.plain(
                                                "reload-move-along",
                                                Messages.text("reload.moveAlong"),
                                                run))
                        .toArray(Action[]::new);
        return Optional.of(
                Card.framed("reload-stranded", Tone.DANGER, Messages.text("reload.stranded"))
                        .with(lines(stranded, c -> TextLine.plain(c.text())))
                        .with(move));
    }

    /// Returns the other harm that the user would have to override. Empty if there is none.
    static Optional<Card> harm(ReloadPlan plan) {
        List<Check.Code> elsewhere =
                List.of(Check.Code.FAILS_ON_NODE, Check.Code.NEIGHBOR_CANNOT_START);
        List<Check> harm =
                plan.checks().stream()
                        .filter(c -> c.fails() && !elsewhere.contains(c.code()))
                        .toList();
        return harm.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Card.framed("reload-harm", Tone.DANGER, "")
                                .with(lines(harm, c -> new TextLine(TextLine.Mark.BAD, c.text()))));
    }

    /// Returns the checks that say what a removal means. Empty for any other plan.
    static List<Check> aboutRemoval(ReloadPlan plan) {
        return plan.checks().stream()
                .filter(c ->
                        c.code() == Check.Code.VERSION_UNUSED
                                || (c.code() == Check.Code.NO_WAY_BACK && !c.warns()))
                .toList();
    }

    /// Shows [#aboutRemoval], because such a plan has no mounts and no options.
    static Optional<Card> removal(String id, ReloadPlan plan) {
        return Optional.of(
                        Card.section(id, "").with(lines(aboutRemoval(plan), PlanCards::passedLine)))
                .filter(card -> !card.empty());
    }

    /// @param rights checks for rights that the token lacks
    static Card denied(List<Check> rights) {
        return Card.framed("reload-denied", Tone.ATTENTION, rights.getFirst().text())
                .with(lines(rights.stream().skip(1).toList(), c -> TextLine.plain(c.text())))
                .with(TextLine.plain(Messages.text("reload.denied")));
    }

    /// Returns the failures for which a trial has refused a plan, their cures, and the button that overrides them.
    ///
    /// @param tried the plan with those failures
    /// @param again the text of the plan's own button, which repeats the trial
    /// @param alarming true if that button reads *Reload anyway* already
    static Card failedTrial(
            ReloadPlan tried,
            List<TrialFailure> failures,
            String again,
            boolean alarming,
            Runnable anyway) {
        if (failures.isEmpty()) {
            return openTrial(tried, again, anyway);
        }
        Card card =
                Card.framed(
                        "reload-trial-failed", Tone.DANGER, Messages.text("reload.trial.failed"));
        for (TrialFailure failure : failures.stream().limit(LINES).toList()) {
            card =
                    card.with(TextLine.plain(failure.finding()))
                            .with(lines(failure.steps(), TextLine::step));
        }
        if (failures.size() > LINES) {
            card = card.with(TextLine.muted(Messages.text("reload.more", failures.size() - LINES)));
        }
        List<Check> open =
                tried.checks().stream().filter(c -> c.code() == Check.Code.TRIAL_OPEN).toList();
        boolean unclear = failures.stream().allMatch(TrialFailure::unclear);
        String label =
                alarming
                        ? Messages.text("reload.trial.skip")
                        : Messages.text("reload.action.anyway");
        String otherwise = Messages.text("reload.trial.without");
        if (unclear) {
            label = Messages.text("reload.trial.healthy");
            otherwise = Messages.text("reload.trial.question");
        } else if (failures.stream()
                .allMatch(f -> f.override() == Check.Code.STANDBY_MAY_RESTART)) {
            label = Messages.text("reload.action.anyway");
            otherwise = Messages.text("reload.trial.pause");
        }
        return card.with(TextLine.step(Messages.text("reload.trial.again", again)))
                .with(lines(open, c -> TextLine.muted(c.text())))
                .with(TextLine.plain(otherwise))
                .with(
                        Action.plain(
                                "reload-trial-anyway",
                                Messages.text("reload.review", label),
                                anyway));
    }

    /// Returns the card for a trial that hasn't failed, but hasn't started its build on each standby either.
    private static Card openTrial(ReloadPlan tried, String again, Runnable anyway) {
        List<Check> open =
                tried.checks().stream().filter(c -> c.code() == Check.Code.TRIAL_OPEN).toList();
        List<Check> risks = tried.checks().stream().filter(Check::untriedOnStandbys).toList();
        return Card.framed("reload-trial-failed", Tone.DANGER, Messages.text("reload.trial.open"))
                .with(lines(open, c -> TextLine.plain(c.text())))
                .with(lines(risks, c -> TextLine.plain(c.text())))
                .with(TextLine.plain(Messages.text("reload.trial.open.next", again)))
                .with(
                        Action.plain(
                                "reload-trial-anyway",
                                Messages.text(
                                        "reload.review", Messages.text("reload.action.anyway")),
                                anyway));
    }

    /// @param trouble why the run couldn't start
    static Card notStarted(String trouble) {
        return Card.framed("reload-not-started", Tone.DANGER, Messages.text("reload.notStarted"))
                .with(TextLine.plain(trouble));
    }

    /// Returns what this plan makes likelier or worse, the most serious first.
    ///
    /// @param said checks that another card shows
    static Optional<Card> risks(ReloadPlan plan, List<Check> said) {
        return risks("reload-risks", plan, said);
    }

    private static Optional<Card> risks(String id, ReloadPlan plan, List<Check> said) {
        List<Check> risks =
                plan.checks().stream()
                        .filter(c -> c.warns() && !c.alarming() && !said.contains(c))
                        .toList();
        return risks.isEmpty() || plan.steps().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Card.framed(id, Tone.ATTENTION, "").with(warnings(id, risks, List.of())));
    }

    /// Offers the commands of all checks with one link, after the last check that has any.
    ///
    /// @param builds those that the link may name
    static TextLine[] warnings(String id, List<Check> checks, List<PluginBuild> builds) {
        List<Check> helped = checks.stream().filter(c -> !c.command().isEmpty()).toList();
        String commands = CopyScript.joined(helped.stream().map(Check::command).toList());
        Action copy = Action.commandsLink(id + "-copy", commands, builds);
        return checks.stream()
                .map(c -> {
                    TextLine.Mark mark = c.warns() ? TextLine.Mark.WARNING : TextLine.Mark.MUTED;
                    return helped.isEmpty() || !c.equals(helped.getLast())
                            ? new TextLine(mark, c.text())
                            : new TextLine(mark, c.text(), copy);
                })
                .toArray(TextLine[]::new);
    }

    /// Returns the checks that need no decision.
    ///
    /// @param said checks that another card shows
    static Card passed(ReloadPlan plan, List<Check> said) {
        Stream<TextLine> lines =
                plan.checks().stream()
                        .filter(c ->
                                !c.warns() && c.level() != Check.Level.STOP && !said.contains(c))
                        .map(PlanCards::passedLine)
                        .sorted(Comparator.comparing(line -> line.mark() != TextLine.Mark.GOOD));
        return Card.section("reload-passed", Messages.text("reload.checks"))
                .with(lines.toArray(TextLine[]::new));
    }

    private static TextLine passedLine(Check check) {
        boolean passed = check.level() == Check.Level.PASS;
        return new TextLine(passed ? TextLine.Mark.GOOD : TextLine.Mark.MUTED, check.text());
    }

    /// Sums up the fold from the lines of [#passed]: `4 checks passed · 1 note`.
    static String summary(ReloadPlan plan, Card passed) {
        long good = passed.lines().stream().filter(l -> l.mark() == TextLine.Mark.GOOD).count();
        long notes = passed.lines().size() - good;
        String count = Messages.text("reload.passed", good, notes, Math.min(good, notes));
        int out = plan.leftOut().size();
        return out == 0 ? count : Messages.text("reload.passed.leftOut", out, count);
    }

    /// Returns the selected mounts that aren't reloaded, by their reasons.
    static Card skipped(ReloadPlan plan) {
        Map<String, List<String>> paths = new LinkedHashMap<>();
        for (LeftOut left : plan.leftOut()) {
            paths.computeIfAbsent(left.why(), _ -> new ArrayList<>()).add(left.path().value());
        }
        Card card = Card.section("reload-left-out", Messages.text("reload.leftOut.why"));
        for (var reason : paths.entrySet()) {
            TextLine[] mounts = lines(reason.getValue(), p -> new TextLine(TextLine.Mark.CODE, p));
            card = card.with(TextLine.muted(reason.getKey())).with(mounts);
        }
        return card;
    }

    static List<Card> steps(ReloadPlan plan) {
        Card steps =
                Card.section("reload-steps", Messages.text("reload.steps"))
                        .with(TextLine.muted(plan.stepsDown() ? "" : PlanSummary.how(plan)))
                        .with(
                                lines(
                                        plan.steps(),
                                        s -> TextLine.step(StepText.capitalized(plan, s))));
        Namespace home = plan.origin().namespace();
        Card others =
                Card.section("reload-interrupted", Messages.text("reload.interrupted"))
                        .with(lines(plan.interrupted(), m -> TextLine.pair(m.seenFrom(home), "")));
        return Stream.of(steps, others).filter(c -> !c.empty()).toList();
    }

    /// Returns what speaks against confirming.
    ///
    /// @param outdated true if the cluster has changed since
    /// @param alarming true if failures speak against the plan
    static List<Card> objections(
            ReloadPlan plan, boolean outdated, boolean alarming, FailedReloads known) {
        List<Card> cards = new ArrayList<>();
        if (outdated) {
            String newer = Messages.text("reload.confirm.newer");
            cards.add(Card.framed("reload-confirm-newer", Tone.DANGER, newer));
        }
        List<Check> fails = plan.checks().stream().filter(Check::alarming).toList();
        if (alarming) {
            cards.add(
                    Card.framed("reload-confirm-fails", Tone.DANGER, "")
                            .with(
                                    lines(
                                            fails,
                                            c ->
                                                    new TextLine(
                                                            TextLine.Mark.BAD,
                                                            ErrorText.shortenedIn(
                                                                    c.text(), known)))));
        }
        return cards;
    }

    /// Returns the risks for the confirmation, and in gray what else the user agrees to.
    ///
    /// @param logs true if reloads read the nodes' logs
    static List<Card> confirmation(ReloadPlan plan, boolean logs) {
        List<Check> standing =
                plan.checks().stream()
                        .filter(c ->
                                c.level() == Check.Level.NOTE
                                        && (c.lasts() || CONFIRMED_NOTES.contains(c.code())))
                        .toList();
        Card notes =
                Card.section("reload-confirm-notes", "")
                        .with(lines(standing, c -> TextLine.muted(c.text())))
                        .with(TextLine.muted(aboutTrial(plan)))
                        .with(
                                TextLine.muted(
                                        plan.mounts().isEmpty() ? "" : PlanSummary.clients(plan)));
        if (logs && LogsBox.appliesTo(plan)) {
            notes =
                    notes.with(
                            TextLine.muted(
                                    Messages.text("logs.on") + " " + Messages.text("logs.risk")));
        }
        return Stream.of(
                        removal("reload-confirm-removal", plan),
                        risks("reload-confirm-risks", plan, List.of()),
                        Optional.of(notes))
                .flatMap(Optional::stream)
                .filter(c -> !c.empty())
                .toList();
    }

    private static String aboutTrial(ReloadPlan plan) {
        if (plan.checks().stream().anyMatch(Check::announcesCopy)) {
            return Messages.text("reload.confirm.trial.copy");
        }
        return plan.says(Check.Code.TRIED_FIRST) ? Messages.text("reload.confirm.trial") : "";
    }

    /// Returns what nodes still need, however well the reload goes.
    public static Card lasting(String id, List<Check> checks, List<PluginBuild> builds) {
        List<Check> gravestFirst =
                checks.stream().sorted(Comparator.comparing(Check::level).reversed()).toList();
        return Card.section(id, "").with(warnings(id, gravestFirst, builds));
    }

    private static <T> TextLine[] lines(List<T> all, Function<T, TextLine> line) {
        Stream<TextLine> more =
                all.size() > LINES
                        ? Stream.of(
                                TextLine.muted(Messages.text("reload.more", all.size() - LINES)))
                        : Stream.of();
        return Stream.concat(all.stream().limit(LINES).map(line), more).toArray(TextLine[]::new);
    }
}
