package dev.reseat.ui.reload;

import dev.reseat.reload.ConnectionResults;
import dev.reseat.reload.Damage;
import dev.reseat.reload.FollowUp;
import dev.reseat.reload.NextMove;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.NextStep.Kind;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.session.NextSteps;
import dev.reseat.session.NextSteps.Offer;
import dev.reseat.session.OutsideAct;
import dev.reseat.session.Recommendation;
import dev.reseat.ui.kit.Action;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.MountLocation;
import dev.reseat.vault.Namespace;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the [NextSteps] of a run as cards. Each button leads to a new plan and sends nothing. Pure.
final class NextStepCards {
    private final RunSituation now;
    private final RunActions does;
    private final ReloadRun run;
    private final ReloadPlan plan;
    private final Damage damage;
    private final NextSteps next;

    NextStepCards(RunSituation now, RunActions does) {
        this.now = now;
        this.does = does;
        this.run = now.run();
        this.plan = run.plan();
        this.damage = now.view().damage();
        this.next = now.next();
    }

    /// Returns what the user can do first, the recommended action at the top.
    List<Card> cards() {
        Tone tone = damage.none() && !anyConnectionDown() ? Tone.NEUTRAL : Tone.DANGER;
        if (next.best() instanceof Recommendation.Check) {
            return now.checksFirst()
                    ? List.of(check(tone))
                    : List.of(check(tone), repair(Tone.NEUTRAL, ""), wayBack(), notes());
        }
        return next.recommended().filter(o -> o.kind() == Kind.GO_BACK).isPresent()
                ? List.of(notes(), wayBack(), repair(Tone.NEUTRAL, Messages.text("run.instead")))
                : List.of(repair(tone, ""), wayBack(), notes());
    }

    private boolean anyConnectionDown() {
        return now.view().over() && !ConnectionResults.of(run).down().isEmpty();
    }

    private Card check(Tone tone) {
        String text =
                Messages.text(now.checking() ? "reload.checkAgain.busy" : "reload.checkAgain");
        Action check = Action.recommended("reload-check-again", text, does.checkAgain());
        return next.beforeCheck().isEmpty()
                ? Card.section("run-best", "")
                        .with(
                                Line.muted(now.known() ? "" : Messages.text("past.note")),
                                Line.plain("", check))
                : Card.framed("run-best", tone, "").with(numbered(next.beforeCheck(), check));
    }

    private Card notes() {
        return Card.section("run-notes", "").with(Line.muted(String.join(" ", next.notes())));
    }

    /// The steps that bring back what is down or failed. Only the first one has its acts, because those of the others are alike.
    private Card repair(Tone tone, String title) {
        Card card = Card.framed("reload-next", tone, title);
        List<Offer> repairs = next.of(Kind.HEAL, Kind.STEP_DOWN, Kind.RETRY);
        for (Offer o : repairs) {
            card =
                    o.equals(repairs.getFirst()) && !o.before().isEmpty()
                            ? card.with(numbered(o.before(), button(o)))
                            : card.with(Line.plain("", button(o)));
        }
        return now.open() ? card.with(elsewhere()) : card;
    }

    private Line[] numbered(List<OutsideAct> acts, Action then) {
        return Stream.concat(acts.stream().map(this::line), Stream.of(Line.step("", then)))
                .toArray(Line[]::new);
    }

    /// Shows what the user does outside Reseat, with what there is to copy.
    Line line(OutsideAct act) {
        Optional<Action> command =
                Optional.of(act.command())
                        .filter(c -> !c.isEmpty())
                        .map(c ->
                                Action.copy("run-copy-check", c)
                                        .named(Messages.text("run.pods.check")));
        Optional<Action> sum =
                act.program()
                        .map(build ->
                                Action.copy("run-copy-sum", build.sha256())
                                        .named(Messages.text("run.copy.sum", build.shortSha())));
        Optional<Action> simulated =
                act.lacking().isEmpty() ? Optional.empty() : does.copying().apply(act.lacking());
        return Line.step(
                act.text(),
                command.or(() -> simulated).or(() -> sum).stream().toArray(Action[]::new));
    }

    /// Creates the button of a step, in blue if it is the recommended one.
    Action button(Offer offer) {
        Runnable plans =
                switch (offer.step()) {
                    case NextStep step -> () -> does.follow().accept(step);
                    case NextMove move -> () -> does.change().accept(move.target());
                };
        String words =
                switch (offer.step()) {
                    case NextStep step -> words(step);
                    case NextMove move -> words(move);
                };
        return next.recommends(offer)
                ? Action.recommended(id(offer), words, plans)
                : Action.plain(id(offer), words, plans);
    }

    private String id(Offer offer) {
        // mounts that ran different versions go back separately
        int nth =
                next.of(offer.kind()).stream()
                        .filter(o ->
                                (o.step() instanceof NextMove)
                                        == (offer.step() instanceof NextMove))
                        .toList()
                        .indexOf(offer);
        String kind = offer.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return switch (offer.step()) {
            case NextMove move ->
                    "run-connections-" + (move.kind() == Kind.GO_BACK ? "back-" + nth : kind);
            case NextStep step when reopens(step) -> "run-connections-reload";
            case NextStep step when step.nodes().isEmpty() ->
                    "reload-next-" + kind + (nth > 0 ? "-" + nth : "");
            case NextStep step -> "reload-next-" + kind + "-" + step.nodes().getFirst().name();
        };
    }

    private boolean reopens(NextStep step) {
        return NextStep.reopening(run).equals(Optional.of(step));
    }

    private Line elsewhere() {
        List<Namespace> all =
                damage.mounts().stream()
                        .map(MountLocation::namespace)
                        .filter(n -> !n.equals(plan.origin().namespace()))
                        .toList();
        List<Namespace> others = all.stream().distinct().toList();
        Action[] links =
                others.stream()
                        .map(n ->
                                Action.link(
                                        "run-namespace-" + n.path().replace('/', '-'),
                                        n.label(),
                                        () -> does.go().accept(n)))
                        .toArray(Action[]::new);
        String words = Messages.text("run.namespaces", all.size(), others.size());
        return Line.muted(all.isEmpty() ? "" : words, links);
    }

    private Card wayBack() {
        Card card = Card.section("run-back", "");
        for (Offer o : next.of(Kind.GO_BACK)) {
            card = next.recommends(o) ? card.with(Line.plain("", button(o))) : card.with(button(o));
        }
        return card.empty() || !RunFacts.hangs(run)
                ? card
                : card.with(Line.muted(Messages.text("run.hangs.wait")));
    }

    Card rest() {
        Card card = Card.section("run-rest", Messages.text("run.rest"));
        for (Offer o : next.of(Kind.CONTINUE)) {
            String words = o.step() instanceof NextStep step ? extent(step) : "";
            card = card.with(Line.plain(words, button(o)));
        }
        return card;
    }

    /// Counts the mounts that are left. After a repair, they aren't among those of its plan.
    private String extent(NextStep step) {
        boolean own =
                plan.mounts().stream()
                        .map(PlannedMount::path)
                        .collect(Collectors.toSet())
                        .containsAll(step.mounts());
        return own && step.nodes().isEmpty() && !run.finished()
                ? Messages.text(
                        "run.rest.of",
                        step.mounts().size(),
                        Plurals.of(plan.mounts().size(), "mount"))
                : where(step);
    }

    private static String where(NextStep step) {
        String mounts =
                step.mounts().size() == 1
                        ? step.mounts().getFirst().value()
                        : Plurals.of(step.mounts().size(), "mount");
        return step.nodes().isEmpty()
                ? mounts
                : Messages.text(
                        "reload.next.where",
                        mounts,
                        RunFacts.named(step.nodes().stream().map(PlannedNode::name).toList()));
    }

    /// Names the version to go back to, with its plugin if others go back too.
    private String version(NextStep step) {
        String version = Objects.requireNonNullElse(step.version(), "");
        return plugins(next.of(Kind.GO_BACK).stream().map(Offer::step).toList()).size() > 1
                ? String.join(", ", plugins(List.of(step))) + " " + version
                : version;
    }

    private List<String> plugins(List<FollowUp> back) {
        return back.stream()
                .flatMap(s -> s instanceof NextStep step ? step.mounts().stream() : Stream.empty())
                .flatMap(path -> now.cluster().flatMap(a -> a.mount(path)).stream())
                .map(m -> m.mount().plugin())
                .distinct()
                .toList();
    }

    private String words(NextMove move) {
        return switch (move.kind()) {
            case GO_BACK ->
                    Messages.text(
                            "reload.next.goBack",
                            plan.changesSettings()
                                    ? move.target().label()
                                    : move.target().plugin() + " " + move.target().label());
            case CONTINUE ->
                    move.without()
                            .map(c -> Messages.text("run.connections.without", c.name()))
                            .orElse(Messages.text("run.continue"));
            case RETRY, HEAL, STEP_DOWN -> Messages.text("run.connections.retry");
        };
    }

    private String words(NextStep step) {
        return switch (reopens(step) ? Kind.HEAL : step.kind()) {
            case HEAL -> Messages.text("reload.next.heal", where(step));
            case RETRY -> Messages.text("reload.next.retry", where(step));
            case CONTINUE -> Messages.text("run.continue");
            case GO_BACK ->
                    step.version() == null
                            ? Messages.text("reload.next.unpin")
                            : Messages.text("reload.next.goBack", version(step));
            case STEP_DOWN -> Messages.text("reload.next.stepDown", step.nodes().getFirst().name());
        };
    }
}
