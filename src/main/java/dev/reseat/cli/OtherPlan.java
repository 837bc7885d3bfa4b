package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MoveAlong;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Scope;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Prints the command for another reload, in place of one that can't work as it is.
record OtherPlan(Invocation call, ApprovalOptions approval, boolean rehearse, Assessment now) {

    /// Prints it as the only next step.
    void print(MoveAlong move) {
        ShellCommand command = command(move.choice());
        List<ManualStep> before = move.before();
        Output out = call.output();
        for (ManualStep manual : before) {
            out.say("First: " + manual.text());
            manual.command().lines().forEach(line -> out.say("  " + line));
        }
        out.say(
                Tone.STRONG,
                (move.recommended() ? "Next" : "You can")
                        + ": Move all mounts that would go down, in one request:");
        out.say("  " + command.text());
        ObjectNode next =
                out.document()
                        .putArray("next")
                        .addObject()
                        .put("kind", "MOVE_ALONG")
                        .put("recommended", move.recommended())
                        .put("command", command.text());
        command.arguments().forEach(next.putArray("arguments")::add);
        NextCommands.printOverrides(move.overrides(), next, out);
        ArrayNode listed = next.putArray("before");
        before.forEach(
                manual -> NextCommands.describe(listed.addObject(), manual, manual.command()));
    }

    private ShellCommand command(ReloadChoice choice) {
        ShellCommand command = call.command("reload");
        if (choice.target() instanceof ReloadTarget.OfPlugin(PluginType type, String name)) {
            command.option("--plugin", name).option("--type", EnumOptions.of(type));
        } else if (choice.target() instanceof ReloadTarget.OfMounts(List<MountPath> mounts)) {
            mounts.forEach(m -> command.option("--mount", m));
            command.option(
                    "--pace",
                    choice.pace() == ChoiceBuilder.USUAL_PACE
                            ? null
                            : EnumOptions.of(choice.pace()));
        }
        command.option("--to", choice.version());
        where(choice, command);
        approval.repeatIn(call.withTarget(command).flag("--rehearse", rehearse));
        return command;
    }

    /// Names the nodes or the scope. A command that can go node by node needs neither.
    private void where(ReloadChoice choice, ShellCommand command) {
        Scope scope = Scope.of(choice);
        if (!choice.nodes().equals(scope.nodes(List.of(), now.snapshot()))) {
            choice.nodes().forEach(node -> command.option("--node", node));
        } else if ((scope == Scope.GLOBAL && !choice.globalForSilence())
                || scope != Scope.usual(now, choice.target(), choice.version(), List.of())) {
            command.option("--scope", EnumOptions.of(scope));
        }
    }
}
