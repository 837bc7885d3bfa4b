package dev.reseat.ui.reload;

import dev.reseat.reload.Cells;
import dev.reseat.reload.Damage;
import dev.reseat.reload.EventWords;
import dev.reseat.reload.Journal;
import dev.reseat.reload.Leftovers;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.Verdict;
import dev.reseat.session.Recommendation;
import dev.reseat.ui.kit.Action;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.ui.text.VerdictBadge;
import dev.reseat.vault.MountLocation;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeRole;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The answer of a run as cards: what is true now, what to do, and what is down. The same for a run that is running, has ended or
/// is read from the history. Pure.
final class RunCards {
    /// Limits the mounts that are named as down until the user asks for all.
    private static final int DOWN = 4;

    private final RunSituation now;
    private final RunActions does;
    private final ZoneId zone;
    private final ReloadRun run;
    private final ReloadPlan plan;
    private final Namespace home;
    private final Damage damage;
    private final String leftovers;
    private final DatabaseCards connections;

    private RunCards(RunSituation now, RunActions does, ZoneId zone) {
        this.now = now;
        this.does = does;
        this.zone = zone;
        this.run = now.run();
        this.plan = run.plan();
        this.home = plan.origin().namespace();
        this.damage = now.view().damage();
        this.connections = new DatabaseCards(now, does);
        this.leftovers = now.view().over() && now.known() ? Leftovers.of(run).sentences() : "";
    }

    static List<Card> of(RunSituation now, boolean allDown, ZoneId zone, RunActions does) {
        RunCards cards = new RunCards(now, does, zone);
        NextStepCards next = new NextStepCards(now, does);
        return Stream.of(
                        List.of(
                                cards.headline(),
                                cards.elsewhere(),
                                cards.notRecorded(),
                                LogCards.said(now.run()),
                                cards.leftovers(cards.damage.none())),
                        next.cards(),
                        cards.connections.cards(),
                        List.of(
                                cards.warning(),
                                cards.down(allDown),
                                cards.leftovers(!cards.damage.none()),
                                next.rest(),
                                cards.lasting()))
                .flatMap(List::stream)
                .filter(c -> !c.empty())
                .toList();
    }

    private Card headline() {
        Optional<Verdict> verdict = run.verdict();
        if (verdict.isEmpty() && damage.none() && now.past()) {
            return headline(Tone.NEUTRAL, Messages.text("past.open.why"));
        }
        if (verdict.isEmpty() && damage.none()) {
            return headline(
                    Tone.NEUTRAL,
                    RunFacts.currentStep(run),
                    RunFacts.stepNumber(run),
                    run.stopped().map(ReloadEvent.Stopped::why).orElse(""));
        }
        boolean again = run.checkedAgain().isPresent();
        return headline(
                (damage.none() && !connections.anyDown()) || !now.known()
                        ? Tone.NEUTRAL
                        : Tone.DANGER,
                damage.none() || now.known()
                        ? VerdictBadge.now(run, damage)
                        : damage.formerly(home),
                damage.none() ? "" : cause(),
                again ? RunFacts.checkedAgain(run, zone) : verdict.map(this::remarks).orElse(""),
                again && damage.none() ? atEnd(verdict.orElseThrow()) : "");
    }

    private String atEnd(Verdict verdict) {
        Damage then = Damage.atEnd(run);
        String said =
                then.none()
                        ? VerdictBadge.sentences(verdict)[0] + ". " + remarks(verdict)
                        : then.formerly(home) + ".";
        return Messages.text("run.then", said.strip());
    }

    private static Card headline(Tone tone, String title, String... lines) {
        return Card.headline("reload-verdict", tone, title)
                .with(Stream.of(lines).map(Line::muted).toArray(Line[]::new));
    }

    /// What the verdict says beside the title, without what the cards below show.
    private String remarks(Verdict verdict) {
        // nothing but a check is offered then
        boolean checks = now.best(List.of()) instanceof Recommendation.Check;
        // the title has the first sentence, unless it says what else is down
        boolean untold = plan.mounts().isEmpty() && !damage.none();
        // where earlier releases gave advice of that day
        boolean old =
                now.past()
                        && damage.none()
                        && !plan.mounts().isEmpty()
                        && verdict.word() == Verdict.Word.PARTIAL;
        String rest = old ? "" : VerdictBadge.sentences(verdict)[1];
        String beside =
                verdict.besideWithout(r ->
                        switch (r.topic()) {
                            case NOT_RELOADED -> now.open() && !checks;
                            // a later check can have found others
                            case LEFTOVERS ->
                                    run.checkedAgain().isEmpty()
                                            ? !leftovers.isEmpty()
                                            : r.text().equals(leftovers);
                            case DOWN, LASTING, CONNECTIONS, LOGS -> true;
                            case OTHER -> false;
                        });
        return ((untold ? withoutDamage(verdict) : rest) + " " + beside).strip();
    }

    /// The sentence of a step-down names what is down, which the title does already.
    private String withoutDamage(Verdict verdict) {
        return run.takenOver()
                .filter(_ -> plan.stepsDown() && verdict.word() == Verdict.Word.PARTIAL)
                .map(t -> EventWords.activeNow(t.node()) + ".")
                .orElse(verdict.sentence());
    }

    private String cause() {
        String cause =
                RunFacts.broken(run, damage)
                        .filter(m -> m.changes() && !RunFacts.downAsBefore(run, m))
                        .map(this::cause)
                        .orElse("");
        List<Cells.Counts> others =
                IntStream.range(0, run.nodes().size())
                        .filter(n -> damage.at(run.nodes().get(n).name()) == 0)
                        .mapToObj(run.cells()::countsOf)
                        .toList();
        boolean work =
                others.stream()
                        .allMatch(c ->
                                c.proved() + c.done() > 0
                                        && c.unseen() + c.reloading() + c.failed() == 0);
        // a standby that runs no plugins says nothing about them
        boolean some = work && !others.isEmpty() && !plan.followsActive();
        return (cause + " " + (some ? Messages.text("run.others", others.size()) : "")).strip();
    }

    private String cause(PlannedMount mount) {
        String nodes = RunFacts.named(damage.nodes());
        String version = mount.expectation().label();
        return RunFacts.hangs(run)
                ? Messages.text("run.cause.silent", mount.plugin(), version, nodes)
                : Messages.text("run.cause", nodes, mount.plugin(), version);
    }

    /// @param here false if they have another place: what is down comes before them
    private Card leftovers(boolean here) {
        return Card.section("run-leftovers", "")
                .with(new Line(Line.Mark.WARNING, here ? leftovers : ""));
    }

    private Card lasting() {
        boolean sent =
                now.view().over()
                        && (run.mountsNotTouched() < plan.mounts().size() || connections.any());
        return PlanCards.lasting("run-lasting", sent ? run.lasting() : List.of());
    }

    private Card elsewhere() {
        String words = RunFacts.elsewhere(Journal.Where.of(plan));
        return Card.section("run-place", "")
                .with(new Line(Line.Mark.WARNING, now.past() && !now.here() ? words : ""));
    }

    private Card notRecorded() {
        String why = now.view().progress().notRecorded();
        Card card =
                Card.framed(
                        "reload-not-recorded", Tone.UNKNOWN, Messages.text("reload.notRecorded"));
        return why.isEmpty()
                ? card
                : card.with(
                        Line.plain(why), Line.muted(Messages.text("reload.notRecorded.advice")));
    }

    /// A write to a mount that is down endangers its standby (OpenBao 2.7).
    private Card warning() {
        boolean crashes =
                plan.traits().hazards().failureRestartsNode()
                        && now.known()
                        && !RunFacts.hangs(run);
        String newActive = run.takenOver().map(ReloadEvent.TakenOver::node).orElse("");
        List<String> standbys =
                run.nodes().stream()
                        .filter(n ->
                                crashes
                                        && (newActive.isEmpty()
                                                ? n.role() != NodeRole.ACTIVE
                                                : !n.name().equals(newActive)))
                        .map(PlannedNode::name)
                        .filter(n -> damage.at(n) > 0)
                        .toList();
        String words = Messages.text("run.noWrites", RunFacts.named(standbys));
        return Card.section("run-warning", "")
                .with(new Line(Line.Mark.WARNING, standbys.isEmpty() ? "" : words));
    }

    private Card down(boolean all) {
        List<String> nodes = damage.nodes();
        String title =
                Messages.text(
                        now.known() ? "run.down" : "run.down.formerly", RunFacts.named(nodes));
        Card card = Card.section("reload-down", damage.none() ? "" : title);
        List<MountLocation> mounts = damage.mounts();
        for (MountLocation m :
                mounts.subList(0, all ? mounts.size() : Math.min(DOWN, mounts.size()))) {
            card = card.with(Line.pair(m.seenFrom(home), place(m, nodes.size() > 1)));
        }
        if (!all && mounts.size() > DOWN) {
            String more = Messages.text("run.down.more", mounts.size() - DOWN);
            card =
                    card.with(
                            Line.plain("", Action.link("run-down-more", more, does.showAllDown())));
        }
        List<String> messages = RunFacts.messages(run, damage);
        return card.with(
                Line.folded(
                        Messages.text("run.message"),
                        messages.stream().limit(DOWN).collect(Collectors.joining("\n"))));
    }

    private String place(MountLocation mount, boolean withNodes) {
        List<Damage.Place> places =
                damage.places().stream().filter(p -> p.mount().equals(mount)).toList();
        String part =
                Messages.text(
                        switch (places.getFirst().part()) {
                            case RELOADED -> "run.down.requested";
                            case NOT_REQUESTED -> "run.down.notRequested";
                            case NOT_PLANNED -> "run.down.notPlanned";
                        });
        String nodes = RunFacts.named(places.stream().map(Damage.Place::node).toList());
        return withNodes ? Messages.text("run.down.at", nodes, part) : part;
    }
}
