package dev.reseat.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.StoredFacts;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Runs that were stored without codes mean what they did.
class OldSentencesTest {
    private static final String RESTART = "it takes on a changed version only when it restarts";

    private static JsonNode report(ReloadPlan plan, List<ReloadEvent> events) {
        Journal.Stored run = new Journal.Stored(plan, OldSentences.withRemarks(plan, events));
        return StoredJson.plain().readTree(new RunReports().render(run, ReportFormat.JSON));
    }

    private static ReloadPlan unseen(String why) {
        return StoredJson.plan(
                StoredJson.of(Samples.plan()).replace("two nodes have this address", why));
    }

    private static ReloadEvent notRead(long number, String why) {
        return StoredJson.event(
                StoredJson.of(
                        new ReloadEvent.NotRead(
                                number, Samples.AT, new ReloadEvent.CellRef(0, 0), why)));
    }

    /// Only the first of four mounts was reloaded.
    private static List<ReloadEvent> stoppedEarly() {
        List<ReloadEvent> events = new ArrayList<>(Samples.canaryVerified());
        events.add(notRead(8, "this node has no such mount"));
        Verdict verdict =
                new Verdict(Verdict.Word.PARTIAL, "Stopped.", "3 mounts not reloaded. By you.");
        events.add(new ReloadEvent.Closed(9, Samples.AT, verdict, 6));
        return events;
    }

    /// Today's rules would cite the probe, and not the reading before it.
    @Test
    void aReportOfAnEarlierReleaseIsMadeAgainWithTheSameEvidence() {
        JsonNode before =
                StoredJson.plain()
                        .readTree(
                                Path.of(
                                        "src/test/resources/dev/reseat/history/report-rules-4.json"));
        List<ReloadEvent> events =
                before.path("events")
                        .valueStream()
                        .map(e -> StoredJson.event(e.toString()))
                        .toList();

        JsonNode now = report(StoredJson.plan(before.path("plan").toString()), events);

        assertEquals(9, now.at("/cells/0/evidence").asInt());
        for (String part :
                List.of("/cells", "/events", "/verdict", "/plan/checks", "/plan/nodes")) {
            StoredFacts.assertKept(before.at(part), now.at(part), Set.of(), part);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "this node has no such mount, NO_MOUNT",
        "this server doesn’t report what a mount runs, NOT_TOLD",
        "passes questions on to the active node, FORWARDED",
        "the token lacks read on sys/mounts/kv, DENIED",
        "no answer, OTHER"
    })
    void aFailedReadingGetsItsCode(String why, ReloadEvent.Trouble code) {
        assertEquals(code, ((ReloadEvent.NotRead) notRead(1, why)).code());
    }

    @Test
    void anUnseenNodeGetsItsFacts() {
        String shared = "3 nodes share its address, so any of them may respond";

        assertTrue(unseen(RESTART).nodes().get(1).needsRestart());
        assertFalse(unseen(shared).nodes().get(1).needsRestart());
        assertEquals(3, unseen(shared).nodes().get(1).sharing());
    }

    @Test
    void aVerdictGetsItsRemarks() {
        ReloadEvent last = OldSentences.withRemarks(Samples.plan(), stoppedEarly()).getLast();

        Verdict verdict = ((ReloadEvent.Closed) last).verdict();

        assertEquals("By you.", verdict.besideWithout(r -> r.topic() == Remark.Topic.NOT_RELOADED));
        assertEquals("3 mounts not reloaded. By you.", verdict.besideWithout(_ -> false));
    }

    @Test
    void aReportHasTheCodesThatWereFoundInWords() {
        JsonNode report = report(unseen(RESTART), stoppedEarly());

        assertTrue(report.at("/plan/nodes/1/needsRestart").asBoolean());
        assertEquals("NO_MOUNT", report.at("/events/7/code").asString());
        assertEquals("NOT_RELOADED", report.at("/verdict/remarks/0/topic").asString());
    }
}
