package dev.reseat.ui.details;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.CommandsText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the advice for the mounts of an item as lines and buttons. Decides nothing.
///
/// @param own the mounts of the item that need attention
/// @param ofAll true if all mounts of the item need attention
record AdvisedSteps(NextSteps steps, Assessment now, Set<MountPath> own, boolean ofAll) {

    /// Limits the buttons. The run's page has all steps.
    private static final int BUTTONS = 3;

    /// Takes the most urgent advice. The next one follows once that is done.
    static AdvisedSteps of(AdviceSource source, Assessment now, List<Assessed> mounts) {
        List<MountPath> paths =
                mounts.stream()
                        .filter(Assessed::needsAttention)
                        .map(a -> a.mount().path())
                        .toList();
        // Healthy mounts have advice too, if their move is unfinished.
        List<MountPath> asked =
                paths.isEmpty() ? mounts.stream().map(a -> a.mount().path()).toList() : paths;
        Optional<MountAdvice> advice = source.about(now, asked).stream().findFirst();
        return new AdvisedSteps(
                advice.map(MountAdvice::steps).orElse(NextSteps.NONE),
                now,
                Set.copyOf(paths),
                paths.size() == mounts.size());
    }

    /// Returns true if a button reloads all of the item on all nodes.
    boolean reloadsEverywhere() {
        return shown().stream().map(Offer::step).anyMatch(this::reloadsAll);
    }

    private boolean reloadsAll(FollowUp step) {
        return ofAll
                && reloadsOwn(step)
                && step instanceof NextStep reload
                && reload.namedNodes().isEmpty()
                && reload.mounts().size() == own.size();
    }

    /// Returns true if a button reloads the item's mounts on some nodes.
    boolean reloadsAtNodes() {
        return shown().stream().anyMatch(o -> reloadsOwn(o.step())) && !reloadsEverywhere();
    }

    /// @param first false if another mount has a more serious problem, so that no button is blue
    /// @param said the card's explanation, which needn't be repeated
    Card addTo(Card card, Panel panel, boolean first, String said) {
        // The plan itself asks about unseen nodes, and the card's explanation says how a disable
        // ends.
        Stream<ManualStep> byHand =
                steps.first().stream()
                        .filter(m -> m.kind() != ManualStep.Kind.FINISH_DISABLE)
                        .filter(m ->
                                m.kind() != ManualStep.Kind.REACH_NODES
                                        || steps.offers().isEmpty());
        Stream<TextLine> lines =
                Stream.concat(
                        steps.notes().stream().map(TextLine::plain),
                        byHand.filter(m -> !said.contains(m.text())).map(this::line));
        Set<String> ids = new HashSet<>();
        List<Action> buttons = new ArrayList<>();
        for (Offer offer : shown()) {
            String id =
                    ids.add(id(offer.step())) ? id(offer.step()) : "details-step-" + buttons.size();
            Action.Kind kind =
                    first && steps.blue().filter(offer::equals).isPresent()
                            ? Action.Kind.RECOMMENDED
                            : Action.Kind.PLAIN;
            buttons.add(
                    new Action(
                                    id,
                                    words(offer.step()),
                                    kind,
                                    Messages.text("details.step.why"),
                                    () ->
                                            panel.model()
                                                    .host()
                                                    .follow(offer.step(), steps.recommends(offer)))
                            .shortened(panel.model().names()));
        }
        Card advised =
                card.with(lines.toArray(TextLine[]::new)).with(buttons.toArray(Action[]::new));
        return Card.withCommandsOnce(List.of(), List.of(advised)).getFirst();
    }

    private TextLine line(ManualStep manual) {
        if (manual.command().isEmpty()) {
            return TextLine.plain(manual.text());
        }
        return TextLine.plain(
                CommandsText.ofStep(manual, steps, now),
                Action.commands("details-copy-check", manual.command(), CommandsText.builds(now)));
    }

    /// Lists the recommended step, and the others that name a troubled mount of the item. An unfinished move has none, and shows all.
    private List<Offer> shown() {
        return steps.offers().stream()
                .filter(o ->
                        steps.recommends(o)
                                || own.isEmpty()
                                || (o.kind() == Kind.MOVE && o.step() instanceof NextConnectionMove)
                                || (o.step() instanceof NextStep step
                                        && !Collections.disjoint(step.mounts(), own)))
                .limit(BUTTONS)
                .toList();
    }

    private boolean reloadsOwn(FollowUp step) {
        return step instanceof NextStep reload
                && (step.kind() == Kind.HEAL || step.kind() == Kind.DUE)
                && own.containsAll(reload.mounts());
    }

    private String id(FollowUp step) {
        if (reloadsAll(step)) {
            return "details-reload";
        }
        return switch (step.kind()) {
            case HEAL, RETRY, STEP_DOWN -> "details-heal";
            case DUE -> "details-reload-due";
            case GO_BACK -> "details-back";
            case MOVE -> "details-move-on";
            case CONTINUE -> "details-continue";
            case FINISH_REPAIR -> "details-finish-repair";
        };
    }

    private String words(FollowUp step) {
        return switch (step) {
            case NextStep reload ->
                    reloadsOwn(reload) ? reloadWords(reload) : wordsWithMounts(reload);
            case NextConnectionMove move
                    when move.kind() == Kind.GO_BACK || move.kind() == Kind.MOVE ->
                    Messages.text(
                            move.kind() == Kind.MOVE ? "reload.next.move" : "reload.next.goBack",
                            move.target().label(),
                            Plurals.of(move.target().connections().size(), "connection"));
            case NextConnectionMove move ->
                    Messages.text(
                            move.kind() == Kind.CONTINUE
                                    ? "run.continue"
                                    : "run.connections.retry");
        };
    }

    private static String reloadWords(NextStep step) {
        return step.namedNodes().isEmpty()
                ? Messages.text("details.reload", step.mounts().size())
                : Messages.text("details.heal", nodes(step));
    }

    private String wordsWithMounts(NextStep step) {
        String mounts =
                step.mounts().size() == 1
                        ? step.mounts().getFirst().value()
                        : Plurals.of(step.mounts().size(), "mount");
        String where =
                step.namedNodes().isEmpty()
                        ? mounts
                        : Messages.text("reload.next.where", mounts, nodes(step));
        return switch (step.kind()) {
            case HEAL, DUE, FINISH_REPAIR -> Messages.text("reload.next.heal", where);

            case RETRY -> Messages.text("reload.next.retry", where);
            case CONTINUE -> Messages.text("run.continue.with", where);
            case STEP_DOWN -> Messages.text("reload.next.stepDown", nodes(step));
            case GO_BACK -> backWords(step, where);
            case MOVE ->
                    Messages.text(
                            "reload.next.move", Objects.requireNonNull(step.version()), where);
        };
    }

    private String backWords(NextStep step, String where) {
        String version = step.version();
        if (version == null) {
            return Messages.text("reload.next.unpin", where);
        }
        boolean movesOn = step.movesOn(now);
        if (!own.containsAll(step.mounts())) {
            return Messages.text(
                    movesOn ? "reload.next.move" : "reload.next.goBack", version, where);
        }
        return Messages.text(movesOn ? "details.successor" : "details.goBack", version);
    }

    private static String nodes(NextStep step) {
        return step.nodes().stream().map(PlannedNode::name).collect(Collectors.joining(", "));
    }
}
