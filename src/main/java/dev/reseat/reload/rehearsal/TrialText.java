package dev.reseat.reload.rehearsal;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.Fails;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.text.Plurals;
import dev.reseat.vault.OtherNodes;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Describes trials as checks of their plan, and as verdicts. Pure.
public final class TrialText {
    private static final String COPY_REQUEST = "POST " + Capabilities.COPY + "…";

    private static final String PROCESS_LEFT =
            " The trial can leave a process of this program there, which the server uses again. Don’t end it. If the cure doesn’t reach it, restart that standby, or register the build as a new version.";

    private static final String UNCLEAR =
            " The trial lacks the plugin’s environment variables, and runs beside its old process. So a healthy build can fail it too.";

    private static final String HIDDEN =
            "An agent or proxy in between has hidden the server’s error. Connect without it to see the cause.";

    private TrialText() {}

    /// Names trials and their requests.
    ///
    /// @param active the node that gets the copies
    public static List<Check> planned(List<Trial> trials, PlannedNode active) {
        List<Check> notes = new ArrayList<>();
        List<String> files = new ArrayList<>();
        for (Trial trial : trials) {
            if (trial.copy() == Trial.Copy.CHECKS_FILE) {
                files.add(trial.change().fullName());
            }
            if (!trial.onlyChecksFile()) {
                notes.add(start(trial, active));
            }
        }
        if (!files.isEmpty()) {
            String text =
                    "Reseat first checks the %s of %s on %s with %s. That saves nothing, and shows as an error in the audit log."
                            .formatted(
                                    files.size() == 1 ? "file" : "files",
                                    Plurals.some(files),
                                    active.name(),
                                    COPY_REQUEST);
            notes.add(new Check(Check.Level.NOTE, Check.Code.FILE_CHECKED_FIRST, text));
        }
        return notes;
    }

    private static Check start(Trial trial, PlannedNode active) {
        String build = trial.change().label();
        List<String> standbys =
                trial.standbys().stream()
                        .filter(node -> node.unseen() == null)
                        .map(PlannedNode::name)
                        .toList();
        String text =
                trial.standbys().isEmpty()
                        ? "Reseat first asks %s to start %s, and stops if that fails. It registers a copy with %s, and removes that."
                                .formatted(active.name(), build, COPY_REQUEST)
                        : "Reseat first asks %s to start %s, and stops if %s. Its requests, DELETE cubbyhole/%s… and POST %s…, save nothing."
                                .formatted(
                                        Plurals.some(standbys),
                                        build,
                                        trial.hasOptions()
                                                ? "its file is at fault or it ends at once"
                                                : "that fails",
                                        TemporaryName.PREFIX,
                                        Capabilities.mount(trial.change().type()));
        return new Check(Check.Level.NOTE, Check.Code.TRIED_FIRST, standbys, text, "");
    }

    /// Says why a trial isn't made.
    ///
    /// @param why a clause
    public static Check untried(Trial trial, String why) {
        return open(
                "Reseat doesn’t try %s first, because %s.".formatted(trial.change().label(), why));
    }

    /// Says that a build isn't started, because the user has accepted that it fails without its variables.
    public static Check notStarted(Trial trial) {
        return new Check(
                Check.Level.NOTE,
                Check.Code.REHEARSAL_UNCLEAR,
                "Reseat doesn’t start %s first, because you have accepted that it may fail without its variables."
                        .formatted(trial.change().label()));
    }

    /// Says that no standby is asked.
    ///
    /// @param why a clause
    static Check withoutStandbys(String why) {
        return open("Reseat asks no standby first, because %s.".formatted(why));
    }

    /// Returns the failures of a trial, all that it leaves open, what it has passed, and its requests.
    public static List<Check> checks(TrialResult result, ReloadPlan plan) {
        List<Check> checks = new ArrayList<>(outcomes(result, plan.traits()));
        result.left().forEach(sentence -> checks.add(open(sentence)));
        result.requests().forEach(request -> checks.add(request(request, plan)));
        return checks;
    }

    static Verdict verdict(TrialResult result, ServerTraits traits) {
        // A right file is no start.
        List<Finding> starts =
                result.findings().stream().filter(f -> !(f.outcome() instanceof Awaited)).toList();
        return StartText.verdict(starts, outcomes(result, traits), String.join(" ", result.left()));
    }

    private static List<Check> outcomes(TrialResult result, ServerTraits traits) {
        Trial trial = result.trial();
        StartText.Cause cause =
                (failed, words, nodes) -> cause(trial, failed, words, nodes, traits);
        List<Check> checks = new ArrayList<>();
        boolean unclear =
                result.findings().stream()
                        .anyMatch(f ->
                                f.outcome() instanceof Fails fails
                                        && unclear(trial, fails.words()));
        for (Check check : StartText.problems(trial.change(), result.findings(), traits, cause)) {
            if (check.fails()) {
                checks.add(
                        unclear
                                ? Check.ofHarm(Check.Code.REHEARSAL_UNCLEAR, check.text(), true)
                                : check);
            } else if (trial.onlyChecksFile()) {
                // A gateway may block the request for good, and a plain reload stays plain.
                checks.add(new Check(Check.Level.NOTE, Check.Code.TRIAL_RESULT, check.text()));
            } else {
                checks.add(open(check.text()));
            }
        }
        passed(result, Starts.class, trial.change().label() + " starts on ").ifPresent(checks::add);
        passed(
                        result,
                        Awaited.class,
                        "The file of "
                                + trial.change().fullName()
                                + " has its sha256, and can be executed on ")
                .ifPresent(checks::add);
        return checks;
    }

    /// A standby starts the real entry, but a copy lacks its variables. The error that an agent hides can be a fault of the file.
    private static boolean unclear(Trial trial, String words) {
        return trial.copy() == Trial.Copy.STARTS && !StartText.faultOfFile(words) && !hidden(words);
    }

    private static boolean hidden(String words) {
        return words.contains(Answer.Lost.AGENT_GAVE_UP);
    }

    private static String cause(
            Trial trial, Finding failed, String words, List<String> nodes, ServerTraits traits) {
        if (hidden(words)) {
            return HIDDEN;
        }
        Optional<PluginErrorGuide.Advice> advice =
                PluginErrorGuide.explain(
                        words,
                        traits.product(),
                        nodes,
                        failed.node().asked(),
                        trial.file(),
                        PluginErrorGuide.Request.TRIAL);
        if (unclear(trial, words)) {
            // The rest of go-plugin's report is the same for every cause.
            String firstLines = words.replaceFirst("(?s)\\s*This usually means.*", "");
            return StartText.quoted(firstLines)
                    + UNCLEAR
                    + advice.map(a -> " " + a.cure()).orElse("");
        }
        boolean leavesProcess =
                trial.standbys().contains(failed.node()) && StartText.mayLeaveProcess(words);
        return advice.map(PluginErrorGuide.Advice::sentences)
                        .orElseGet(() -> OtherNodes.addTo(StartText.quoted(words)))
                + (leavesProcess ? PROCESS_LEFT : "");
    }

    private static Optional<Check> passed(
            TrialResult result, Class<? extends Outcome> outcome, String lead) {
        List<Finding> at =
                result.findings().stream().filter(f -> outcome.isInstance(f.outcome())).toList();
        if (at.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Check(
                        Check.Level.PASS,
                        Check.Code.TRIAL_RESULT,
                        lead + StartText.names(at) + "."));
    }

    /// Each path has a name that no other trial uses, so it finds the request in an audit log.
    private static Check request(TrialResult.Request request, ReloadPlan plan) {
        String node =
                plan.nodes().stream()
                        .filter(n -> n.asked().equals(request.node()))
                        .map(PlannedNode::name)
                        .findFirst()
                        .orElse("the active node");
        int status =
                switch (request.answer()) {
                    case Answer.Done done -> done.status();
                    case Answer.Failed failed -> failed.status();
                    case Answer.Refused refused -> refused.status();
                    case Answer.Lost _ -> 0;
                };
        String text =
                "%s %s to %s: %s."
                        .formatted(
                                request.wire().method(),
                                request.wire().path(),
                                node,
                                status == 0 ? "no answer of the server" : "status " + status);
        return new Check(Check.Level.NOTE, Check.Code.TRIAL_REQUEST, text);
    }

    private static Check open(String text) {
        return new Check(Check.Level.NOTE, Check.Code.TRIAL_OPEN, text);
    }
}
