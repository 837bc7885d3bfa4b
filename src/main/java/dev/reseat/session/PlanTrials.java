package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RestartedFiles;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialFailure;
import dev.reseat.reload.rehearsal.TrialResult;
import dev.reseat.reload.rehearsal.TrialRule;
import dev.reseat.reload.rehearsal.TrialText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes the trials of approved plans, and remembers the newest that has failed. Thread-safe.
final class PlanTrials {
    private static final Refusal WAITING =
            new Refusal(
                    Refusal.Code.REHEARSAL_RUNS,
                    "An earlier trial, a rehearsal or its removal still waits for this cluster. A build may hang as it starts. Try again in two minutes.");

    private final Connection connection;
    private final Runs runs;

    private volatile Optional<Failed> failed = Optional.empty();

    /// The results for which the newest plan was refused. They change no later plan, so that the same one works after the cure.
    private record Failed(
            RehearsedVersions.Subject subject, List<Check> checks, List<TrialResult> results) {}

    sealed interface Result {}

    /// @param plan with the results of its trials
    record Passed(ReloadPlan plan) implements Result {}

    record Refused(Refusal refusal) implements Result {}

    PlanTrials(Connection connection, Runs runs) {
        this.connection = connection;
        this.runs = runs;
    }

    /// Blocks.
    ///
    /// @param wanted as [TrialRule] names them
    /// @param mayTry asked before each group of trials
    Result make(Approval approval, List<Trial> wanted, BooleanSupplier mayTry) {
        ReloadPlan plan = approval.plan();
        List<Check> found = new ArrayList<>();
        List<TrialResult> made = new ArrayList<>();
        List<TrialResult> restarted = new ArrayList<>();
        List<Trial> trials = new ArrayList<>();
        for (Trial trial : wanted) {
            if (approval.accepted().contains(Check.Code.FAILS_ON_NODE)
                    && !trial.checksNeighborsFile()) {
                if (plan.announcesTrial() && !trial.checksRestartedFile()) {
                    found.add(TrialText.untried(trial, "you have accepted a failure"));
                    TrialText.clusterMayStop(trial, List.of()).ifPresent(found::add);
                }
            } else if (trial.copy() == Trial.Copy.STARTS
                    && approval.accepted().contains(Check.Code.REHEARSAL_UNCLEAR)
                    && TrialRule.mayCheckFiles(plan)) {
                // Only a fault of the file could stop the plan, and a start may hang without its
                // variables.
                found.add(TrialText.notStarted(trial));
                trials.add(trial.with(Trial.Copy.CHECKS_FILE));
            } else {
                trials.add(trial);
            }
        }
        for (List<Trial> group : groups(trials)) {
            if (!mayTry.getAsBoolean()) {
                return new Refused(Refusal.WITHDRAWN);
            }
            List<TrialResult> results =
                    runs.tryFirst(connection, plan.noted(approval.ticket()), group).orElse(null);
            if (results == null) {
                return new Refused(WAITING);
            }
            if (results.isEmpty()) {
                return new Refused(Refusal.ENDED);
            }
            for (TrialResult result : results) {
                if (result.outdatesPlan()) {
                    forget();
                    return new Refused(changed(result.trial().change()));
                }
                if (result.trial().checksRestartedFile()) {
                    restarted.add(result);
                    continue;
                }
                found.addAll(TrialText.checks(result, plan));
                TrialText.clusterMayStop(result.trial(), result.findings())
                        .filter(check -> !plan.checks().contains(check))
                        .ifPresent(found::add);
                made.add(result);
            }
        }
        // A neighbor's file has an override of its own, which the same refusal has to name.
        restarted.replaceAll(result ->
                result.trial().checksNeighborsFile() ? result : result.withoutFailuresOf(made));
        found.addAll(RestartedFiles.checks(restarted, plan));
        made.addAll(restarted);
        if (found.stream().noneMatch(c -> c.fails() && !approval.accepted().contains(c.code()))) {
            forget();
            // A plan that the user sends despite its trial has these results already.
            found.removeAll(Set.copyOf(plan.checks()));
            return new Passed(TrialRule.adding(plan, found));
        }
        failed = Optional.of(new Failed(RehearsedVersions.Subject.of(plan), found, made));
        String why =
                found.stream()
                        .filter(check -> check.fails() || check.code() == Check.Code.TRIAL_OPEN)
                        .map(Check::text)
                        .collect(Collectors.joining(" "));
        return new Refused(new Refusal(Refusal.Code.RISK_NOT_ACCEPTED, why));
    }

    private static Refusal changed(PluginChange build) {
        return new Refusal(
                Refusal.Code.CHANGED,
                "The catalog has changed since the plan was made: %s has another sha256 now. Review the new plan."
                        .formatted(build.fullName()));
    }

    /// Returns true if each node may execute the file of the build that a change replaces. Blocks.
    boolean mayExecuteRunningBuild(ReloadPlan plan, PluginChange change) {
        return runs.tryFirst(connection, plan, List.of(Trial.ofRunningFiles(change))).stream()
                .flatMap(List::stream)
                .anyMatch(TrialResult::permitted);
    }

    /// The checks of files share a round trip. A start goes alone, so that the user can cancel before the next.
    private static List<List<Trial>> groups(List<Trial> trials) {
        List<Trial> files = trials.stream().filter(Trial::onlyChecksFile).toList();
        return Stream.concat(
                        Stream.of(files).filter(group -> !group.isEmpty()),
                        trials.stream().filter(trial -> !trial.onlyChecksFile()).map(List::of))
                .toList();
    }

    /// Returns a plan with the results of its failed trial in place of the announcement. Empty if no trial has refused it.
    Optional<ReloadPlan> despite(ReloadPlan plan) {
        Stream<Check> others = plan.checks().stream().filter(check -> !check.announcesTrial());
        return failedFor(plan)
                .map(last ->
                        plan.with(
                                plan.origin(),
                                Stream.concat(last.checks().stream(), others).toList()));
    }

    /// Lists the reasons for which a trial has refused a plan.
    List<TrialFailure> failures(ReloadPlan plan) {
        return results(plan).flatMap(result -> TrialFailure.of(result, plan).stream()).toList();
    }

    Optional<String> overwrittenFile(ReloadPlan plan, ReloadTarget.OfPlugin plugin) {
        return results(plan)
                .filter(result -> result.findings().stream().anyMatch(Finding::failsOnSum))
                .map(TrialResult::trial)
                .filter(trial -> trial.neighbors().isEmpty())
                .filter(trial ->
                        trial.change().type() == plugin.type()
                                && trial.change().plugin().equals(plugin.name()))
                .flatMap(trial -> trial.file().stream())
                .findFirst();
    }

    private Stream<TrialResult> results(ReloadPlan plan) {
        return failedFor(plan).stream().flatMap(last -> last.results().stream());
    }

    private Optional<Failed> failedFor(ReloadPlan plan) {
        return failed.filter(last ->
                plan.announcesTrial() && last.subject().equals(RehearsedVersions.Subject.of(plan)));
    }

    void forget() {
        failed = Optional.empty();
    }
}
