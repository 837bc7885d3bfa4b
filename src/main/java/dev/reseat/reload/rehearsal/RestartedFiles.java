package dev.reseat.reload.rehearsal;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.CoreRestartChecks;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Fails;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.text.Plurals;
import dev.reseat.vault.PluginErrorGuide;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Describes the checks of the files that standbys start again, as checks of their plan. Many files share each line. Pure.
public final class RestartedFiles {
    private RestartedFiles() {}

    /// Announces them. Empty if there is none.
    static Optional<Check> planned(List<Trial> trials) {
        if (trials.isEmpty()) {
            return Optional.empty();
        }
        List<String> standbys = names(trials.stream().flatMap(t -> t.standbys().stream()));
        String text =
                "Reseat first checks each file that %s will start again, with %s: %s. Expect an error for each check in the audit log, even if the file is right."
                        .formatted(
                                Plurals.some(standbys),
                                TrialText.COPY_REQUEST,
                                Plurals.some(
                                        trials.stream().map(t -> t.change().fullName()).toList()));
        return Optional.of(
                new Check(Check.Level.NOTE, Check.Code.FILE_CHECKED_FIRST, standbys, text, ""));
    }

    /// Names the files that stay unchecked, with the first reason. Empty if there is none.
    ///
    /// @param reasons a clause for the name of each build
    static Optional<Check> unchecked(Map<String, String> reasons) {
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        boolean several = Set.copyOf(reasons.values()).size() > 1;
        return Optional.of(
                TrialText.open(
                        "Reseat can’t check whether the standbys can start %s again, %s %s."
                                .formatted(
                                        Plurals.some(reasons.keySet()),
                                        several ? "for example because" : "because",
                                        reasons.values().iterator().next())));
    }

    /// Returns the failures of these checks, what they leave open, what they have passed, and their requests.
    public static List<Check> checks(List<TrialResult> results, ReloadPlan plan) {
        List<Check> checks = new ArrayList<>();
        Map<String, String> open = new LinkedHashMap<>();
        List<String> right = new ArrayList<>();
        for (TrialResult result : results) {
            String build = result.trial().change().fullName();
            TrialFailure.of(result, plan).forEach(failure -> checks.add(failure.check()));
            for (Finding found : result.findings()) {
                if (found.outcome() instanceof CannotTell unknown) {
                    open.putIfAbsent(
                            build,
                            "the check has no result on %s (%s)"
                                    .formatted(found.node().name(), unknown.why()));
                }
            }
            if (result.findings().stream().filter(f -> f.outcome() instanceof Awaited).count()
                    == result.trial().standbys().size()) {
                right.add(build);
            }
        }
        unchecked(open).ifPresent(checks::add);
        if (!right.isEmpty()) {
            String text =
                    "The checked standbys have the registered file of %s, and can execute it."
                            .formatted(Plurals.some(right));
            checks.add(new Check(Check.Level.PASS, Check.Code.TRIAL_RESULT, text));
        }
        results.forEach(result -> checks.addAll(TrialText.traces(result, plan)));
        return checks;
    }

    /// Returns one failure for all standbys on which the file of a neighbor has the same fault.
    static List<TrialFailure> failures(TrialResult result) {
        Trial trial = result.trial();
        Map<String, List<String>> nodesByFault = new LinkedHashMap<>();
        for (Finding found : result.findings()) {
            if (found.outcome() instanceof Fails fails) {
                nodesByFault
                        .computeIfAbsent(fault(fails.words()), _ -> new ArrayList<>())
                        .add(found.node().name());
            }
        }
        List<TrialFailure> failures = new ArrayList<>();
        nodesByFault.forEach((fault, nodes) -> failures.add(failure(trial, fault, nodes)));
        return failures;
    }

    private static TrialFailure failure(Trial trial, String fault, List<String> nodes) {
        String where = Plurals.some(nodes);
        String why = "on %s the file of %s %s".formatted(where, trial.change().fullName(), fault);
        String cure =
                "Put the registered build (sha256 %3$s…) back in its file%1$s on %2$s, and let the server execute it."
                        .formatted(
                                trial.file().map(" “%s”"::formatted).orElse(""),
                                where,
                                trial.change().to().shortSha());
        return new TrialFailure(
                Check.Code.STANDBY_MAY_RESTART,
                nodes,
                CoreRestartChecks.harm(trial.neighbors(), why),
                List.of(cure, "Check the other nodes too, and restart none before that is done."));
    }

    private static String fault(String words) {
        if (PluginErrorGuide.wrongSum(words)) {
            return "holds another build";
        }
        if (PluginErrorGuide.notPermitted(words)) {
            return "may not be read or executed";
        }
        return PluginErrorGuide.fileMissing(words)
                ? "is missing"
                : "doesn’t start (%s)".formatted(StartText.shortened(words));
    }

    private static List<String> names(Stream<PlannedNode> nodes) {
        return nodes.map(PlannedNode::name).distinct().sorted().toList();
    }
}
