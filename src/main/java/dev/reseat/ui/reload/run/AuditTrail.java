package dev.reseat.ui.reload.run;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.answer.Answer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Identifies a run's requests for a search in the server's audit log. Pure.
public final class AuditTrail {
    private AuditTrail() {}

    /// Lists the newest ended requests. Omits those that never left this computer, because no log has them.
    public static Card of(RunView shown, int most, ZoneId zone) {
        ReloadRun run = shown.run();
        List<Step> ended =
                run.plan().steps().stream()
                        .filter(s ->
                                run.answer(s.number()).isPresent()
                                        && !run.steps().get(s.number()).neverLeft())
                        .toList();
        int earlier = Math.max(0, ended.size() - most);
        List<TextLine> ids = new ArrayList<>();
        List<Step> without = new ArrayList<>();
        for (Step step : ended.subList(earlier, ended.size())) {
            if (run.answer(step.number()).orElseThrow() instanceof Answer.Done d
                    && !d.requestId().isEmpty()) {
                ids.add(new TextLine(TextLine.Mark.CODE, d.requestId()));
            } else {
                without.add(step);
            }
        }
        // only if needed, because a long run has many events
        Map<Integer, Instant> sent = without.isEmpty() ? Map.of() : sent(shown);
        return Card.section("run-request-ids", Messages.text("reload.requestIds"))
                .with(ids.toArray(TextLine[]::new))
                .with(TextLine.muted(Messages.text("reload.requestIds.none", without.size())))
                .with(
                        without.stream()
                                .map(s -> where(run.plan(), s, sent, zone))
                                .toArray(TextLine[]::new))
                .with(TextLine.muted(Messages.text("reload.requestIds.more", earlier)));
    }

    private static Map<Integer, Instant> sent(RunView shown) {
        Map<Integer, Instant> sent = new HashMap<>();
        for (ReloadEvent event : shown.events().all()) {
            if (event instanceof ReloadEvent.Sent e) {
                sent.put(e.step(), e.at());
            } else if (event instanceof ReloadEvent.Answered e) {
                // a crash can leave the sending unrecorded
                sent.putIfAbsent(e.step(), e.at());
            }
        }
        return sent;
    }

    /// Formats step, time of sending, path as in audit logs, and node. The time has its offset, because those logs are in UTC.
    private static TextLine where(
            ReloadPlan plan, Step step, Map<Integer, Instant> sent, ZoneId zone) {
        int node = plan.askedNode(step);
        return new TextLine(
                TextLine.Mark.CODE,
                Messages.text(
                        "reload.requestIds.where",
                        step.number() + 1,
                        sent.getOrDefault(step.number(), plan.origin().madeAt())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .atZone(zone)
                                .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME),
                        step.wire().path().replaceFirst("^/v1/", ""),
                        node < 0 ? step.asked().value() : plan.nodes().get(node).name()));
    }
}
