package dev.reseat.reload.state;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus.Report;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The reports of Vault Enterprise's nodes on all steps of a run. Empty on other servers, and for runs of earlier releases. Pure.
public final class RunReporting {
    private final ReloadPlan plan;
    private final Map<Integer, StepReports> steps;

    /// An error in a report. It counts for all mounts of its step.
    ///
    /// @param sender the name of a node, or a count such as `1 of 4 standbys`
    public record ReportedError(int step, List<PlannedMount> mounts, String sender, String words) {}

    RunReporting(ReloadPlan plan, Map<Integer, StepReports> steps) {
        this.plan = plan;
        this.steps = steps;
    }

    /// Returns the reports on a step that an event has changed. Empty if it changes none.
    Optional<StepReports> changedBy(ReloadEvent event, ReloadRun run) {
        if (event instanceof ReloadEvent.Reported e) {
            return Optional.ofNullable(e.poll())
                    .map(poll ->
                            of(poll.step())
                                    .orElseGet(() -> StepReports.first(plan, poll))
                                    .after(e.status(), poll));
        }
        if (event instanceof ReloadEvent.Probed e
                && e.probe() instanceof Probe.Down down
                && plan.probedStandbys().contains(e.place().node())) {
            return of(run.stepOf(e.place()))
                    .flatMap(old ->
                            Optional.of(old.afterProbe(e.place().node(), down))
                                    .filter(now -> !now.equals(old)));
        }
        return Optional.empty();
    }

    public Optional<StepReports> of(int step) {
        return Optional.ofNullable(steps.get(step));
    }

    /// Returns them in the order of the steps.
    public List<StepReports> all() {
        return List.copyOf(new TreeMap<>(steps).values());
    }

    /// Returns the step with the fewest reports.
    public Optional<StepReports> fewest() {
        return all().stream().min(Comparator.comparingInt(StepReports::count));
    }

    /// Returns true if more reports may come.
    public boolean open() {
        return steps.values().stream().anyMatch(s -> !s.complete());
    }

    /// Returns true if a report is missing that the run needs, and none has an error.
    public boolean unconfirmed() {
        return plan.reporting().required() && open() && errors().isEmpty();
    }

    public List<ReportedError> errors() {
        return all().stream()
                .flatMap(step ->
                        step.status().reports().stream()
                                .filter(Report::failed)
                                .map(r -> error(step, r)))
                .distinct()
                .toList();
    }

    /// Names or counts all nodes that have reported an error.
    public List<String> failedSenders() {
        return errors().stream().map(ReportedError::sender).distinct().toList();
    }

    /// Names the standbys that can have sent an error which no evidence assigns to a node.
    public List<String> suspects() {
        List<StepReports> unnamed =
                all().stream().filter(r -> !r.unnamedErrors().isEmpty()).toList();
        return IntStream.range(1, plan.nodes().size())
                .filter(n -> unnamed.stream().anyMatch(r -> !r.succeededAt(n)))
                .mapToObj(n -> plan.nodes().get(n).listedName())
                .toList();
    }

    private ReportedError error(StepReports reports, Report report) {
        Step step = plan.steps().get(reports.poll().step());
        Integer node = reports.senders().get(report.participant());
        return new ReportedError(
                step.number(),
                step.mounts().stream().map(plan.mounts()::get).toList(),
                node == null ? reports.unnamedSenders() : plan.nodes().get(node).listedName(),
                report.words());
    }
}
