package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.adviser.ConnectionRules;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.state.Damage;
import dev.reseat.session.CheckedRun;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Scope;
import dev.reseat.session.Session;
import dev.reseat.vault.address.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Prints what can follow a run as commands, the recommended one first.
record NextCommands(
        Invocation call,
        ApprovalOptions approval,
        boolean rehearse,
        Optional<Pace> pace,
        CheckedRun after,
        NextSteps steps,
        Optional<OtherNodeAddress> detour,
        BiConsumer<ShellCommand, Namespace> aimAt) {

    private record Next(
            String kind,
            String purpose,
            ShellCommand command,
            boolean recommended,
            List<ManualStep> before) {
        Next through(OtherNodeAddress detour) {
            detour.apply(command);
            return new Next(
                    kind,
                    purpose,
                    command,
                    recommended,
                    Stream.concat(detour.act().stream(), before.stream()).toList());
        }
    }

    /// Plans the steps. They keep the pace and the rehearsal of the move that they finish. Blocks.
    static NextCommands of(
            Invocation call,
            ClusterOptions where,
            ApprovalOptions approval,
            Session session,
            CheckedRun after) {
        return new NextCommands(
                call,
                approval,
                after.series().rehearsed(),
                after.series().pace().filter(p -> p != ChoiceBuilder.USUAL_PACE),
                after,
                after.next(session),
                OtherNodeAddress.of(call, where, session.connection(), after.now().snapshot()),
                (command, namespace) ->
                        where.repeatIn(command, session.connection().in(namespace)));
    }

    /// Returns a copy with the options that the user has given to the last command.
    NextCommands asking(boolean rehearsal, Optional<Pace> asked) {
        return new NextCommands(
                call,
                approval,
                rehearse || rehearsal,
                asked.or(() -> pace),
                after,
                steps,
                detour,
                aimAt);
    }

    /// Prints the way back instead of a repair that a check has stopped. Prints nothing if there is none.
    void printWayBack() {
        steps.givenUp()
                .ifPresent(back ->
                        new NextCommands(call, approval, rehearse, pace, after, back, detour, aimAt)
                                .print(false));
    }

    /// Names the version that a way back returns to, as `back --to` takes it.
    static String version(ReloadChoice back) {
        return back.target() instanceof ReloadTarget.Connections move
                ? move.label()
                : Objects.requireNonNullElse(back.version(), "unpinned");
    }

    /// @param done true if the run itself has left nothing to do; then only what an earlier one has left is printed
    void print(boolean done) {
        if (done
                && (steps.best() instanceof Recommendation.Nothing
                        || steps.best() instanceof Recommendation.Later)) {
            return;
        }
        List<Next> all = new ArrayList<>(steps.offers().stream().map(this::next).toList());
        if (steps.recommended().isEmpty()) {
            all.addFirst(
                    new Next(
                            "CHECK",
                            "See how the cluster is now",
                            call.statusCheck(),
                            true,
                            steps.beforeCheck()));
        }
        detour.ifPresent(way -> all.replaceAll(next -> next.through(way)));
        Output out = call.output();
        ArrayNode listed = out.document().putArray("next");
        out.say("");
        steps.notes().forEach(out::say);
        printFirst(all.getFirst().before(), out);
        for (Next next : all) {
            out.say(
                    next.recommended() ? Tone.STRONG : Tone.PLAIN,
                    (next.recommended() ? "Next: " : "Or: ") + next.purpose() + ":");
            next.before().stream()
                    .filter(act -> !next.recommended() && act.kind() == ManualStep.Kind.CHECK_FILES)
                    .forEach(act -> out.say("  First: " + act.text()));
            out.say("  " + next.command().text());
            ObjectNode one =
                    listed.addObject()
                            .put("kind", next.kind())
                            .put("recommended", next.recommended())
                            .put("command", next.command().text());
            next.command().arguments().forEach(one.putArray("arguments")::add);
            ArrayNode before = one.putArray("before");
            for (ManualStep act : next.before()) {
                before.addObject()
                        .put("kind", act.kind().name())
                        .put("text", act.text())
                        .put("command", command(act).isEmpty() ? null : command(act));
            }
        }
        printRest(out);
        if (call.practice().isPresent()) {
            out.say("This practice cluster ends now. To take these steps, practice in the window.");
        }
    }

    /// Prints the command for the rest of a move that can't be sent now, so that the advice doesn't end at the check. It has no
    /// plan yet, so it lacks `--yes`.
    private void printRest(Output out) {
        if (steps.best() instanceof Recommendation.Check
                && steps.of(Kind.CONTINUE).isEmpty()
                && after.possible().stream().anyMatch(s -> s.kind() == Kind.CONTINUE)) {
            ShellCommand rest =
                    call.withTarget(
                            call.command(
                                    "reload", "--continue", RunText.id(after.run().plan().id())));
            detour.ifPresent(way -> way.apply(rest));
            out.say("If all is well then, this plans the rest:");
            out.say("  " + paced(rest).text());
        }
    }

    /// Returns the command that helps with a manual step.
    /// A reload in another namespace has no plan yet, so its command lacks `--yes`.
    private String command(ManualStep act) {
        if (act.elsewhere().isEmpty()) {
            return act.command();
        }
        ShellCommand reload = call.command("reload");
        act.elsewhere().forEach(m -> reload.option("--mount", m.path()));
        aimAt.accept(reload, act.elsewhere().getFirst().namespace());
        detour.ifPresent(way -> way.apply(reload));
        return reload.text();
    }

    private ShellCommand paced(ShellCommand command) {
        return command.flag("--rehearse", rehearse)
                .option("--pace", pace.map(EnumOptions::of).orElse(null));
    }

    /// Leaves out the advice that stands below the server's message already.
    private void printFirst(List<ManualStep> acts, Output out) {
        List<String> said = RunText.advice(after.run(), after.now().snapshot().catalog().known());
        List<ManualStep> open = acts.stream().filter(a -> !said.contains(a.text())).toList();
        if (!open.isEmpty()) {
            out.say(Tone.STRONG, "First, outside Reseat:");
        }
        for (int i = 0; i < open.size(); i++) {
            out.say("  %d. %s".formatted(i + 1, open.get(i).text()));
            command(open.get(i)).lines().forEach(line -> out.say("     " + line));
        }
    }

    private Next next(NextSteps.Offer offer) {
        Kind kind = offer.kind();
        ReloadChoice choice = ChoiceBuilder.of(offer.step(), ChoiceBuilder.USUAL_PACE);
        NextStep step = offer.step() instanceof NextStep reload ? reload : null;
        String run = RunText.id(after.run().plan().id());
        // A retry of the run could name other mounts than the engines whose connections open again.
        Kind form = step != null && ConnectionRules.proposed(step, after.run()) ? Kind.HEAL : kind;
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
                    "--scope",
                    nodes(step, form).isEmpty() ? EnumOptions.of(Scope.of(choice)) : null);
        }
        call.withTarget(command);
        if (step != null) {
            nodes(step, form).forEach(n -> command.option("--node", n.listedName()));
        }
        if (form == Kind.RETRY || form == Kind.CONTINUE) {
            paced(command);
        }
        boolean despiteReports = kind == Kind.CONTINUE && after.run().reports().unconfirmed();
        if (despiteReports) {
            command.option("--accept", Check.Code.UNSEEN_NODES.name());
        }
        approval.repeatIn(command);
        String purpose =
                switch (kind) {
                    case HEAL -> healing(offer);
                    case STEP_DOWN -> "Make another node active, so that the mounts can save again";
                    case RETRY ->
                            offer.before().isEmpty()
                                    ? "Reload again what hasn’t succeeded"
                                    : "Remove the cause, then try again what failed";
                    case CONTINUE ->
                            steps.of(Kind.HEAL).isEmpty() && steps.of(Kind.RETRY).isEmpty()
                                    ? "Continue with the rest"
                                    : "Remove the cause, then continue with the rest";
                    case GO_BACK ->
                            choice.pinning() == ReloadChoice.Pinning.REMOVE
                                    ? "Remove the pin again"
                                    : "Go back to " + version(choice);
                };
        return new Next(
                kind.name(),
                despiteReports ? purpose + ", although reports are missing" : purpose,
                command,
                steps.recommends(offer),
                offer.before());
    }

    private String healing(NextSteps.Offer offer) {
        if (!Damage.of(after.run()).none()) {
            return "Remove the cause, then reload what is down";
        }
        return offer.before().isEmpty()
                ? "Reload what may not work"
                : "Remove the cause, then reload what may not work";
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
                        : step.namedNodes();
        boolean onlyByAddress =
                nodes.size() == 1
                        && nodes.getFirst().unnamedStandby()
                        && nodes.getFirst().asked().value().equals(plan.origin().address());
        return onlyByAddress ? List.of() : nodes;
    }

    private long waysBack() {
        return after.possible().stream().map(FollowUp::kind).filter(Kind.GO_BACK::equals).count();
    }
}
