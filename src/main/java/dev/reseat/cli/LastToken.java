package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunName;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.CheckedRun;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.OwnSignIn;
import dev.reseat.session.Session;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Keeps a command from revoking its token unasked while the auth mount that has issued it is down. No later command could sign in.
/// The token itself is never printed or stored.
final class LastToken {

    private final Invocation call;
    private final Output out;
    private final Session session;
    private final Part<TokenFacts> token;
    private final Change change;

    /// Shows a plan, asks, and carries it out.
    interface Change {

        /// Returns the run, once it has ended.
        ReloadRun make(ReloadChoice choice) throws CommandFailure;
    }

    /// @param token as it was read before the run
    LastToken(Invocation call, Session session, Part<TokenFacts> token, Change change) {
        this.call = call;
        this.out = call.output();
        this.session = session;
        this.token = token;
        this.change = change;
    }

    /// Offers the next steps on a terminal, until the mount works or the user gives up. Otherwise says what they need. Blocks.
    void keep(CheckedRun ended) {
        CommandEnvironment.Keyboard keys = call.environment().keyboard().orElse(null);
        CheckedRun after = ended;
        for (Optional<String> mount = down(after); mount.isPresent(); mount = down(after)) {
            Optional<CheckedRun> later =
                    keys == null ? Optional.empty() : ask(keys, mount.get(), after);
            if (later.isEmpty()) {
                needsAnother(mount.get(), after.now());
                return;
            }
            after = later.get();
        }
    }

    private Optional<String> down(CheckedRun after) {
        return OwnSignIn.down(session.connection(), token, after.now(), Damage.of(after.run()))
                .map(mount -> mount.seenFrom(after.now().snapshot().namespace()));
    }

    /// Returns the newest run with the cluster since. Empty if the user gives the token up, or the input ends.
    private Optional<CheckedRun> ask(
            CommandEnvironment.Keyboard keys, String mount, CheckedRun after) {
        out.say("");
        out.say(
                Tone.WARNING,
                "You signed in at %s, which is down. This command still has its token, but a later one may get none."
                        .formatted(mount));
        for (NextSteps.Offer offer : after.next(session).offers()) {
            ReloadChoice step =
                    ChoiceBuilder.of(offer.step(), ChoiceBuilder.USUAL_PACE, after.now());
            offer.before().forEach(act -> out.say("First: " + act.text()));
            call.signals().endChange();
            Optional<String> answer =
                    keys.line(
                            Output.harmless(name(offer, step, after)) + " with this token? [y/N] ");
            if (answer.isEmpty()) {
                return Optional.empty();
            }
            if (isYes(answer.get())) {
                return Optional.of(take(step, after));
            }
        }
        call.signals().endChange();
        return keys.line("Give the token up? No keeps it, and checks again. [y/N] ")
                .filter(answer -> !isYes(answer))
                .map(_ -> CheckedRun.of(session, after.run(), false));
    }

    private String name(NextSteps.Offer offer, ReloadChoice step, CheckedRun after) {
        if (offer.kind() == NextStep.Kind.GO_BACK) {
            return "Go back to " + NextCommands.version(step);
        }
        ReloadPlan plan = session.draft(after.now(), step);
        return plan.stepsDown() ? "Make another node active" : "Reload " + RunName.of(plan);
    }

    private CheckedRun take(ReloadChoice step, CheckedRun after) {
        // The document tells of the first run alone.
        ObjectNode first = out.document().deepCopy();
        try {
            ReloadRun run = change.make(step);
            first.putArray("next");
            out.note("The run %s has followed this one.".formatted(RunText.id(run.plan().id())));
            return CheckedRun.of(session, run, true);
        } catch (CommandFailure refused) {
            out.note(refused.why());
            return CheckedRun.of(session, after.run(), false);
        } finally {
            out.document().removeAll().setAll(first);
        }
    }

    private static boolean isYes(String answer) {
        return answer.strip().matches("(?i)y|yes");
    }

    private static boolean onlyOnStandbys(String mount, Assessment now) {
        Node active = now.snapshot().active().orElse(null);
        return active != null
                && now.mount(new MountPath(mount))
                        .filter(a -> a.down() && !a.downAt(active))
                        .isPresent();
    }

    private void needsAnother(String mount, Assessment now) {
        String text =
                "The next step %s another token: this one came from %s, which is down, and ends with this command. Set VAULT_TOKEN to one that exists, or that another auth method issues, and use --address in place of --connection."
                        .formatted(onlyOnStandbys(mount, now) ? "may need" : "needs", mount);
        out.note(text);
        ManualStep signIn =
                new ManualStep(ManualStep.Kind.SIGN_IN, text, List.of(), Optional.empty(), "");
        for (JsonNode next : out.document().path("next")) {
            if (next.path("before") instanceof ArrayNode before) {
                NextCommands.describe(before.insertObject(0), signIn, signIn.command());
            }
        }
    }
}
