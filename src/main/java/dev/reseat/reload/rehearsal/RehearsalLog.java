package dev.reseat.reload.rehearsal;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.execute.EventRecorder;
import dev.reseat.reload.execute.RunClock;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.List;

/// Records the rehearsal or trial of one build as a run of its own, because it starts a plugin.
final class RehearsalLog implements AutoCloseable {
    private final ReloadPlan plan;
    private final Journal.RunLog log;
    private final EventRecorder recorder;

    /// Writes down what is about to be created.
    ///
    /// @param about the plan whose new build is tried
    /// @throws JournalException if it can't be written; nothing may be sent then
    RehearsalLog(
            Rehearsal.Records records,
            RunClock clock,
            ReloadPlan about,
            PluginChange change,
            TemporaryMount mount,
            List<PlannedNode> nodes)
            throws JournalException {
        ReloadPlan.Origin from = about.origin();
        this.plan =
                new ReloadPlan(
                        RunId.fresh(),
                        new ReloadPlan.Origin(
                                clock.now(),
                                from.connection(),
                                from.address(),
                                from.cluster(),
                                from.namespace(),
                                from.traits(),
                                "",
                                from.by(),
                                from.note(),
                                from.kubernetes(),
                                from.clusterId(),
                                from.bastion(),
                                from.nodeAddresses(),
                                List.of()),
                        new ReloadChoice(
                                new ReloadTarget.Rehearsal(
                                        change.type(), change.plugin(), change.to(), mount.path()),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL),
                        List.of(),
                        nodes,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
        this.log = records.begin(plan);
        // Continue after a write error: a full disk must not prevent the mount's removal.
        this.recorder = new EventRecorder(ReloadRun.of(plan), log, clock, _ -> {});
    }

    RunId run() {
        return plan.id();
    }

    void requested(NodeAddress node, PlannedRequest request, Answer answer) {
        String line = request.method() + " " + request.path();
        recorder.record((n, at) -> new ReloadEvent.Requested(n, at, node, line, answer));
    }

    void tried(PlannedNode node, Outcome outcome) {
        int column = plan.nodes().indexOf(node);
        StartText.probe(outcome)
                .ifPresent(
                        p -> recorder.record((n, at) -> new ReloadEvent.Tried(n, at, column, p)));
    }

    void end(Verdict verdict) {
        recorder.record(
                (n, at) -> new ReloadEvent.Closed(n, at, verdict, RulesVersion.CURRENT.version()));
    }

    @Override
    public void close() {
        log.close();
    }
}
