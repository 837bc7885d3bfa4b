package dev.reseat.ui.reload.run;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.adviser.ConnectionRules;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.FailedChange;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.text.CommandsText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Shows the [NextSteps] of a run as cards. Each button leads to a new plan and sends nothing. Pure.
final class NextStepCards {
    /// Limits the namespaces in sight. The others are under *Details*.
    private static final int NAMESPACES = 3;

    /// The letters that fit into two lines of a button, after its verb.
    private static final int LETTERS = 48;

    private final RunSituation now;
    private final RunActions actions;
    private final ReloadRun run;
    private final ReloadPlan plan;
    private final NextSteps next;

    /// The remedy in the verdict of a failed change. The adviser has no step for it. May be empty.
    private final String cure;

    NextStepCards(RunSituation now, RunActions actions) {
        this.now = now;
        this.actions = actions;
        this.run = now.run();
        this.plan = run.plan();
        this.next = now.next();
        this.cure = FailedChange.of(run).map(FailedChange::cure).orElse("");
    }

    /// Returns the recommended action, and the best other one.
    List<Card> cards() {
        Card card =
                Card.section("reload-next", "")
                        .with(cureWithoutRetry(), TextLine.plain(String.join(" ", next.notes())));
        Optional<Offer> blue = next.blue();
        if (next.best() instanceof Recommendation.Check
                || (next.recommended().isPresent() && blue.isEmpty())) {
            String text =
                    Messages.text(now.checking() ? "reload.checkAgain.busy" : "reload.checkAgain");
            Action check = Action.recommended("reload-check-again", text, actions.checkAgain());
            card = card.with(TextLine.muted(now.known() ? "" : Messages.text("past.note")));
            card = card.with(lines(manualLines(next.first()), check));
        }
        if (next.best() instanceof Recommendation.Later(RunId later)) {
            card =
                    card.with(
                            TextLine.plain(
                                    "",
                                    Action.plain(
                                            "run-later",
                                            Messages.text("run.later"),
                                            () -> actions.open().accept(later))));
        }
        card =
                blue.isEmpty()
                        ? card
                        : card.with(lines(before(blue.get(), next.first()), button(blue.get())));
        List<Card> cards = new ArrayList<>(List.of(card));
        for (Offer offer :
                next.offers().stream()
                        .sorted(Comparator.comparing(o -> !followsCure(o)))
                        .toList()) {
            if (!isBlue(offer) && !folded().contains(offer)) {
                cards.add(other("run-other-" + cards.size(), "", offer));
            }
        }
        boolean waits =
                !next.offers().isEmpty() && new RunFailures(run, now.view().damage()).hangs();
        cards.add(
                Card.section("run-wait", "")
                        .with(TextLine.muted(waits ? Messages.text("run.hangs.wait") : "")));
        cards.add(namespaces("run-namespaces", 0, NAMESPACES));
        return cards;
    }

    private boolean followsCure(Offer offer) {
        return !cure.isEmpty() && offer.kind() == Kind.RETRY;
    }

    /// Shows the cure if no button follows it. It is no step while a check or a later run comes first.
    private TextLine cureWithoutRetry() {
        if (next.offers().stream().anyMatch(this::followsCure)) {
            return TextLine.plain("");
        }
        return next.best() instanceof Recommendation.Nothing && next.offers().isEmpty()
                ? TextLine.step(cure)
                : TextLine.plain(cure);
    }

    /// Mounts that ran different versions go back separately. A single one of their buttons would seem to cover all.
    List<Offer> folded() {
        return next.rest().stream()
                .filter(offer -> offer.kind() != Kind.GO_BACK && !followsCure(offer))
                .toList();
    }

    /// Returns the other ways on, for *Details*.
    List<Card> rest() {
        List<Card> cards = new ArrayList<>();
        for (Offer offer : folded()) {
            String title = cards.isEmpty() ? Messages.text("run.rest") : "";
            cards.add(other("run-rest-" + cards.size(), title, offer));
        }
        cards.add(namespaces("run-more-namespaces", NAMESPACES, Integer.MAX_VALUE));
        return cards;
    }

    /// Leaves out the manual steps that stand above the blue button already. After a good end it leaves out those of the way back,
    /// because a numbered list would read as advice to go back. Its plan warns by itself.
    private Card other(String id, String title, Offer offer) {
        List<ManualStep> said = next.first();
        boolean done = next.best() instanceof Recommendation.Nothing;
        boolean plain = said.containsAll(offer.before()) || (done && offer.kind() == Kind.GO_BACK);
        List<TextLine> steps = before(offer, plain ? List.of() : offer.before());
        boolean instead = !steps.isEmpty() && !done && title.isEmpty();
        return Card.section(id, title)
                .with(TextLine.muted(instead ? Messages.text("run.instead") : ""))
                .with(lines(steps, button(offer)));
    }

    /// Numbers the manual steps and the button, because their order matters.
    private static TextLine[] lines(List<TextLine> manualSteps, Action then) {
        TextLine button =
                manualSteps.isEmpty() ? TextLine.plain("", then) : TextLine.step("", then);
        return Stream.concat(manualSteps.stream(), Stream.of(button)).toArray(TextLine[]::new);
    }

    /// Returns the numbered lines before the button of a step.
    private List<TextLine> before(Offer offer, List<ManualStep> manualSteps) {
        Stream<TextLine> first =
                followsCure(offer) ? Stream.of(TextLine.step(cure)) : Stream.empty();
        return Stream.concat(first, manualLines(manualSteps).stream()).toList();
    }

    private List<TextLine> manualLines(List<ManualStep> manualSteps) {
        return manualSteps.stream().map(this::line).toList();
    }

    /// Shows what the user does outside Reseat, with what there is to copy.
    private TextLine line(ManualStep manual) {
        Optional<Action> action =
                manual.lacking().isEmpty()
                        ? Optional.empty()
                        : actions.copying().apply(manual.lacking());
        String text =
                now.cluster()
                        .map(read -> CommandsText.ofStep(manual, next, read))
                        .orElse(manual.text());
        if (!manual.command().isEmpty()) {
            action = Optional.of(Action.commands("run-copy-check", manual.command(), now.builds()));
        } else if (action.isEmpty()) {
            action = manual.program().map(NextStepCards::copyChecksum);
            if (action.isPresent() && !manual.lacking().isEmpty()) {
                text += " " + Messages.text("run.copy.sum.why");
            }
        }
        return TextLine.step(text, action.stream().toArray(Action[]::new));
    }

    private static Action copyChecksum(PluginBuild build) {
        String label = Messages.text("run.copy.sum", build.shortSha());
        return Action.copyButton("run-copy-sum", label, build.sha256());
    }

    /// Creates the button of a step, in blue if it is the recommended one.
    Action button(Offer offer) {
        Runnable plans = () -> actions.follow().accept(offer.step());
        String words =
                switch (offer.step()) {
                    case NextStep step -> words(step);
                    case NextConnectionMove move -> words(move);
                };
        Action button =
                isBlue(offer)
                        ? Action.recommended(id(offer), words, plans)
                        : Action.plain(id(offer), words, plans);
        return button.shortened(now.names());
    }

    private boolean isBlue(Offer offer) {
        return next.blue().filter(offer::equals).isPresent();
    }

    private String id(Offer offer) {
        // mounts that ran different versions go back separately
        int nth =
                next.of(offer.kind()).stream()
                        .filter(o ->
                                (o.step() instanceof NextConnectionMove)
                                        == (offer.step() instanceof NextConnectionMove))
                        .toList()
                        .indexOf(offer);
        String kind = offer.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return switch (offer.step()) {
            case NextConnectionMove move ->
                    "run-connections-" + (move.kind() == Kind.GO_BACK ? "back-" + nth : kind);
            case NextStep step when reopens(step) -> "run-connections-reload";
            case NextStep step when step.namedNodes().isEmpty() ->
                    "reload-next-" + kind + (nth > 0 ? "-" + nth : "");
            case NextStep step -> "reload-next-" + kind + "-" + step.nodes().getFirst().name();
        };
    }

    private boolean reopens(NextStep step) {
        return ConnectionRules.proposed(step, run);
    }

    /// Leads to other namespaces in which mounts are down.
    private Card namespaces(String id, int skipped, int most) {
        List<Namespace> all =
                now.view().damage().mounts().stream()
                        .map(MountLocation::namespace)
                        .filter(n -> now.open() && !n.equals(plan.origin().namespace()))
                        .toList();
        List<Namespace> others = all.stream().distinct().toList();
        Action[] buttons =
                others.stream()
                        .skip(skipped)
                        .limit(most)
                        .map(n ->
                                Action.plain(
                                        "run-namespace-" + n.path().replace('/', '-'),
                                        n.label(),
                                        () -> actions.go().accept(n)))
                        .toArray(Action[]::new);
        String words = Messages.text("run.namespaces", all.size(), others.size());
        return Card.section(id, "")
                .with(TextLine.muted(buttons.length == 0 ? "" : words))
                .with(buttons);
    }

    /// Names mounts and nodes. Counts them if the names would fill the button, unless they tell it from another one.
    private String where(NextStep step) {
        String mounts = Plurals.of(step.mounts().size(), "mount");
        String paths = step.mounts().size() == 1 ? step.mounts().getFirst().value() : mounts;
        if (step.namedNodes().isEmpty()) {
            return paths;
        }
        List<String> nodes = step.nodes().stream().map(PlannedNode::name).toList();
        String named = Messages.text("reload.next.where", paths, RunSummary.named(nodes));
        return now.names().shorten(named).length() <= LETTERS || next.of(step.kind()).size() > 1
                ? named
                : Messages.text("reload.next.where", mounts, Plurals.of(nodes.size(), "node"));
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

    private String words(NextConnectionMove move) {
        return switch (move.kind()) {
            case GO_BACK ->
                    Messages.text(
                            "reload.next.goBack",
                            plan.changesSettings()
                                    ? move.target().label()
                                    : move.target().plugin() + " " + move.target().label(),
                            Plurals.of(move.target().connections().size(), "connection"));
            case CONTINUE ->
                    move.without()
                            .map(c -> Messages.text("run.connections.without", c.name()))
                            .orElse(Messages.text("run.continue"));
            case MOVE ->
                    Messages.text(
                            "reload.next.move",
                            move.target().label(),
                            Plurals.of(move.target().connections().size(), "connection"));
            case RETRY, HEAL, STEP_DOWN, DUE, FINISH_REPAIR ->
                    Messages.text("run.connections.retry");
        };
    }

    /// Names the nodes that are left if the run has stopped between them. The step itself takes all nodes.
    private String continues(NextStep step) {
        List<String> left = now.nodesLeft();
        if (!step.allNodes() || left.isEmpty()) {
            return Messages.text("run.continue.with", where(step));
        }
        return Messages.text("run.continue.left", where(step), RunSummary.named(left), left.size());
    }

    private String words(NextStep step) {
        return switch (reopens(step) ? Kind.HEAL : step.kind()) {
            case HEAL, DUE, FINISH_REPAIR -> Messages.text("reload.next.heal", where(step));

            case RETRY -> Messages.text("reload.next.retry", where(step));
            case CONTINUE -> continues(step);
            case MOVE -> Messages.text("reload.next.move", version(step), where(step));
            case GO_BACK ->
                    step.version() == null
                            ? Messages.text("reload.next.unpin", where(step))
                            : Messages.text(backKey(step), version(step), where(step));
            case STEP_DOWN -> Messages.text("reload.next.stepDown", step.nodes().getFirst().name());
        };
    }

    private String backKey(NextStep step) {
        return now.cluster().filter(step::movesOn).isPresent()
                ? "reload.next.move"
                : "reload.next.goBack";
    }
}
