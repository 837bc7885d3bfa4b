package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ConnectionRules;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NeededOverride;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.CheckedRun;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Connection;
import dev.reseat.session.DueReloads;
import dev.reseat.session.Scope;
import dev.reseat.session.Session;
import dev.reseat.text.Plurals;
import dev.reseat.vault.OtherNodes;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Prints the next steps as commands, the recommended one first.
///
/// @param afterRun true if the command has just printed the run of these steps
record NextCommands(
        Invocation call,
        ApprovalOptions approval,
        boolean rehearse,
        Optional<Pace> pace,
        Assessment now,
        MountAdvice advice,
        boolean afterRun,
        Optional<OtherNodeAddress> detour,
        BiConsumer<ShellCommand, Namespace> aimAt) {

    /// Limits the mounts of a reload that no run has chosen. The next `status` names the others. A move has to be whole.
    private static final int LISTED = 50;

    /// @param overrides the command is refused until the user adds these, which a blind copy must not have
    private record Next(
            String kind,
            String purpose,
            ShellCommand command,
            boolean recommended,
            List<ManualStep> before,
            List<NeededOverride> overrides) {
        Next through(OtherNodeAddress detour) {
            detour.apply(command);
            return new Next(
                    kind,
                    purpose,
                    command,
                    recommended,
                    Stream.concat(detour.act().stream(), before.stream()).toList(),
                    overrides);
        }
    }

    /// Plans the steps after a run. Blocks.
    static NextCommands of(
            Invocation call,
            ClusterOptions where,
            ApprovalOptions approval,
            Session session,
            CheckedRun after) {
        return of(
                call,
                where,
                approval,
                session.connection(),
                after.now(),
                after.advice(session),
                true);
    }

    /// The steps keep the pace and the rehearsal of the move that they finish.
    private static NextCommands of(
            Invocation call,
            ClusterOptions where,
            ApprovalOptions approval,
            Connection on,
            Assessment now,
            MountAdvice advice,
            boolean afterRun) {
        return new NextCommands(
                call,
                approval,
                advice.series().filter(RunSeries::rehearsed).isPresent(),
                advice.series().flatMap(RunSeries::pace).filter(p -> p != ChoiceBuilder.USUAL_PACE),
                now,
                advice,
                afterRun,
                OtherNodeAddress.of(call, where, on, now.snapshot()),
                (command, namespace) -> where.repeatIn(command, on.in(namespace)));
    }

    /// Prints the steps for what needs attention in this namespace. Blocks.
    ///
    /// @return false if it has printed none
    static boolean printAll(
            Invocation call,
            ClusterOptions where,
            Session session,
            Assessment now,
            Predicate<MountAdvice> which) {
        call.output().document().putArray("next");
        List<MountAdvice> all =
                session.advice(now, where.connection == null).stream().filter(which).toList();
        for (MountAdvice advice : all) {
            of(call, where, new ApprovalOptions(), session.connection(), now, advice, false)
                    .print(false);
            call.output().say("");
        }
        return !all.isEmpty();
    }

    /// Returns a copy with the options that the user has given to the last command.
    NextCommands asking(boolean rehearsal, Optional<Pace> asked) {
        return new NextCommands(
                call,
                approval,
                rehearse || rehearsal,
                asked.or(() -> pace),
                now,
                advice,
                afterRun,
                detour,
                aimAt);
    }

    private NextSteps steps() {
        return advice.steps();
    }

    private Optional<ReloadRun> run() {
        return advice.series().map(RunSeries::last);
    }

    private String runId() {
        return RunText.id(run().orElseThrow().plan().id());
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
                && (steps().best() instanceof Recommendation.Nothing
                        || steps().best() instanceof Recommendation.Later)) {
            return;
        }
        List<Next> all = new ArrayList<>(steps().offers().stream().map(this::next).toList());
        if (steps().recommended().isEmpty()
                && (afterRun || steps().best() instanceof Recommendation.Check)) {
            all.addFirst(
                    new Next(
                            "CHECK",
                            "See how the cluster is now",
                            call.statusCheck(),
                            true,
                            steps().beforeCheck(),
                            List.of()));
        }
        detour.ifPresent(way -> all.replaceAll(next -> next.through(way)));
        Output out = call.output();
        ArrayNode listed = out.document().withArrayProperty("next");
        if (afterRun) {
            out.say("");
        } else if (!advice.mounts().isEmpty()) {
            out.say(
                    Tone.STRONG,
                    "For " + Plurals.some(advice.mounts().stream().map(MountPath::value).toList()));
        }
        steps().notes().forEach(out::say);
        List<String> said = new ArrayList<>();
        if (afterRun) {
            said.addAll(RunText.advice(run().orElseThrow(), now.snapshot().catalog().known()));
        }
        all.stream()
                .filter(Next::recommended)
                .forEach(next -> printFirst(next.before(), said, out));
        said.addAll(steps().notes());
        for (Next next : all) {
            out.say(
                    next.recommended() ? Tone.STRONG : Tone.PLAIN,
                    lead(next, all) + next.purpose() + ":");
            if (!next.recommended()) {
                printChecks(next.before(), said, out);
            }
            out.say("  " + next.command().text());
            ObjectNode one =
                    listed.addObject()
                            .put("kind", next.kind())
                            .put("recommended", next.recommended())
                            .put("command", next.command().text());
            next.command().arguments().forEach(one.putArray("arguments")::add);
            printOverrides(next.overrides(), one, out);
            ArrayNode before = one.putArray("before");
            for (ManualStep act : next.before()) {
                describe(before.addObject(), act, command(act));
            }
        }
        printRest(out);
        if (afterRun && call.practice().isPresent()) {
            out.say("This practice cluster ends now. To take these steps, practice in the window.");
        }
    }

    /// Prints them below their command, and adds them to its JSON.
    static void printOverrides(List<NeededOverride> overrides, ObjectNode step, Output out) {
        overrides.forEach(
                code -> out.say("  %s, add: --accept %s".formatted(when(code), code.code())));
        overrides.stream()
                .map(NeededOverride::code)
                .distinct()
                .forEach(step.putArray("accept")::add);
    }

    private static String when(NeededOverride override) {
        return switch (override) {
            case DOWN_ON_STANDBYS -> "Once the clients are paused";
            case CLUSTER_MAY_STOP -> "To go on without a voter to spare";
            case UNTRIED_ON_STANDBYS -> "To go on without a trial on the standbys";
            case STANDBY_MAY_RESTART -> "To go on although the standbys may lose mounts";
            case CONNECTIONS_REOPEN -> "Once the databases have room";
            case REHEARSAL_UNCLEAR -> "Once the sums agree on each node";
            case NEEDS_VARIABLES -> "If this build fails its trial for lack of its variables too";
        };
    }

    static void describe(ObjectNode to, ManualStep manual, String command) {
        to.put("kind", manual.kind().name())
                .put("text", manual.text())
                .put("command", command.isEmpty() ? null : command);
        manual.nodes().forEach(to.putArray("nodes")::add);
    }

    private static String lead(Next next, List<Next> all) {
        if (next.recommended()) {
            return "Next: ";
        }
        return next.equals(all.getFirst()) ? "You can: " : "Or: ";
    }

    /// Prints the command for the rest of a move that can't be sent now, so that the advice doesn't end at the check. It has no
    /// plan yet, so it lacks `--yes`.
    private void printRest(Output out) {
        if (advice.continuesAfterCheck()) {
            ShellCommand rest = call.withTarget(call.command("reload", "--continue", runId()));
            detour.ifPresent(way -> way.apply(rest));
            out.say("If all is well then, this plans the rest:");
            out.say("  " + paced(rest).text());
        }
    }

    /// Returns the command that helps with a manual step.
    /// A reload by hand has no plan yet, so its command lacks `--yes`.
    private String command(ManualStep act) {
        if (act.reloads().isEmpty()) {
            return act.command();
        }
        ShellCommand reload = call.command("reload");
        act.reloads().forEach(m -> reload.option("--mount", m.path()));
        aimAt.accept(reload, act.reloads().getFirst().namespace());
        detour.ifPresent(way -> way.apply(reload));
        return reload.text();
    }

    private ShellCommand paced(ShellCommand command) {
        return command.flag("--rehearse", rehearse)
                .option("--pace", pace.map(EnumOptions::of).orElse(null));
    }

    /// Leaves out the advice that stands below the server's message already.
    ///
    /// @param said the advice so far, to which this adds
    private void printFirst(List<ManualStep> acts, List<String> said, Output out) {
        List<ManualStep> open = acts.stream().filter(a -> !said.contains(a.text())).toList();
        open.forEach(act -> said.add(act.text()));
        if (!open.isEmpty()) {
            out.say(Tone.STRONG, "First, outside Reseat:");
        }
        for (int i = 0; i < open.size(); i++) {
            out.say("  %d. %s".formatted(i + 1, open.get(i).text()));
            command(open.get(i)).lines().forEach(line -> out.say("     " + line));
        }
    }

    /// Prints the checks before a step that is only offered. Its cure is one, unless the other nodes were mentioned already.
    ///
    /// @param said the advice so far, to which this adds
    private static void printChecks(List<ManualStep> acts, List<String> said, Output out) {
        for (ManualStep act : acts) {
            boolean addsNodes =
                    OtherNodes.mentionedIn(act.text())
                            && said.stream().noneMatch(OtherNodes::mentionedIn);
            if (addsNodes || act.kind() == ManualStep.Kind.CHECK_FILES) {
                said.add(act.text());
                out.say("  First: " + act.text());
                act.command().lines().forEach(line -> out.say("    " + line));
            }
        }
    }

    private Next next(NextSteps.Offer offer) {
        Kind kind = offer.kind();
        ShellCommand command =
                switch (offer.step()) {
                    case NextConnectionMove move ->
                            kind == Kind.MOVE ? ofConnections(move.target()) : ofRun(move);
                    case NextStep step when retriesUnsaved(step) ->
                            paced(ofMounts(step, steps().recommends(offer)));
                    case NextStep step ->
                            namesRun(step)
                                    ? ofRun(step)
                                    : ofMounts(step, steps().recommends(offer));
                };
        boolean despiteReports =
                kind == Kind.CONTINUE && run().filter(r -> r.reports().unconfirmed()).isPresent();
        if (despiteReports) {
            command.option("--accept", Check.Code.UNSEEN_NODES.name());
        }
        approval.repeatIn(command);
        String purpose = purpose(offer);
        return new Next(
                kind.name(),
                despiteReports ? purpose + ", although reports are missing" : purpose,
                command,
                steps().recommends(offer),
                offer.before(),
                offer.overrides());
    }

    /// A retry of the run could name other mounts than the engines whose connections open again.
    private boolean namesRun(NextStep step) {
        return List.of(Kind.RETRY, Kind.CONTINUE, Kind.GO_BACK).contains(step.kind())
                && advice.possible().contains(step)
                && run().filter(run -> !ConnectionRules.proposed(step, run)).isPresent();
    }

    /// `--retry` may leave out the mounts that couldn't save in its run, because their step is the step-down.
    private boolean retriesUnsaved(NextStep step) {
        if (step.kind() != Kind.RETRY || !namesRun(step)) {
            return false;
        }
        ReloadRun run = run().orElseThrow();
        Set<MountPath> mounts = Set.copyOf(step.mounts());
        return run.placedCells()
                .anyMatch(p -> mounts.contains(p.mount().path()) && run.cannotSave(p.place()));
    }

    private ShellCommand ofRun(FollowUp step) {
        if (step.kind() == Kind.GO_BACK) {
            String version = version(ChoiceBuilder.of(step, ChoiceBuilder.USUAL_PACE));
            return call.withTarget(
                    call.command("back", runId()).option("--to", waysBack() > 1 ? version : null));
        }
        ShellCommand command =
                call.withTarget(
                        call.command(
                                "reload",
                                step.kind() == Kind.RETRY ? "--retry" : "--continue",
                                runId()));
        if (step instanceof NextStep reload) {
            at(reload.namedNodes(), command);
        }
        return paced(command);
    }

    private ShellCommand ofConnections(ReloadTarget.Connections move) {
        return call.withTarget(
                call.command("reload")
                        .option("--plugin", move.plugin())
                        .option("--type", EnumOptions.of(PluginType.DATABASE))
                        .option("--to", move.version()));
    }

    private ShellCommand ofMounts(NextStep step, boolean recommended) {
        if (step.kind() == Kind.STEP_DOWN) {
            return at(step.namedNodes(), call.withTarget(call.command("reload", "--step-down")));
        }
        if (recommended
                && step.mounts().size() > LISTED
                && step.namedNodes().isEmpty()
                && step.mounts().equals(DueReloads.mounts(now))) {
            return call.withTarget(call.command("reload", "--due"));
        }
        ShellCommand command = call.command("reload");
        step.mounts().stream()
                .limit(afterRun || step.version() != null ? Long.MAX_VALUE : LISTED)
                .forEach(m -> command.option("--mount", m));
        command.option("--to", step.version());
        if (isLocalWithoutNodes(step) && run().filter(r -> r.plan().stepsDown()).isPresent()) {
            // The run's node is the former leader, and so may be the one at the address.
            return call.withTarget(command);
        }
        List<PlannedNode> nodes = nodes(step);
        if ((afterRun || (step.kind() == Kind.FINISH_REPAIR && step.allNodes()))
                && withoutAddressed(nodes).isEmpty()
                && !Scope.isGlobalForWantOfNodes(step, now)) {
            command.option(
                    "--scope",
                    EnumOptions.of(Scope.of(ChoiceBuilder.of(step, ChoiceBuilder.USUAL_PACE))));
        } else if (!nodes.isEmpty() && withoutAddressed(nodes).isEmpty()) {
            command.option("--scope", EnumOptions.of(Scope.THIS_NODE));
        }
        return at(nodes, call.withTarget(command));
    }

    private ShellCommand at(List<PlannedNode> nodes, ShellCommand command) {
        withoutAddressed(nodes).forEach(n -> command.option("--node", n.listedName()));
        return command;
    }

    private String purpose(NextSteps.Offer offer) {
        ReloadChoice choice = ChoiceBuilder.of(offer.step(), ChoiceBuilder.USUAL_PACE);
        return switch (offer.kind()) {
            case HEAL -> healing(offer);
            case DUE -> "Reload what doesn’t run its version";
            case STEP_DOWN -> "Make another node active, so that the mounts can save again";
            case RETRY ->
                    offer.before().isEmpty()
                            ? "Reload again what hasn’t succeeded"
                            : "Remove the cause, then try again what failed";
            case CONTINUE ->
                    steps().of(Kind.HEAL, Kind.RETRY).isEmpty()
                            ? "Continue with the rest"
                            : "Remove the cause, then continue with the rest";
            case GO_BACK -> returning(offer.step(), choice);
            case MOVE -> "Move to " + version(choice);
            case FINISH_REPAIR -> "Reload once more, to end the repair";
        };
    }

    private String returning(FollowUp step, ReloadChoice choice) {
        if (choice.pinning() == ReloadChoice.Pinning.REMOVE) {
            return "Remove the pin again";
        }
        boolean movesOn = run().isEmpty() || (step instanceof NextStep next && next.movesOn(now));
        return (movesOn ? "Move to " : "Go back to ") + version(choice);
    }

    private String healing(NextSteps.Offer offer) {
        boolean down =
                afterRun
                        ? !Damage.of(run().orElseThrow()).none()
                        : advice.mounts().stream()
                                .flatMap(m -> now.mount(m).stream())
                                .anyMatch(Assessed::down);
        String what = down ? "what is down" : "what may not work";
        boolean hasCause =
                offer.before().stream().anyMatch(m -> m.kind() == ManualStep.Kind.REMOVE_CAUSE);
        return (hasCause || (down && afterRun) ? "Remove the cause, then reload " : "Reload ")
                + what;
    }

    /// Names the run's own node for a reload without nodes, because `--scope this-node` alone means the one at the address.
    private List<PlannedNode> nodes(NextStep step) {
        Optional<ReloadPlan> plan = run().map(ReloadRun::plan).filter(p -> !p.followsActive());
        if (afterRun && plan.isPresent() && isLocalWithoutNodes(step)) {
            return plan.get().nodes().stream().limit(1).filter(n -> n.unseen() == null).toList();
        }
        return step.namedNodes();
    }

    private static boolean isLocalWithoutNodes(NextStep step) {
        return step.nodes().isEmpty() && step.scope() == ReloadScope.LOCAL;
    }

    /// A standby without a name can only be reached as the node at the address.
    private List<PlannedNode> withoutAddressed(List<PlannedNode> nodes) {
        boolean onlyByAddress =
                nodes.size() == 1
                        && nodes.getFirst().unnamedStandby()
                        && run().filter(run ->
                                        nodes.getFirst()
                                                .asked()
                                                .value()
                                                .equals(run.plan().origin().address()))
                                .isPresent();
        return onlyByAddress ? List.of() : nodes;
    }

    private long waysBack() {
        return advice.possible().stream().map(FollowUp::kind).filter(Kind.GO_BACK::equals).count();
    }
}
