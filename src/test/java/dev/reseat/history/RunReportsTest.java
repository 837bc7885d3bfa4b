package dev.reseat.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.text.CsvField;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Content of the reports.
class RunReportsTest {
    private static final Journal.Stored RUN =
            new Journal.Stored(Samples.plan(), Samples.canaryVerified());

    private static String render(Journal.Stored run, ReportFormat format) {
        return new RunReports(ZoneOffset.ofHours(2)).render(run, format);
    }

    private static Journal.Stored closed() {
        List<ReloadEvent> events = new ArrayList<>(Samples.canaryVerified());
        events.add(Samples.closed(8));
        return new Journal.Stored(Samples.plan(), events);
    }

    @Test
    void aMountThatRanNothingIsNotCalledUnversioned() {
        String page =
                render(new Journal.Stored(Samples.repair(""), List.of()), ReportFormat.MARKDOWN);
        assertTrue(page.contains("- Plugin: docs v2.0.0, 1 mount"), page);
    }

    @Test
    void inKubernetesReportsNameContextAndNamespaceAndNoInventedAddress() {
        String context = "arn:aws:eks:eu-west-1:111122223333:cluster/prod";
        Journal.Stored run =
                new Journal.Stored(KubernetesSample.in(context, Samples.plan()), List.of());

        String page = render(run, ReportFormat.MARKDOWN);
        assertTrue(
                page.contains(
                        "- Kubernetes context: " + context + "\n- Kubernetes namespace: secrets\n"),
                page);
        assertTrue(page.contains(" to pod bao-0"), page);
        assertFalse(page.contains(".svc") || page.contains(".pod"), page);
        List<String> rows = render(run, ReportFormat.CSV).lines().toList();
        assertTrue(
                rows.getFirst()
                        .endsWith("\"why\",\"kubernetes context\",\"kubernetes namespace\""));
        assertTrue(rows.getLast().endsWith("\"" + context + "\",\"secrets\""));
    }

    @Test
    void aReportNamesTheBastionBecauseTheAddressMayBeItsOwnLoopback() {
        ObjectNode json = StoredJson.tree(Samples.plan());
        json.withObject("origin").put("bastion", "jump:2222");
        Journal.Stored through = new Journal.Stored(StoredJson.plan(json.toString()), List.of());
        Journal.Stored direct = new Journal.Stored(Samples.plan(), List.of());

        assertTrue(render(through, ReportFormat.MARKDOWN).contains("- SSH bastion: jump:2222\n"));
        assertFalse(render(direct, ReportFormat.MARKDOWN).contains("bastion"));
    }

    @Test
    void csvHasALineForEachCellWithItsEvidence() {
        List<String> lines = List.of(render(RUN, ReportFormat.CSV).split("\r\n", -1));
        assertEquals(1 + 8 + 1, lines.size());
        assertEquals("", lines.getLast());
        assertEquals(
                "\"hello/\",\"bao-0\",\"proved\",\"v0.9.1\",\""
                        + "a".repeat(64)
                        + "\",\"v0.9.2\",\""
                        + "b".repeat(64)
                        + "\",\"6\",\"2026-11-24T12:00:03.123456Z\",\"now runs v0.9.2\"",
                lines.get(1));
        assertTrue(
                lines.get(2).startsWith("\"hello/\",\"bao-1\",\"not seen\",\"\",\"\""),
                lines.get(2));
        assertTrue(lines.get(2).endsWith("\"two nodes have this address\""), lines.get(2));
        assertTrue(lines.get(3).startsWith("\"auth/corp/\",\"bao-0\",\"waiting\""), lines.get(3));
    }

    @Test
    void aDatabaseConnectionThatIsDownHasARow() {
        ReloadEvent checked =
                Samples.events().stream()
                        .filter(ReloadEvent.ConnectionsChecked.class::isInstance)
                        .findFirst()
                        .orElseThrow();
        Journal.Stored run = new Journal.Stored(Samples.plan(), List.of(checked));

        assertTrue(render(run, ReportFormat.CSV).contains("\"ledger/ › main\",\"bao-0\",\"down\""));
        String page = render(run, ReportFormat.MARKDOWN);
        assertTrue(page.contains("| ledger/ › main | bao-0 | can’t start its plugin |"), page);
    }

    @Test
    void aRehearsalNamesItsNodesAndRequests() {
        String report = render(PastRun.rehearsal(), ReportFormat.MARKDOWN);

        assertTrue(report.startsWith("# Rehearsal of corp-sso v0.9.2\n"), report);
        assertTrue(report.contains("bao-4 can’t start it"), report);
        assertTrue(report.contains("POST /v1/sys/auth/reseat-rehearsal-1a2b3c4d"), report);
        assertFalse(report.contains("## Mounts and nodes"), report);
    }

    @Test
    void aChangedPinIsNotCalledTheVersionOfAMount() {
        ReloadPlan pins = Samples.cures().getFirst();

        String report = render(new Journal.Stored(pins, List.of()), ReportFormat.MARKDOWN);

        assertTrue(report.contains("Step 1, hello to be pinned to v0.9.1: "), report);
    }

    @Test
    void aStepDownClaimsNothingAboutMounts() {
        ReloadPlan plan = Plans.stepDown(Example.snapshot(Example.BAO_2_6, List.of(), List.of()));

        String report =
                render(
                        closed(new RecordedCalls(plan).step(0, RecordedCalls.DONE)),
                        ReportFormat.MARKDOWN);

        assertTrue(report.contains("no other node has taken over yet"), report);
        assertFalse(report.contains("## Mounts and nodes"), report);
    }

    @Test
    void aMountThatRunsNothingIsNotCalledUnversioned() {
        RecordedCalls run =
                new RecordedCalls(
                        Plans.changing(Example.BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1));
        run.read(Plans.OLD).step(0, RecordedCalls.DONE).read(new PluginBuild("", ""));

        String report = render(closed(run.probed(RecordedCalls.DOWN)), ReportFormat.MARKDOWN);

        assertFalse(report.contains("unversioned"), report);
    }

    @Test
    void aReloadNamesTheRehearsalBehindItsChecks() {
        ReloadPlan p = Samples.plan();
        Check found =
                new Check(Check.Level.PASS, Check.Code.STARTS_ON_NODES, "It starts on all nodes.")
                        .foundBy(new RunId("run-7"));
        ReloadPlan plan =
                Plans.with(p, p.choice(), p.mounts(), p.steps(), p.interrupted(), List.of(found));

        String report = render(new Journal.Stored(plan, List.of()), ReportFormat.MARKDOWN);

        assertTrue(report.contains("Found by the rehearsal in run run-7."), report);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "plain/|\"plain/\"",
                "=cmd()|\"'=cmd()\"",
                "+1|\"'+1\"",
                "-secrets/|\"'-secrets/\"",
                "@sum|\"'@sum\"",
                "` =1`|\"' =1\"",
                "＝1|\"'＝1\"",
                "a\"b,c|\"a\"\"b,c\"",
                "a=b|\"a=b\"",
                "``|\"\""
            })
    void csvFieldsAreQuotedAndNeverAFormula(String field, String written) {
        assertEquals(written, CsvField.quoted(field));
    }

    @Test
    void aTabOrALineBreakInFrontIsNoFormulaEither() {
        assertEquals("\"'\t=1\"", CsvField.quoted("\t=1"));
        assertEquals("\"'\r\n=1\"", CsvField.quoted("\r\n=1"));
        assertEquals("\"a\nb\"", CsvField.quoted("a\nb"));
    }

    @Test
    void thePageForTheTicketSaysWhatProvesWhatCannotBeSeenAndHowToFindTheRequest() {
        Journal.Stored run = closed();
        ReloadPlan noted = run.plan().noted(" CHG-7 | second try ");
        String page = render(new Journal.Stored(noted, run.events()), ReportFormat.MARKDOWN);
        for (String part :
                List.of(
                        "# Reload of hello v0.9.1 → v0.9.2, corp v0.9.2 and 2 other plugins: 4 mounts\n",
                        "- Plugin: hello v0.9.1 → v0.9.2, 1 mount\n",
                        "- Ticket or note: CHG-7 \\| second try\n",
                        "- When: 2026-11-24 14:00:01 +02:00, took ",
                        "- Connection: prod, https://bao-0.example.com:8200\n",
                        "**partial**: One failed. 3 mounts not touched.",
                        "- Namespace: team/a\n",
                        "- Server: OpenBao 2.7.2\n",
                        "| hello/ | bao-0 | verified | v0.9.1 (aaaaaaaa…) | v0.9.2 (bbbbbbbb…) | event 5,"
                                + " 2026-11-24 14:00:03 +02:00 | now runs v0.9.2 |\n",
                        "- 4 mounts on bao-1, unknown: two nodes have this address\n",
                        "status 200, request_id req-1\n",
                        "- Step 2, reload of 3 mounts: POST /v1/sys/plugins/reload/backend to"
                                + " https://bao-0.example.com:8200 with `mounts` auth/corp/, ",
                        ", not sent.",
                        "warning: Mixed versions, \"quoted\" \\| piped.")) {
            assertTrue(page.contains(part), part + "\n is not in\n" + page);
        }
        assertTrue(page.endsWith("\n") && !page.endsWith("\n\n"));
    }

    @Test
    void anAnswerWithoutARequestIdIsFoundByTimePathAndNode() {
        List<ReloadEvent> events = new ArrayList<>(Samples.canaryVerified().subList(0, 3));
        String page = render(new Journal.Stored(Samples.plan(), events), ReportFormat.MARKDOWN);
        assertTrue(page.contains("sent 2026-11-24 14:00:01 +02:00. No answer was recorded."), page);
        assertTrue(page.contains("find it in its node’s audit log by time and path"), page);
        assertTrue(page.contains("**unknown**") && page.contains("has no end"), page);
    }

    @Test
    void otherPeoplesWordsBecomeNoMarkdown() {
        assertEquals(
                "\\<b\\>\\[x\\](y) \\| \\`z\\` two lines",
                MarkdownText.words("<b>[x](y) | `z` two\nlines"));
        assertEquals(
                "see https\\://evil.example/x, WWW\\.evil.example, @<!-- -->admin",
                MarkdownText.words("see https://evil.example/x, WWW.evil.example, @admin"));
        assertEquals("a \ufffdb c", MarkdownText.words("a\u009b\u202eb\u2028c"));
    }

    private static final CellState UNSEEN =
            new CellState.Unknown("not checked, because the reload stopped early");

    private static Journal.Stored closed(RecordedCalls told) {
        List<ReloadEvent> events = new ArrayList<>(told.events());
        events.add(
                new ReloadEvent.Closed(
                        events.size() + 1,
                        Example.START.plusSeconds(99),
                        Verdicts.of(told.run()),
                        RulesVersion.CURRENT.version()));
        return new Journal.Stored(told.run().plan(), events);
    }

    private static ReloadPlan twoMounts() {
        return Plans.changing(Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 2);
    }

    private static String result(String page) {
        return page.lines().filter(line -> line.startsWith("**")).findFirst().orElseThrow();
    }

    private static String notVerified(RecordedCalls told) {
        String page = render(closed(told), ReportFormat.MARKDOWN);
        return page.substring(page.indexOf("## Not verified"), page.indexOf("## Requests"));
    }

    @Test
    void nodesThatNobodyMayListAreNotVerifiedEither() {
        Mount mount = Example.mount("docs-0/", "docs", Plans.NEW.version(), Plans.OLD);
        ReloadPlan plan =
                Plans.ofMounts(
                        Example.snapshot(Example.BAO_2_7, List.of(mount), Plans.ROWS)
                                .withNodes(Example.denied("read on sys/ha-status")),
                        ReloadScope.GLOBAL,
                        Pace.CAREFUL,
                        List.of(mount));
        RecordedCalls verified =
                new RecordedCalls(plan)
                        .read(Plans.OLD)
                        .step(0, RecordedCalls.DONE)
                        .read(Plans.NEW)
                        .probed(RecordedCalls.SERVES);
        assertTrue(notVerified(verified).contains("Other nodes, if there are any: "));
    }

    @Test
    void onlyWhereEveryCellIsVerifiedNothingIsLeftWithoutProof() {
        RecordedCalls verified =
                new RecordedCalls(
                                Plans.sameBinary(
                                        Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1))
                        .read(Plans.NEW)
                        .step(0, RecordedCalls.DONE)
                        .serving(Plans.OLD)
                        .inspected();
        RecordedCalls onVault =
                new RecordedCalls(
                                Plans.changing(
                                        Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1))
                        .read(Plans.OLD)
                        .step(0, RecordedCalls.DONE)
                        .serving(Plans.NEW)
                        .inspected();
        String vault = render(closed(onVault), ReportFormat.MARKDOWN);
        assertTrue(result(vault).contains("bao-1, bao-2 need docs"), vault);
        String whole = render(closed(verified), ReportFormat.MARKDOWN);
        assertTrue(result(whole).startsWith("**verified**"), whole);
        assertFalse(whole.contains("## Not verified") || whole.contains("doesn’t show"), whole);
        RecordedCalls refused = new RecordedCalls(twoMounts()).step(0, RecordedCalls.REFUSED);
        assertTrue(notVerified(refused).contains("not reloaded: its request was refused"));
        assertTrue(notVerified(refused).contains("not reloaded: its request was not sent"));
        RecordedCalls full =
                new RecordedCalls(twoMounts())
                        .step(0, new Answer.Refused(0, "The disk is full.", "it was never sent"));
        assertFalse(notVerified(full).contains("refused"), notVerified(full));
        RecordedCalls failed =
                new RecordedCalls(twoMounts())
                        .read(Plans.OLD)
                        .step(0, RecordedCalls.failed("docs-0/"));
        assertTrue(notVerified(failed).contains("failed: checksums did not match"));
        RecordedCalls crash =
                new RecordedCalls(twoMounts())
                        .sent(0)
                        .stopped(ReloadEvent.Cause.CRASH, "Reseat ended.");
        for (RecordedCalls told : List.of(refused, failed, crash)) {
            assertTrue(notVerified(told).contains("1 mount on bao-0"), notVerified(told));
        }
    }

    @ParameterizedTest
    @EnumSource(ReportFormat.class)
    void onceTheVerdictIsSaidNothingIsReloadingAnyMore(ReportFormat format) {
        RecordedCalls out =
                new RecordedCalls(twoMounts()).read(Plans.OLD).step(0, RecordedCalls.DONE);
        assertInstanceOf(CellState.Reloading.class, out.run().cells().at(0, 0).state());
        assertEquals(UNSEEN, closed(out).run().cells().at(0, 0).state());
        String page = render(closed(out), format);
        assertFalse(page.contains("reloading"), page);
        assertTrue(page.contains(format == ReportFormat.MARKDOWN ? "unknown" : "not seen"), page);
    }

    @Test
    void aRequestThatNeverLeftIsNotSentAndIsLookedForInNoLog() {
        RecordedCalls never =
                new RecordedCalls(twoMounts())
                        .step(
                                0,
                                new Answer.Refused(
                                        0, "connection refused", "no connection was made"));
        String page = render(closed(never), ReportFormat.MARKDOWN);
        assertTrue(page.contains(", not sent: connection refused (no connection was made)."), page);
        assertFalse(page.contains("audit log"), page);
    }

    @Test
    void jsonHoldsThePlanTheEventsTheCellsAndTheVerdictThatWasSaid() {
        JsonNode root = StoredJson.plain().readTree(render(closed(), ReportFormat.JSON));
        assertEquals("reseat-run/1", root.get("format").asString());
        assertEquals(Samples.plan(), StoredJson.plan(root.get("plan").toString()));
        assertEquals(8, root.get("events").size());
        assertEquals(Samples.closed(8), StoredJson.event(root.get("events").get(7).toString()));
        assertEquals(8, root.get("cells").size());
        assertEquals("proved", root.get("cells").get(0).get("state").asString());
        assertEquals(
                5,
                root.get("cells").get(0).get("evidence").asInt(),
                "by the rules of its verdict, a reading was enough");
        assertTrue(root.get("closed").asBoolean());
        assertEquals("PARTIAL", root.get("verdict").get("word").asString());
    }

    @Test
    void aRunWithoutAnEndIsReportedWithWhatItsEventsSay() {
        JsonNode root = StoredJson.plain().readTree(render(RUN, ReportFormat.JSON));
        assertFalse(root.get("closed").asBoolean());
        Verdict now = Verdicts.of(RUN.run());
        assertEquals(now.word().name(), root.get("verdict").get("word").asString());
    }

    @ParameterizedTest
    @EnumSource(ReportFormat.class)
    void everyKindOfEventAndARunOfWhichNothingHappenedCanBeReported(ReportFormat format) {
        assertTrue(
                render(new Journal.Stored(Samples.plan(), Samples.events()), format)
                        .endsWith("\n"));
        assertTrue(render(new Journal.Stored(Samples.plan(), List.of()), format).endsWith("\n"));
    }

    @Test
    void aReportSaysOnceThatRequestsHaveNoId() {
        Answer withoutId = new Answer.Failed(500, "internal error", List.of());
        RecordedCalls two =
                new RecordedCalls(
                                Plans.changing(
                                        Example.BAO_2_7, ReloadScope.LOCAL, Pace.ONE_BY_ONE, 2))
                        .step(0, withoutId)
                        .step(1, withoutId);
        String page = render(closed(two), ReportFormat.MARKDOWN);
        assertEquals(1, page.lines().filter(line -> line.contains("no request ID")).count(), page);
    }
}
