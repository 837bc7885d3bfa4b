package dev.reseat.reload.rehearsal;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.LivingCluster.REDIRECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.Unanswered;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.snapshot.NodeRole;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The requests of a trial before a plan, and what their answers mean.
class TrialRequestsTest {
    private static final Answer DONE = new Answer.Done(204, "", "", List.of());

    private static final String ENDED =
            "Unrecognized remote plugin message: \nFailed to read any lines";
    private static final Answer GATEWAY_GAVE_UP =
            new Answer.Lost("status 504 came from something other than the server");
    private static final String COPIES = "/v1/sys/plugins/catalog/reseat-rehearsal-";

    private final FakeClock clock = new FakeClock();
    private final ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 2);
    private final MemoryTemporaryMounts kept = new MemoryTemporaryMounts();
    private final MemoryJournal journal = new MemoryJournal();
    private final ScriptedCluster cluster = new ScriptedCluster(plan, clock);
    private final Leftovers leftovers =
            new Leftovers(cluster, Example.address("bao-0"), clock, kept);
    private final TrialRunner runner =
            new TrialRunner(cluster, Example.address("bao-0"), clock, kept, journal::begin);

    TrialRequestsTest() {
        cluster.programs((_, _) ->
                        Example.known(Example.program("docs", List.of(), Plans.NEW.sha256())))
                .reads((_, _, _) ->
                        new MountReading.Own(Plans.NEW, Plans.NEW.version(), "docs_1f"));
    }

    private static Answer failed(String words) {
        return new Answer.Failed(400, words, List.of());
    }

    /// Lets `bao-2` give these answers, while `bao-1` redirects.
    private void lastStandbyAnswers(Answer harmless, Answer mount) {
        cluster.intercepts((node, request) -> {
            if (!request.forbidsForwarding()) {
                return Optional.empty();
            }
            Answer own = request.path().contains("cubbyhole") ? harmless : mount;
            return Optional.of(node.equals("bao-2") ? own : REDIRECT);
        });
    }

    private Trial trial(Trial.Copy copy, List<PlannedNode> standbys, boolean hasOptions) {
        return new Trial(
                PluginChange.of(plan).getFirst(),
                copy,
                Optional.of("docs"),
                standbys,
                List.of(),
                Set.copyOf(standbys),
                hasOptions,
                true,
                List.of());
    }

    private TrialResult run(Trial trial) {
        return runner.run(plan, List.of(trial)).getFirst();
    }

    private List<Outcome> outcomes(Trial trial) {
        return run(trial).findings().stream().map(Finding::outcome).toList();
    }

    private List<Outcome> ask(boolean hasOptions) {
        return outcomes(trial(Trial.Copy.NONE, plan.nodes().subList(1, 3), hasOptions));
    }

    private static Answer failedStart(String words) {
        return new Answer.Failed(500, words, List.of(new Answer.Item("", words)));
    }

    private void copyGets(Answer answer) {
        cluster.intercepts((_, request) ->
                request.path().startsWith(COPIES) ? Optional.of(answer) : Optional.empty());
    }

    private List<Check> checks(Trial.Copy copy, boolean hasOptions) {
        return TrialText.checks(run(trial(copy, List.of(), hasOptions)), plan);
    }

    private List<String> lines() {
        return cluster.sends().stream()
                .map(r -> r.method() + " " + r.path().replaceFirst("reseat-rehearsal-[\\w-]+", "x"))
                .toList();
    }

    private List<PlannedRequest> sent(String method, String path) {
        return cluster.sends().stream()
                .filter(request ->
                        request.method().equals(method) && request.path().startsWith(path))
                .toList();
    }

    @Test
    void aHealthyStandbyGetsTwoUnforwardedRequestsAndItsQuestionIsRecorded() {
        lastStandbyAnswers(REDIRECT, REDIRECT);

        assertEquals(List.of(new Starts(), new Starts()), ask(false));
        assertEquals(4, cluster.sends().size());
        assertTrue(cluster.sends().stream().allMatch(PlannedRequest::forbidsForwarding));
        assertTrue(sent("POST", "/v1/sys/mounts/").getFirst().body().contains("\"type\":\"docs\""));
        assertEquals(4, journal.events(ReloadEvent.Requested.class).size());
        assertEquals(List.of(), kept.all());
    }

    @ParameterizedTest
    @CsvSource({
        "cannot open hsm.conf, false, true",
        "cannot open hsm.conf, true, false",
        "checksums did not match, true, true",
        "Unrecognized remote plugin message, true, true",
        "plugin not found in the catalog: docs, false, false",
        "path is already in use at x/, false, false"
    })
    void aFailedStartCountsUnlessTheMountsOptionsCouldExplainIt(
            String words, boolean hasOptions, boolean fails) {
        lastStandbyAnswers(REDIRECT, failed(words));

        assertEquals(fails, ask(hasOptions).getLast() instanceof WouldFail);
    }

    @Test
    void aStandbyOutOfReachGetsNoCheckOfItsFileAndLeavesThePermissionOpen() {
        copyGets(failedStart(ENDED));
        List<Trial> check =
                List.of(
                        Trial.ofRunningFiles(
                                new PluginChange(PluginType.SECRET, "docs", Plans.NEW, Plans.OLD)));
        assertTrue(runner.run(plan, check).getFirst().permitted());

        List<PlannedNode> nodes = new ArrayList<>(plan.nodes());
        nodes.set(
                2,
                new PlannedNode(
                        "bao-2", nodes.get(2).asked(), NodeRole.STANDBY, "it has no route"));
        ReloadPlan blind =
                new ReloadPlan(
                        plan.id(),
                        plan.origin(),
                        plan.choice(),
                        plan.mounts(),
                        nodes,
                        plan.steps(),
                        List.of(),
                        List.of(),
                        List.of());
        TrialResult result = runner.run(blind, check).getFirst();

        assertFalse(result.permitted());
        assertEquals(2, result.requests().size());
    }

    @Test
    void aStandbyBehindAProxyThatForwardsIsNotAsked() {
        lastStandbyAnswers(DONE, DONE);

        assertInstanceOf(CannotTell.class, ask(false).getLast());
        assertEquals(1, sent("POST", "/v1/sys/mounts/").size());
    }

    @Test
    void aStandbyWithoutOwnAnswerCanFailTheTrialButItsRedirectShowsNoStart() {
        List<PlannedNode> standbys = plan.nodes().subList(1, 3);
        Trial trial =
                new Trial(
                        PluginChange.of(plan).getFirst(),
                        Trial.Copy.NONE,
                        Optional.empty(),
                        standbys,
                        List.of(),
                        Set.of(standbys.getFirst()),
                        false,
                        true,
                        List.of());

        lastStandbyAnswers(REDIRECT, REDIRECT);
        List<Outcome> redirected = outcomes(trial);
        assertEquals(new Starts(), redirected.getFirst());
        assertInstanceOf(CannotTell.class, redirected.getLast());

        lastStandbyAnswers(REDIRECT, failed("checksums did not match"));
        assertInstanceOf(WouldFail.class, outcomes(trial).getLast());
    }

    @Test
    void aMountThatAFailoverHasMadeIsRemovedAndTheRealEntryStays() {
        lastStandbyAnswers(REDIRECT, DONE);

        assertEquals(List.of(new Starts(), new Starts()), ask(false));
        assertEquals(1, sent("DELETE", "/v1/sys/mounts/").size());
        assertEquals(List.of(), sent("DELETE", "/v1/sys/plugins"));
        assertEquals(List.of(), kept.all());
    }

    @Test
    void afterALostAnswerTheNextConnectionLooksForTheMount() {
        lastStandbyAnswers(REDIRECT, new Answer.Lost("the connection broke"));
        cluster.reads((_, _, _) -> new MountReading.NoMount());
        assertInstanceOf(Unanswered.class, ask(false).getLast());
        assertEquals(List.of(), sent("DELETE", "/v1/sys/mounts/"));

        cluster.reads((_, _, _) -> new MountReading.Own(Plans.NEW, Plans.NEW.version(), "docs_1f"));
        leftovers.removeAll();

        assertEquals(1, sent("DELETE", "/v1/sys/mounts/").size());
        assertEquals(List.of(), kept.all());
    }

    @Test
    void nothingIsAskedWithoutARecord() {
        lastStandbyAnswers(REDIRECT, REDIRECT);
        journal.beginsNothing();

        assertInstanceOf(CannotTell.class, ask(false).getLast());
        assertEquals(List.of(), sent("POST", "/v1/"));
    }

    @Test
    void aMountThatTheTokenMayNotRemoveIsNamed() {
        cluster.intercepts((_, request) -> {
            if (request.path().contains("cubbyhole")) {
                return Optional.of(REDIRECT);
            }
            return Optional.of(
                    request.method().equals("POST")
                            ? DONE
                            : new Answer.Refused(403, "permission denied", "no policy"));
        });

        String left =
                run(trial(Trial.Copy.NONE, plan.nodes().subList(1, 2), false)).left().getFirst();

        assertTrue(
                left.contains(kept.all().getFirst().name() + "/, and your token may not remove it"),
                left);
    }

    @Test
    void aRefusalSaysNotToEndTheProcessThatAStandbyKeeps() {
        lastStandbyAnswers(REDIRECT, failed("x509: certificate signed by unknown authority"));

        String text =
                TrialText.checks(
                                run(trial(Trial.Copy.NONE, plan.nodes().subList(1, 3), false)),
                                plan)
                        .getFirst()
                        .text();

        assertTrue(text.contains("Don’t end it") && text.contains("restart that standby"), text);
        assertTrue(text.contains("a reload may take"), text);
        assertFalse(text.contains("idle"), text);
    }

    @Test
    void theOnlyNodeStartsACopyWithoutATypeAndGetsNoMount() {
        cluster.programs((_, _) ->
                Example.known(Example.program("docs", List.of("-x"), Plans.NEW.sha256())));

        List<Check> checks = checks(Trial.Copy.STARTS, false);

        assertEquals(
                List.of(
                        "POST /v1/sys/plugins/catalog/x",
                        "DELETE /v1/sys/plugins/catalog/secret/x?version=" + Plans.NEW.version()),
                lines());
        String body = cluster.sends().getFirst().body();
        assertTrue(body.contains("[\"-x\"]") && !body.contains("env"), body);
        assertEquals(
                List.of(
                        Check.Code.TRIAL_RESULT,
                        Check.Code.TRIAL_REQUEST,
                        Check.Code.TRIAL_REQUEST),
                checks.stream().map(Check::code).toList());
        assertEquals(
                Verdict.Word.VERIFIED,
                journal.events(ReloadEvent.Closed.class).getFirst().verdict().word());
        assertEquals(List.of(), kept.all());
    }

    @ParameterizedTest
    @CsvSource({
        "fork/exec /plugins/docs: permission denied, true, FAILS_ON_NODE",
        "fork/exec /plugins/docs: exec format error, false, FAILS_ON_NODE",
        "checksums did not match, true, FAILS_ON_NODE",
        "Unrecognized remote plugin message, false, REHEARSAL_UNCLEAR",
        "Unrecognized remote plugin message, true, REHEARSAL_UNCLEAR",
        "open /etc/docs/.conf: no such file or directory, false, REHEARSAL_UNCLEAR",
        "open /etc/docs/.conf: no such file or directory, true, TRIAL_OPEN",
        "this method should not be called during plugin Setup, false, TRIAL_OPEN"
    })
    void aFailedStartOfTheCopyStopsThePlanUnlessItOnlyLacksAMountOrOptions(
            String words, boolean hasOptions, Check.Code code) {
        copyGets(failedStart(words));

        Check check = checks(Trial.Copy.STARTS, hasOptions).getFirst();

        assertEquals(code, check.code());
        assertEquals(code != Check.Code.TRIAL_OPEN, check.fails());
        assertEquals(
                code == Check.Code.FAILS_ON_NODE,
                check.text().contains("would take"),
                check.text());
        assertEquals(
                code == Check.Code.REHEARSAL_UNCLEAR,
                check.text().contains(words)
                        && check.text().contains("lacks the plugin’s environment variables"),
                check.text());
        assertEquals(List.of("POST /v1/sys/plugins/catalog/x"), lines());
    }

    @Test
    void anAnswerThatShowsNoStartIsNoResult() {
        for (Answer answer :
                List.of(
                        failed("unable to determine plugin type"),
                        new Answer.Refused(404, "unsupported path", "nothing could run"),
                        new Answer.Refused(
                                0,
                                "exec: fork/exec /usr/bin/aws: no such file or directory",
                                "nothing was sent"))) {
            copyGets(answer);

            assertEquals(
                    Check.Code.TRIAL_OPEN,
                    checks(Trial.Copy.STARTS, false).getFirst().code(),
                    answer::toString);
            assertEquals(List.of(), kept.all());
        }
    }

    @Test
    void aStartWithoutAnAnswerStopsThePlanAndQuotesNoServer() {
        copyGets(GATEWAY_GAVE_UP);

        Check check = checks(Trial.Copy.STARTS, false).getFirst();

        assertTrue(check.fails());
        assertEquals(Check.Code.REHEARSAL_UNCLEAR, check.code());
        assertTrue(check.text().contains("got no answer from bao-0 (status 504"), check.text());
        assertFalse(check.text().matches(".*(The server says|doesn’t start on).*"), check.text());
        assertEquals(
                Verdict.Word.UNKNOWN,
                journal.events(ReloadEvent.Closed.class).getFirst().verdict().word());
        assertEquals(1, kept.all().size(), "the server may still save the copy");
    }

    @Test
    void aStandbysStartWithoutAnAnswerStopsThePlanToo() {
        lastStandbyAnswers(REDIRECT, GATEWAY_GAVE_UP);

        Check check = askAndCheck(true).getFirst();

        assertEquals(Check.Code.FAILS_ON_NODE, check.code());
        assertEquals(List.of("bao-2"), check.nodes());
    }

    @Test
    void aCheckOfTheFileWithoutAnAnswerLetsThePlanGoOn() {
        copyGets(GATEWAY_GAVE_UP);

        assertFalse(checks(Trial.Copy.CHECKS_FILE, false).stream().anyMatch(Check::fails));
    }

    private List<Check> askAndCheck(boolean mayCheckFile) {
        List<PlannedNode> standbys = plan.nodes().subList(1, 3);
        Trial trial =
                new Trial(
                        PluginChange.of(plan).getFirst(),
                        Trial.Copy.NONE,
                        Optional.of("docs"),
                        standbys,
                        List.of(),
                        Set.copyOf(standbys),
                        false,
                        mayCheckFile,
                        List.of());
        return TrialText.checks(run(trial), plan);
    }

    /// Plays a batch token. The file of `bao-1` is right.
    private void withoutCubbyholeLastFileSays(String words) {
        cluster.intercepts((node, request) ->
                Optional.of(
                        request.path().contains("cubbyhole")
                                ? failed(
                                        "cubbyhole operations are only supported by service tokens")
                                : failedStart(node.equals("bao-2") ? words : ENDED)));
    }

    @Test
    void aStandbyThatLeavesACheckUnansweredGetsNoFurtherOne() {
        cluster.intercepts((node, _) ->
                Optional.of(node.equals("bao-2") ? GATEWAY_GAVE_UP : failedStart(ENDED)));
        Trial check =
                Trial.ofRestartedFile(
                        PluginChange.of(plan).getFirst(),
                        Optional.of("docs"),
                        plan.nodes().subList(1, 3),
                        List.of("docs/"));

        List<Check> checks =
                RestartedFiles.checks(runner.run(plan, List.of(check, check, check)), plan);

        assertEquals(3 + 1, sent("POST", COPIES).size());
        assertEquals(Check.Code.TRIAL_OPEN, checks.getFirst().code());
    }

    @Test
    void aStandbyWithoutACubbyholeGetsTheCheckOfItsFileAndNoMount() {
        withoutCubbyholeLastFileSays("fork/exec /plugins/docs: permission denied");

        List<Check> checks = askAndCheck(true);

        assertEquals(Check.Code.FAILS_ON_NODE, checks.getFirst().code());
        assertEquals(List.of("bao-2"), checks.getFirst().nodes());
        assertTrue(checks.get(1).text().contains("starts on bao-1: "), checks::toString);
        assertEquals(List.of(), sent("POST", "/v1/sys/mounts/"));
        assertTrue(sent("POST", COPIES).stream().allMatch(r -> r.body().contains("GOMEMLIMIT")));
    }

    @Test
    void rightFilesOfSuchStandbysStopNothingAndShowNoStart() {
        withoutCubbyholeLastFileSays(ENDED);

        assertEquals(
                List.of(Check.Code.TRIAL_OPEN, Check.Code.TRIAL_RESULT),
                askAndCheck(true).stream()
                        .map(Check::code)
                        .filter(code -> code != Check.Code.TRIAL_REQUEST)
                        .toList());
        assertEquals(2, sent("POST", COPIES).size());

        askAndCheck(false);
        assertEquals(2, sent("POST", COPIES).size(), "not without the rights");
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECKS_FILE", "STARTS"})
    void aSumThatWasRegisteredSinceThePlanOutdatesItAndBlamesNoFile(Trial.Copy copy) {
        copyGets(failedStart("checksums did not match"));
        assertFalse(run(trial(copy, List.of(), false)).outdatesPlan());

        cluster.programs((_, _) -> Example.known(Example.program("docs", List.of(), "0123")));
        TrialResult result = run(trial(copy, List.of(), false));

        assertTrue(result.outdatesPlan());
        assertEquals(List.of(), TrialFailure.of(result, plan));
    }

    @Test
    void anOverwrittenFileKeepsItsNameAndNoNodeMayRestartMeanwhile() {
        copyGets(failedStart("checksums did not match"));
        TrialResult result = run(trial(Trial.Copy.CHECKS_FILE, List.of(), false));

        List<String> steps = TrialFailure.of(result, plan).getFirst().steps();

        assertTrue(
                steps.getFirst().startsWith("Don’t restart a node or step down"), steps::toString);
        assertTrue(steps.get(1).endsWith("keep this file’s name."), steps::toString);

        ReloadPlan move =
                Plans.with(
                        plan,
                        Plans.moving(plan.choice(), Plans.NEW.version()),
                        plan.mounts(),
                        plan.steps(),
                        List.of(),
                        List.of());
        assertEquals(
                steps.subList(1, steps.size()),
                TrialFailure.of(result, move).getFirst().steps(),
                "a restart doesn’t start the file of a version that no mount is set to");
    }

    @Test
    void aCopyThatEndsAsksFirstWhetherTheVersionHasItsVariables() {
        copyGets(failedStart(ENDED));

        TrialFailure failure =
                TrialFailure.of(run(trial(Trial.Copy.STARTS, List.of(), false)), plan).getFirst();

        assertTrue(failure.steps().getFirst().contains("this version is registered with them"));
    }

    @Test
    void onlyTheErrorOfARightFileIsCalledExpected() {
        copyGets(failedStart(ENDED));
        String right = checks(Trial.Copy.CHECKS_FILE, false).getLast().text();
        String ofStart = checks(Trial.Copy.STARTS, false).getLast().text();
        copyGets(failedStart("checksums did not match"));
        String wrong = checks(Trial.Copy.CHECKS_FILE, false).getLast().text();

        assertTrue(right.contains("status 500, which is the expected answer"), right);
        assertTrue(ofStart.endsWith("status 500."), ofStart);
        assertTrue(wrong.endsWith("status 500."), wrong);
    }

    @Test
    void anAgentThatGivesUpOnTheCopyStopsThePlan() {
        copyGets(
                new Answer.Lost(
                        "an agent or proxy in between gave up ("
                                + Answer.Lost.AGENT_GAVE_UP
                                + ")"));

        assertEquals(Check.Code.FAILS_ON_NODE, checks(Trial.Copy.STARTS, false).getFirst().code());
    }

    @Test
    void anErrorFromBeforeTheProgramHasRunShowsNothingAboutItsFile() {
        copyGets(failedStart("context canceled"));

        assertEquals(Check.Level.NOTE, checks(Trial.Copy.CHECKS_FILE, false).getFirst().level());
    }

    @Test
    void aRightFileCostsOneRequestAndLeavesNoEntryInTheHistory() {
        copyGets(failedStart(ENDED));

        Check result = checks(Trial.Copy.CHECKS_FILE, false).getFirst();

        assertEquals(Check.Level.PASS, result.level());
        assertEquals(List.of("reload bao-0", "answered"), cluster.calls());
        String body = cluster.sends().getFirst().body();
        assertTrue(
                body.contains(
                        "\"env\":[\"GOMEMLIMIT=reseat\",\"GODEBUG=cgocheck=2\",\"LD_TRACE_LOADED_OBJECTS=1\"]"),
                body);
        assertEquals(List.of(), journal.events(ReloadEvent.Closed.class));
        assertEquals(List.of(), kept.all());
    }

    @Test
    void aWrongSumNamesTheNodeTheFileAndBothCures() {
        copyGets(failedStart("checksums did not match"));

        Check result = checks(Trial.Copy.CHECKS_FILE, false).getFirst();

        assertEquals(Check.Code.FAILS_ON_NODE, result.code());
        assertEquals(List.of("bao-0"), result.nodes());
        assertTrue(
                result.text().contains("sha256sum of docs")
                        && result.text().contains("register it"),
                result.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cannot execute files outside of configured plugin directory",
                "refusing to use plugin \"docs\": plugin command is outside of configured plugin directory"
            })
    void aLinkOutOfThePluginDirectoryIsAFaultOnlyIfAReadingSaysSo(String words) {
        copyGets(new Answer.Failed(500, words, List.of()));
        for (Trial.Copy copy : List.of(Trial.Copy.CHECKS_FILE, Trial.Copy.STARTS)) {
            assertFalse(checks(copy, false).stream().anyMatch(Check::fails), copy::name);
        }

        FailedRequest reading = new FailedRequest("GET", Example.address("bao-0"), "/v1/sys");
        cluster.programs(
                (_, _) -> new Part.Unreadable<>(new VaultFailure.Rejected(reading, 500, words)));
        List<Finding> asked =
                ProgramRow.ofAll(cluster, plan.nodes(), PluginChange.of(plan), Runnable::run)
                        .findings();
        for (Check check :
                List.of(
                        StartText.evidence(plan, asked).checks().getFirst(),
                        checks(Trial.Copy.CHECKS_FILE, false).getFirst(),
                        checks(Trial.Copy.STARTS, false).getFirst())) {
            assertEquals(Check.Code.FAILS_ON_NODE, check.code());
            assertTrue(check.text().contains("instead of a link"), check.text());
        }
    }

    @Test
    void aFileThatTheEntryNoLongerNamesStopsNothing() {
        cluster.programs((_, _) ->
                        Example.known(Example.program("renamed", List.of(), Plans.NEW.sha256())))
                .intercepts((_, request) ->
                        Optional.of(
                                failedStart(
                                        request.body().contains("renamed")
                                                ? ENDED
                                                : "checksums did not match")));

        assertEquals(Check.Level.PASS, checks(Trial.Copy.CHECKS_FILE, false).getFirst().level());
    }

    @Test
    void aProgramThatStartsAllTheSameIsRemovedUnderTheTypeAndVersionThatItHasReported() {
        cluster.intercepts((_, request) -> {
            String name = request.path().substring(request.path().lastIndexOf('/') + 1);
            cluster.versions(Example.known(catalogWith(name)));
            return Optional.empty();
        });

        assertEquals(Check.Level.PASS, checks(Trial.Copy.CHECKS_FILE, false).getFirst().level());

        assertEquals("DELETE /v1/sys/plugins/catalog/auth/x?version=v9.0.0", lines().getLast());
        assertEquals(List.of(), kept.all());
    }

    private static Catalog catalogWith(String name) {
        return new Catalog(
                List.of(new Plugin(PluginType.AUTH, name, Example.build("v9.0.0"), false, "")),
                List.of());
    }

    @Test
    void aCopyThatMayBeLeftIsNamedAndTheNextConnectionRemovesIt() {
        copyGets(new Answer.Lost("the connection broke"));
        cluster.versions(new Part.Unreadable<>(Example.refused()));

        String left = run(trial(Trial.Copy.STARTS, List.of(), false)).left().getFirst();
        String name = kept.all().getFirst().name();
        assertTrue(left.contains(name), left);

        cluster.versions(Example.known(catalogWith(name)));
        leftovers.removeAll();
        assertEquals("DELETE /v1/sys/plugins/catalog/auth/x?version=v9.0.0", lines().getLast());
        assertEquals(List.of(), kept.all());
    }

    @Test
    void besideStandbysOneRecordHasTheirStartsAndTheActiveNodesFile() {
        cluster.intercepts((_, request) ->
                Optional.of(
                        request.forbidsForwarding()
                                ? REDIRECT
                                : failedStart("fork/exec /plugins/docs: permission denied")));

        List<Check> checks =
                TrialText.checks(
                        run(trial(Trial.Copy.CHECKS_FILE, plan.nodes().subList(1, 3), false)),
                        plan);

        assertEquals(List.of("bao-0"), checks.getFirst().nodes());
        assertTrue(checks.getFirst().fails());
        assertEquals(
                Verdict.Word.PARTIAL,
                journal.events(ReloadEvent.Closed.class).getFirst().verdict().word());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aTemporaryMountThatIsDownIsRemovedOnlyWhereNoStandbyCanCrash(int nodes)
            throws IOException {
        TemporaryMount mount =
                leftovers.named(
                        TemporaryName.REHEARSAL,
                        PluginChange.of(plan).getFirst(),
                        Plans.NEW.version());
        leftovers.note(mount);
        cluster.nodes(() -> Example.known(Example.threeNodes().subList(0, nodes)))
                .reads((_, _, _) ->
                        new MountReading.Own(Plans.NEW, Plans.NEW.version(), mount.name()))
                .probes((_, _, _) -> new Probe.Down(500, "plugin is shut down"))
                .intercepts((_, request) ->
                        request.path().contains("reload")
                                ? Optional.of(failed("plugin exited"))
                                : Optional.empty());

        leftovers.removeAll();

        assertEquals(nodes == 1, lines().contains("DELETE /v1/sys/mounts/x"));
        assertEquals(nodes == 1, kept.all().isEmpty());
    }

    /// An earlier trial of a build that hangs still holds the catalog's lock.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEntryThatCannotBeReadInTimeIsAStartWithoutAnAnswer(boolean byGateway) {
        VaultFailure why =
                byGateway
                        ? new VaultFailure.NotVault(Example.tried(), 504, "")
                        : new VaultFailure.TimedOut(Example.tried(), Duration.ofSeconds(10));
        cluster.programs((_, _) -> new Part.Unreadable<>(why));

        List<Check> checks = checks(Trial.Copy.STARTS, false);

        assertTrue(
                checks.getFirst().fails() && checks.getFirst().text().contains("may hang"),
                checks::toString);
        assertEquals(List.of(), lines());
    }

    @ParameterizedTest
    @CsvSource({"Unrecognized remote plugin message, true", "checksums did not match, false"})
    void aProgramThatEndsAtOnceOnAStandbyGetsTheHintAtItsVariables(String words, boolean hint) {
        lastStandbyAnswers(REDIRECT, failed(words));
        TrialResult result = run(trial(Trial.Copy.NONE, plan.nodes().subList(1, 3), false));

        TrialFailure failure = TrialFailure.of(result, plan).getFirst();

        assertEquals(hint, failure.steps().toString().contains("needs variables"));
        assertFalse(failure.unclear());
    }
}
