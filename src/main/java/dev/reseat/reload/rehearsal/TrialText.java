package dev.reseat.reload.rehearsal;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.text.Plurals;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;

/// Describes a [Trial] as checks of its plan. Pure.
public final class TrialText {
    private TrialText() {}

    /// Names a trial and its requests.
    public static Check planned(Trial trial) {
        String build = trial.change().label();
        List<String> standbys =
                trial.standbys().stream()
                        .filter(node -> node.unseen() == null)
                        .map(PlannedNode::name)
                        .toList();
        String text =
                trial.rehearses()
                        ? "Reseat first rehearses %s, and stops if its file is at fault. It registers a copy, mounts that at %s, and removes both."
                                .formatted(build, mountPath(trial))
                        : "Reseat first asks %s to start %s, and stops if %s. Its requests, DELETE cubbyhole/%s… and POST %s, save nothing."
                                .formatted(
                                        Plurals.some(standbys),
                                        build,
                                        trial.hasOptions() ? "its file is at fault" : "that fails",
                                        Capabilities.REHEARSAL,
                                        mountPath(trial));
        return new Check(Check.Level.NOTE, Check.Code.TRIED_FIRST, standbys, text, "");
    }

    public static String mountPath(Trial trial) {
        return Capabilities.mount(trial.change().type()) + "…";
    }

    /// Says why a trial isn't made.
    ///
    /// @param why a clause
    public static Check untried(Trial trial, String why) {
        return note(
                "Reseat doesn’t try %s first, because %s.".formatted(trial.change().label(), why));
    }

    /// Returns the failures of a trial, and a note for all that it leaves open.
    public static List<Check> result(Trial trial, RehearsalResult result, ServerTraits traits) {
        // A check that names its run would make the next steps rehearse.
        List<Finding> trials =
                result.findings().stream()
                        .map(t -> new Finding(t.change(), t.node(), t.outcome()))
                        .toList();
        List<Check> checks = new ArrayList<>();
        for (Check check :
                StartText.checks(trial.change(), trials, traits, StartText.Kind.FIRST_TRIAL)) {
            if (check.fails()) {
                checks.add(check);
            } else if (check.level() != Check.Level.PASS) {
                checks.add(note(check.text()));
            }
        }
        if (!result.left().isEmpty()) {
            checks.add(note(result.left()));
        }
        return checks;
    }

    private static Check note(String text) {
        return new Check(Check.Level.NOTE, Check.Code.TRIAL_OPEN, text);
    }
}
