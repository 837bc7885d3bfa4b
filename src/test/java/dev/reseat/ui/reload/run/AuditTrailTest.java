package dev.reseat.ui.reload.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.state.Progress;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.RunView;
import dev.reseat.vault.answer.Answer;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditTrailTest {
    private final FakeRuns runs = FakeRuns.willing();
    private final List<ReloadEvent> events = new ArrayList<>();

    private void begin() {
        runs.start(
                Plans.ofAuths(Pace.ONE_BY_ONE, "corp", "corp-partners"),
                p -> p.run().newest().ifPresent(events::add));
    }

    private List<String> trail() {
        return AuditTrail.of(
                        RunView.of(new Progress(runs.run(), ""), events), 12, ZoneOffset.ofHours(2))
                .lines()
                .stream()
                .map(TextLine::text)
                .toList();
    }

    @Test
    void aRequestThatIsOutIsNotListedYet() {
        begin();
        runs.sent(0);
        assertEquals(List.of(), trail());
    }

    @Test
    void aRequestThatNeverLeftIsInNoLog() {
        begin();
        runs.sent(0).answered(0, new Answer.Refused(0, "connection refused", "nothing was sent"));
        assertEquals(List.of(), trail());
    }

    @Test
    void anAnswerWithAnIdIsFoundByItAndOneWithoutByTimePathAndNode() {
        begin();
        runs.done(0);
        runs.then(n -> new ReloadEvent.Sent(n, SampleCluster.READ.plusMillis(1500), 1));
        runs.answered(1, new Answer.Lost("the connection broke"));
        assertEquals(
                List.of(
                        "4f1c2b9e-8d0a-4c1e-9f00-000000000000",
                        "This step got no request ID. Search the audit log by time and path:",
                        "Step 2: 2026-11-24T16:02:12+02:00 · sys/plugins/reload/backend · bao-0"),
                trail());
    }
}
