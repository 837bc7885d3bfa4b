package dev.reseat.ui.reload.run;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Remark;
import dev.reseat.reload.ScopeText;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepReports;
import dev.reseat.reload.state.UnnamedFailure;
import dev.reseat.reload.verdict.FailedChange;
import dev.reseat.reload.verdict.Headline;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.reload.plan.PlanCards;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.RunCount;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The words of a run's page as cards: the headline, the cause, what to do, and the details. Pure.
final class RunCards {

    /// The letters that fit into two lines of the headline, which break at words.
    private static final int LONG_TITLE = 56;

    private final RunSituation now;
    private final ZoneId zone;
    private final ReloadRun run;
    private final ReloadPlan plan;
    private final Namespace home;
    private final Damage damage;
    private final RunFailures trouble;
    private final String leftovers;
    private final NextStepCards next;
    private final ConnectionResults connections;
    private final Optional<FailedChange> failure;
    private final RunQuotes quotes;
    private final String limit;
    private final String title;

    /// The answer in full, if the title is only its short form.
    private final String whole;

    private final List<Card> aboveMounts;
    private final List<Card> belowMounts;

    RunCards(RunSituation now, ZoneId zone, RunActions actions) {
        this.now = now;
        this.zone = zone;
        this.run = now.run();
        this.plan = run.plan();
        this.home = plan.origin().namespace();
        this.damage = now.view().damage();
        this.trouble = new RunFailures(run, damage);
        this.next = new NextStepCards(now, actions);
        this.failure = FailedChange.of(run);
        this.connections = now.view().over() ? ConnectionResults.of(run) : ConnectionResults.NONE;
        this.quotes = new RunQuotes(now.view(), trouble, connections, failure);
        this.leftovers = now.view().over() && now.known() ? leftovers(now) : "";
        this.limit = UnseenRestart.sentence(run);
        String answer = answer();
        boolean free = plan.mounts().isEmpty();
        this.title =
                free || run.outage().isPresent() || letters(answer) <= LONG_TITLE
                        ? answer
                        : briefly();
        // the list of mounts names what is down
        this.whole = title.equals(answer) || !damage.none() ? "" : answer + ".";
        this.aboveMounts = Card.withCommandsOnce(List.of(), causeAndSteps());
        this.belowMounts = Card.withCommandsOnce(aboveMounts, otherSteps());
    }

    private static String leftovers(RunSituation now) {
        return now.cluster()
                .map(read -> PendingVersions.of(now.run(), read))
                .orElseGet(() -> PendingVersions.of(now.run()))
                .sentences();
    }

    private int letters(String text) {
        return now.names().shorten(text).length();
    }

    Card headline() {
        boolean down = now.known() && now.view().harmed();
        return Card.headline("reload-verdict", down ? Tone.DANGER : Tone.NEUTRAL, title);
    }

    /// Returns true if a later check had nothing to ask, or has only found again that it can't tell which mount has failed.
    private boolean checkAddsNothing() {
        if (VerdictBadge.checkKeepsHeadline(run)) {
            return true;
        }
        return damage.none()
                && !UnnamedFailure.all(run).isEmpty()
                && run.checkedAgain().filter(check -> !check.impaired().isEmpty()).isPresent();
    }

    /// Formats `13 of 18 done · Node by node · 4.0 s`, and after the end with the time in place of the counter.
    /// The lines of the nodes name the node of a local reload.
    static String facts(RunSituation now, Instant at, ZoneId zone) {
        ReloadRun run = now.run();
        ReloadPlan plan = run.plan();
        if (now.view().worse()) {
            return RunSummary.formerVerdict(now.view(), zone);
        }
        // after a crash, the verdict came much later
        boolean crashed =
                run.stopped().filter(s -> s.cause() == ReloadEvent.Cause.CRASH).isPresent();
        boolean timed = now.running() || (now.view().over() && !crashed);
        return Stream.of(
                        now.running()
                                ? counter(run)
                                : RunSummary.minute(RunSummary.begun(now.view()), at, zone),
                        plan.mounts().isEmpty()
                                ? ""
                                : ScopeText.of(plan)
                                        .replace(" (" + plan.nodes().getFirst().name() + ")", ""),
                        timed ? NodeFact.seconds(now.view().elapsed(at)) : "")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /// Where nodes report, the headline counts their reports instead.
    private static String counter(ReloadRun run) {
        return run.plan().mounts().isEmpty() || run.plan().reporting().applies()
                ? ""
                : RunCount.progress(run);
    }

    /// Returns what stands between the nodes and the mounts.
    List<Card> cards() {
        return aboveMounts;
    }

    private List<Card> causeAndSteps() {
        List<String> notes = notes().toList();
        String restart = trouble.suspectsRestart() ? Messages.text("run.cause.restart") : "";
        String inferred = (restart + " " + trouble.suspect().map(this::cause).orElse("")).strip();
        List<Card> cards = new ArrayList<>();
        cards.add(notRecorded());
        cards.add(RunRecord.findings(now.view()));
        cards.add(
                focusableCard("run-cause")
                        .with(TextLine.plain(whole))
                        .with(
                                quotes.cause(
                                        inferred,
                                        Stream.concat(Stream.of(whole), notes.stream()).toList()))
                        .with(notes.stream().map(TextLine::plain).toArray(TextLine[]::new))
                        .with(TextLine.plain(pin()))
                        .with(TextLine.muted(evidence()), elsewhere()));
        cards.addAll(settled() ? List.of() : next.cards());
        cards.add(
                Card.section("run-change-rest", "")
                        .with(TextLine.muted(failure.map(FailedChange::rest).orElse(""))));
        cards.addAll(
                List.of(
                        warnings(),
                        lasting(),
                        openTrial(),
                        connections(),
                        notReloaded(),
                        unchecked()));
        cards.removeIf(Card::empty);
        return cards;
    }

    /// Says what the run has done to a pin, which outlasts it. If nothing was reloaded, the verdict says that.
    private String pin() {
        if (!now.view().over() || run.mountsNotTouched() == plan.mounts().size()) {
            return "";
        }
        return Step.SetVersion.pinsOf(plan).stream()
                .filter(step -> run.answer(step.number()).orElse(null) instanceof Answer.Done)
                .map(step -> PlanSummary.pinChanged(plan, step))
                .collect(Collectors.joining(" "));
    }

    /// Says what a green end without proof rests on, and its limit.
    private String evidence() {
        if (now.view().plain().isEmpty() || run.checkedAgain().isPresent()) {
            return limit;
        }
        if (!now.view().reloaded() && limit.isEmpty()) {
            // the notes have the whole verdict
            return "";
        }
        return (Headline.seen(run, now.view().plain().get()) + " " + limit).strip();
    }

    /// Returns the actions that aren't recommended. They stand below the mounts.
    List<Card> offers() {
        return belowMounts;
    }

    private List<Card> otherSteps() {
        List<Card> cards = new ArrayList<>(settled() ? next.cards() : List.of());
        if (plan.mounts().isEmpty()) {
            cards.add(RunRecord.of(plan));
        }
        cards.removeIf(Card::empty);
        return cards;
    }

    private boolean settled() {
        return run.verdict().filter(Verdict::good).isPresent()
                && damage.none()
                && now.next().best() instanceof Recommendation.Nothing;
    }

    /// Creates a frameless card with a tab stop, so that a screen reader reads it.
    static Card focusableCard(String id) {
        return Card.headline(id, Tone.NEUTRAL, "");
    }

    /// Says what the fold holds.
    String summary() {
        if (now.running() && plan.steps().size() > 1) {
            return RunSummary.stepNumber(run);
        }
        return plan.rehearses()
                ? ""
                : Messages.text("run.details", next.folded().size(), run.logs().quotes().size());
    }

    /// @param node the node whose reports are listed; negative for none
    /// @param most limits its mounts, and the request IDs
    List<Card> details(int node, int most) {
        List<Card> cards = new ArrayList<>(next.rest());
        if (now.running() && !plan.mounts().isEmpty()) {
            cards.addFirst(
                    Card.section("run-step", "").with(TextLine.plain(RunSummary.currentStep(run))));
        }
        if (node >= 0 && node < run.nodes().size()) {
            cards.add(reports(node, most));
        }
        cards.addAll(quotes.details());
        cards.add(
                Card.section("run-all-unchecked", Messages.text("run.notChecked.title"))
                        .with(
                                allUnchecked().stream()
                                        .skip(1)
                                        .map(TextLine::muted)
                                        .toArray(TextLine[]::new)));
        Card record =
                plan.mounts().isEmpty() ? Card.section("run-verdict", "") : RunRecord.of(plan);
        cards.add(
                record.with(
                        TextLine.muted(RunSummary.verdict(run)),
                        TextLine.muted(RunSummary.second(RunSummary.begun(now.view()), zone))));
        cards.add(AuditTrail.of(now.view(), most, zone));
        cards.removeIf(Card::empty);
        return Card.withCommandsOnce(
                Stream.concat(cards().stream(), offers().stream()).toList(), cards);
    }

    private Card reports(int node, int most) {
        String time = NodeFact.time(run, node, now.view().since());
        String name = run.nodes().get(node).name() + (time.isEmpty() ? "" : " · " + time);
        Card card = Card.section("run-reports", Messages.text("run.reports", name));
        int all = plan.mounts().size();
        for (int m = 0; m < Math.min(most, all); m++) {
            String path = plan.mounts().get(m).path().value();
            card = card.with(TextLine.pair(path, RunSummary.reading(run, m, node)));
        }
        return card.with(
                TextLine.muted(all > most ? Messages.text("reload.more", all - most) : ""));
    }

    private String answer() {
        if (now.known() && run.outage().isPresent()) {
            return EventText.outage(run.outage().get());
        }
        if (!damage.none()) {
            return now.known() ? damage.sentence(home) : damage.formerly(home);
        }
        if (!now.known() && headlineNamesConnections()) {
            return connections.formerly();
        }
        if (now.view().over()) {
            return checkAddsNothing()
                    ? Headline.outcome(run, now.view().plain())
                    : now.view().headline();
        }
        if (now.past()) {
            return Messages.text("past.open");
        }
        if (plan.mounts().isEmpty()) {
            return RunSummary.currentStep(run);
        }
        return run.reports()
                .of(run.currentStep())
                .map(StepReports::progress)
                .orElseGet(() -> RunSummary.place(run));
    }

    /// Returns true if the headline says no more than that database connections are down.
    private boolean headlineNamesConnections() {
        int down = connections.down().size();
        return down > 0
                && run.checkedAgain()
                        .map(check -> check.impaired().size() == down)
                        .orElseGet(() -> now.view().headline().equals(connections.downSentence()));
    }

    /// Replaces an answer that would push the nodes down.
    private String briefly() {
        if (!damage.none()) {
            return Messages.text(
                    now.known() ? "run.brief.down" : "run.brief.down.formerly",
                    damage.mounts().size(),
                    Plurals.of(damage.nodes().size(), "node"));
        }
        boolean checked = run.checkedAgain().isPresent() && !VerdictBadge.checkKeepsHeadline(run);
        if (checked || !connections.down().isEmpty()) {
            // a check may not see that a connection has recovered
            boolean current = now.known() && !(checked && headlineNamesConnections());
            return Messages.text(current ? "run.brief.impaired" : "run.brief.impaired.formerly");
        }
        if (run.verdict().isEmpty()) {
            return Messages.text(
                    RunSummary.placeKey(run),
                    Plurals.of(plan.steps().get(run.currentStep()).nodes().size(), "node"));
        }
        Verdict verdict = run.verdict().orElseThrow();
        long failed = now.view().mounts().stream().filter(CellStatus::bad).count();
        return switch (verdict.word()) {
            case UNKNOWN -> Messages.text("run.brief.unknown");
            case REFUSED, NOTHING_MATCHED -> Messages.text("run.brief.nothing");
            case FAILED, PARTIAL -> Messages.text("run.brief.failed", failed);
            case LOCAL_ONLY, DISPATCHED, ACCEPTED, VERIFIED ->
                    verdict.confirmed()
                            ? RunCount.progress(run)
                            : Messages.text("run.brief.unconfirmed");
        };
    }

    private Stream<String> notes() {
        Optional<Verdict> verdict = run.verdict();
        if (verdict.isEmpty()) {
            return now.past()
                    ? Stream.of(Messages.text("past.open.why"))
                    : Stream.of(
                            run.reports()
                                    .of(run.currentStep())
                                    .filter(StepReports::awaited)
                                    .map(StepReports::waiting)
                                    .orElse(""),
                            run.stopped()
                                    .filter(_ -> damage.none())
                                    .map(ReloadEvent.Stopped::why)
                                    .orElse(""));
        }
        if (checkAddsNothing()) {
            return Stream.of(remarks(verdict.get()), RunSummary.checkedAgain(run, zone));
        }
        return run.checkedAgain().isEmpty()
                ? Stream.of(remarks(verdict.get()))
                : Stream.of(
                        RunSummary.checkedAgain(run, zone),
                        damage.none() && !now.view().worse() ? atEnd(verdict.get()) : "");
    }

    private String atEnd(Verdict verdict) {
        ReloadRun ended = run.atVerdict();
        Damage then = Damage.ofCellsAndSurvey(ended);
        ConnectionResults closed = ConnectionResults.of(ended);
        String first = Headline.outcome(ended, now.view().plain());
        if (first.equals(closed.downSentence())) {
            first = closed.formerly();
        }
        String said = then.none() ? first + ". " + remarks(verdict) : then.formerly(home) + ".";
        return Messages.text("run.then", said.strip());
    }

    /// Returns the rest of the verdict, without the remarks that have their own cards.
    private String remarks(Verdict verdict) {
        if (failure.isPresent()) {
            // each of its parts has a place of its own
            return "";
        }
        // the title has the first sentence, unless it says what else is down
        boolean titleShowsDamage = plan.mounts().isEmpty() && !damage.none();
        // earlier releases stored advice here, which is outdated now
        boolean old =
                now.past()
                        && damage.none()
                        && !plan.mounts().isEmpty()
                        && verdict.word() == Verdict.Word.PARTIAL;
        String rest = old || !limit.isEmpty() ? "" : verdict.furtherSentences();
        if (now.view().plain().isPresent() && !now.view().reloaded()) {
            // the title doesn't say that the mounts respond
            rest = (verdict.firstSentence() + ". " + rest).strip();
        }
        String beside = verdict.besideWithout(this::hasOwnCard);
        return ((titleShowsDamage ? withoutDamage(verdict) : rest) + " " + beside).strip();
    }

    private boolean hasOwnCard(Remark remark) {
        return switch (remark.topic()) {
            // a later check can have found others
            case LEFTOVERS ->
                    run.checkedAgain().isEmpty()
                            ? !leftovers.isEmpty()
                            : remark.text().equals(leftovers);
            case DOWN, LASTING, CONNECTIONS, LOGS, NOT_RELOADED, HALF_STARTED, UNCHECKED -> true;
            case OTHER -> false;
        };
    }

    /// Returns a step-down's sentence without the mounts that are down, because the title names them.
    private String withoutDamage(Verdict verdict) {
        return run.takenOver()
                .filter(_ -> plan.stepsDown() && verdict.word() == Verdict.Word.PARTIAL)
                .map(t -> EventText.activeNow(t.node()) + ".")
                .orElse(verdict.sentence());
    }

    /// Says which program a node couldn't start.
    private String cause(PlannedMount mount) {
        String nodes = RunSummary.named(damage.nodes());
        String version = mount.expectation().label();
        return trouble.hangs()
                ? Messages.text("run.cause.silent", mount.plugin(), version, nodes)
                : Messages.text("run.cause", nodes, mount.plugin(), version);
    }

    /// Counts what a long list hides, and names the nodes that were not reached.
    private Card notReloaded() {
        boolean listed =
                plan.mounts().size() <= RunRows.SHORT
                        && !(plan.choice().nodeByNode() && plan.atChosenNodes());
        String words = listed ? "" : String.join(" ", remarksAbout(Remark.Topic.NOT_RELOADED));
        return Card.section("run-not-reloaded", "").with(TextLine.muted(words));
    }

    /// Names the first thing that couldn't be checked. *Details* has all.
    private Card unchecked() {
        List<String> all = allUnchecked();
        String line =
                all.isEmpty()
                        ? ""
                        : Messages.text("run.notChecked.first", all.getFirst(), all.size() - 1);
        return Card.section("run-unchecked", "").with(TextLine.muted(line));
    }

    /// A later check says itself what it couldn't reach. Missing logs don't matter to a verified run.
    private List<String> allUnchecked() {
        boolean verified = run.verdict().filter(v -> v.word() == Verdict.Word.VERIFIED).isPresent();
        return Stream.concat(
                        run.checkedAgain().isEmpty()
                                ? remarksAbout(Remark.Topic.UNCHECKED).stream()
                                : Stream.empty(),
                        verified ? Stream.empty() : run.logs().unexpectedGaps().stream())
                .toList();
    }

    private List<String> remarksAbout(Remark.Topic topic) {
        return run.verdict().map(verdict -> verdict.about(topic)).orElse(List.of());
    }

    private Card lasting() {
        boolean sent =
                now.view().over()
                        && (run.mountsNotTouched() < plan.mounts().size()
                                || !connections.all().isEmpty());
        List<Check> checks = sent ? run.lasting() : List.of();
        return PlanCards.lasting(
                "run-lasting", checks, checks.isEmpty() ? List.of() : now.builds());
    }

    /// Says what the announced trial has left open. The plan couldn't know that yet.
    private Card openTrial() {
        Card card = Card.section("run-trial-open", "");
        if (!plan.announcesTrial()) {
            return card;
        }
        return card.with(
                plan.checks().stream()
                        .filter(c -> c.code() == Check.Code.TRIAL_OPEN)
                        .map(c -> TextLine.muted(c.text()))
                        .toArray(TextLine[]::new));
    }

    private TextLine elsewhere() {
        String words = RunSummary.elsewhere(Journal.Where.of(plan));
        return new TextLine(TextLine.Mark.WARNING, now.past() && !now.here() ? words : "");
    }

    /// Sums up the connections of reloaded engines that aren't down.
    private Card connections() {
        boolean listed = plan.changesSettings();
        return focusableCard("run-connections")
                .with(
                        new TextLine(
                                TextLine.Mark.UNKNOWN, listed ? "" : connections.openSentences()),
                        TextLine.muted(listed ? "" : connections.fineSentences()));
    }

    private Card notRecorded() {
        String why = now.view().progress().notRecorded();
        Card card =
                Card.framed(
                        "reload-not-recorded", Tone.UNKNOWN, Messages.text("reload.notRecorded"));
        return why.isEmpty()
                ? card
                : card.with(
                        TextLine.plain(why),
                        TextLine.muted(Messages.text("reload.notRecorded.advice")));
    }

    /// Names what is left set. Warns of writes to a mount that is down.
    private Card warnings() {
        String writes =
                now.cluster()
                        .map(read -> trouble.writeWarning(read.snapshot()))
                        .orElseGet(trouble::writeWarning)
                        .filter(_ -> now.known())
                        .orElse("");
        return focusableCard("run-warning")
                .with(
                        new TextLine(TextLine.Mark.WARNING, writes),
                        new TextLine(TextLine.Mark.WARNING, leftovers));
    }
}
