package dev.reseat.ui.reload;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.Step;
import dev.reseat.reload.StepState;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.Answer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Lists a run's requests as the server's audit log identifies them. Pure.
final class AuditTrail {
    private AuditTrail() {}

    /// A request that has ended.
    ///
    /// @param id the server's `request_id`; empty if the response had none
    /// @param where step, UTC time of sending, path as in audit logs, and node; empty if there is an id
    record Entry(String id, String where) {}

    /// Lists the ended requests in order. Omits those that never left this computer, because no log has them.
    static List<Entry> of(RunView shown) {
        ReloadRun run = shown.run();
        Map<Integer, Instant> sent = null;
        List<Entry> entries = new ArrayList<>();
        for (Step step : run.plan().steps()) {
            StepState state = run.steps().get(step.number());
            if (state instanceof StepState.Ended e && !state.neverLeft()) {
                String id = e.answer() instanceof Answer.Done d ? d.requestId() : "";
                if (!id.isEmpty()) {
                    entries.add(new Entry(id, ""));
                    continue;
                }
                // find the times only if needed, because a long run has many events
                sent = sent == null ? sent(shown) : sent;
                Instant at = sent.getOrDefault(step.number(), e.at());
                entries.add(new Entry("", where(run.plan(), step, at)));
            }
        }
        return entries;
    }

    private static Map<Integer, Instant> sent(RunView shown) {
        Map<Integer, Instant> sent = new HashMap<>();
        for (ReloadEvent e : shown.events().all()) {
            if (e instanceof ReloadEvent.Sent s) {
                sent.put(s.step(), s.at());
            }
        }
        return sent;
    }

    private static String where(ReloadPlan plan, Step step, Instant at) {
        int node = plan.askedNode(step);
        return Messages.text(
                "reload.requestIds.where",
                at.truncatedTo(ChronoUnit.SECONDS),
                step.wire().path().replaceFirst("^/v1/", ""),
                node < 0 ? step.asked().value() : plan.nodes().get(node).name(),
                PlanWords.step(plan, step));
    }
}
