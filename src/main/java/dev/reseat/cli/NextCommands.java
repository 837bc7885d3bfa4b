package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.NextMove;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.NextStep.Kind;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.Aftermath;
import dev.reseat.session.Choices;
import dev.reseat.session.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Prints what can follow a run as commands, the recommended one first.
record NextCommands(
        Invocation call,
        ApprovalOptions approval,
        boolean rehearse,
        Optional<Pace> pace,
        Aftermath after) {

    private record Next(String kind, String purpose, ShellCommand command, boolean recommended) {}

    /// Names the version that a way back returns to, as `back --to` takes it.
    static String version(ReloadChoice back) {
        return back.target() instanceof ReloadTarget.Connections move
                ? move.label()
                : Objects.requireNonNullElse(back.version(), "unpinned");
    }

    void print() {
        List<Next> all = new ArrayList<>();
        Optional<NextStep> best = after.bestStep();
        Stream.concat(best.stream(), after.steps().stream())
                .distinct()
                .forEach(s ->
                        all.add(
                                next(
                                        s.kind(),
                                        Choices.of(s, Choices.USUAL_PACE),
                                        s,
                                        best.equals(Optional.of(s)))));
        after.moves()
                .forEach(m ->
                        all.add(
                                next(
                                        m.kind(),
                                        Choices.of(m.target()),
                                        null,
                                        after.bestMove().equals(Optional.of(m)))));
        if (all.stream().noneMatch(Next::recommended)) {
            all.add(new Next("CHECK", "See how the cluster is now", call.statusCheck(), true));
        }
        all.sort(Comparator.comparing(next -> !next.recommended()));
        Output out = call.output();
        ArrayNode listed = out.document().putArray("next");
        out.say("");
        for (Next next : all) {
            out.say(
                    next.recommended() ? Tone.STRONG : Tone.PLAIN,
                    (next.recommended() ? "Next: " : "Or: ") + next.purpose() + ":");
            out.say("  " + next.command().text());
            ObjectNode one =
                    listed.addObject()
                            .put("kind", next.kind())
                            .put("recommended", next.recommended())
                            .put("command", next.command().text());
            next.command().arguments().forEach(one.putArray("arguments")::add);
        }
        if (call.practice().isPresent()) {
            out.say("This practice cluster ends now. To take these steps, practice in the window.");
        }
    }

    /// @param step null for a move of connections
    private Next next(
            Kind kind, ReloadChoice choice, @Nullable NextStep step, boolean recommended) {
        String run = RunText.id(after.run().plan().id());
        // The run itself doesn't know the reload that opens connections again.
        Kind form = step != null && !after.steps().contains(step) ? Kind.HEAL : kind;
        ShellCommand command =
                switch (form) {
                    case HEAL -> call.command("reload");
                    case STEP_DOWN -> call.command("reload", "--step-down");
                    case RETRY -> call.command("reload", "--retry", run);
                    case CONTINUE -> call.command("reload", "--continue", run);
                    case GO_BACK ->
                            call.command("back", run)
                                    .option("--to", waysBack() > 1 ? version(choice) : null);
                };
        if (step != null && form == Kind.HEAL) {
            step.mounts().forEach(m -> command.option("--mount", m));
            command.option(
                    "--scope", nodes(step, form).isEmpty() ? Words.of(Scope.of(choice)) : null);
        }
        call.aimed(command);
        if (step != null) {
            nodes(step, form).forEach(n -> command.option("--node", n.name()));
        }
        if (form == Kind.RETRY || form == Kind.CONTINUE) {
            command.flag("--rehearse", rehearse).option("--pace", pace.map(Words::of).orElse(null));
        }
        approval.repeatIn(command);
        String purpose =
                switch (form) {
                    case HEAL -> "Remove the cause, then reload what is down";
                    case STEP_DOWN -> "Make another node active, so that the mounts can save again";
                    case RETRY -> "Remove the cause, then try again what failed";
                    case CONTINUE -> "Continue with the rest";
                    case GO_BACK ->
                            choice.pinning() == ReloadChoice.Pinning.REMOVE
                                    ? "Remove the pin again"
                                    : "Go back to " + version(choice);
                };
        return new Next(kind.name(), purpose, command, recommended);
    }

    /// Names the run's own node for a reload without nodes, because `--scope this-node` alone means the one at the address.
    /// That is also the only way to a standby without a name.
    private List<PlannedNode> nodes(NextStep step, Kind form) {
        ReloadPlan plan = after.run().plan();
        List<PlannedNode> nodes =
                form == Kind.HEAL
                                && step.nodes().isEmpty()
                                && step.scope() == ReloadScope.LOCAL
                                && !plan.followsActive()
                        ? plan.nodes().stream().limit(1).filter(n -> n.unseen() == null).toList()
                        : step.nodes();
        boolean onlyByAddress =
                nodes.size() == 1
                        && nodes.getFirst().unnamedStandby()
                        && nodes.getFirst().asked().value().equals(plan.origin().address());
        return onlyByAddress ? List.of() : nodes;
    }

    private long waysBack() {
        return Stream.concat(
                        after.steps().stream().map(NextStep::kind),
                        after.moves().stream().map(NextMove::kind))
                .filter(Kind.GO_BACK::equals)
                .count();
    }
}
