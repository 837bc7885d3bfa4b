package dev.reseat.reload.rehearsal;

import static dev.reseat.fakes.Example.BAO_2_4;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.LivingCluster.REDIRECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.history.RunReports;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.plan.CheckedPlans;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RehearsalTest {
    private static final NodeAddress HERE = new NodeAddress("https://bao-0.example.com:8200");
    private static final Answer DONE = new Answer.Done(204, "", "", List.of());
    private static final String WRONG_SUM = "checksums did not match";
    private static final String NOT_EXECUTABLE = "fork/exec /plugins/docs: permission denied";
    private static final VaultFailure NO_FILE =
            new VaultFailure.Rejected(
                    new FailedRequest("GET", HERE, "/v1/sys"),
                    500,
                    "lstat /plugins/docs: no such file");

    private final FakeClock clock = new FakeClock();
    private final ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 2);
    private final MemoryTemporaryMounts kept = new MemoryTemporaryMounts();
    private final MemoryJournal journal = new MemoryJournal();
    private final ScriptedCluster cluster = new ScriptedCluster(plan, clock);

    RehearsalTest() {
        standbysAnswer(REDIRECT, REDIRECT);
        cluster.programs((_, version) -> program(version))
                .reads((_, mount, _) ->
                        new MountReading.Own(configured(), configured().version(), "x_" + mount));
    }

    /// Sets the answers of `bao-1` and `bao-2` to the request for the mount.
    private void standbysAnswer(Answer first, Answer second) {
        standbysAnswer(node -> node.equals("bao-1") ? first : second);
    }

    private void standbysAnswer(Function<String, Answer> answer) {
        cluster.intercepts((node, request) ->
                request.forbidsForwarding() && request.path().startsWith("/v1/sys/mounts/")
                        ? Optional.of(answer.apply(node))
                        : Optional.empty());
    }

    private static Answer failed(String words) {
        return new Answer.Failed(400, words, List.of());
    }

    private static Part<PluginProgram> program(String version) {
        PluginBuild build = version.equals(Plans.OLD.version()) ? Plans.OLD : Plans.NEW;
        return Example.known(Example.program("docs-" + version, List.of(), build.sha256()));
    }

    /// The build of the latest request that set one. Each node starts it at once.
    private PluginBuild configured() {
        return cluster.sends().reversed().stream()
                .map(PlannedRequest::body)
                .filter(b -> b.contains("plugin_version"))
                .findFirst()
                .map(b -> b.contains(Plans.OLD.version()) ? Plans.OLD : Plans.NEW)
                .orElse(Plans.OLD);
    }

    private RehearsalResult run() {
        return new Rehearsal(cluster, HERE, clock, kept, journal::begin)
                .run(plan, _ -> false, _ -> {});
    }

    private List<Outcome> rehearse() {
        return outcomes(run());
    }

    private static List<Outcome> outcomes(RehearsalResult result) {
        return result.findings().stream().map(RehearsalResult.Finding::outcome).toList();
    }

    @Test
    void withoutTheListOfNodesBothPlanAndRehearsalNameThePermission() {
        Part<List<Node>> denied = Example.partial(Example.threeNodes(), "read on sys/ha-status");
        String why = "the nodes can’t be listed (the token lacks read on sys/ha-status)";
        cluster.nodes(() -> denied);
        ReloadPlan blind = CheckedPlans.local(CheckedPlans.tuned(BAO_2_7).withNodes(denied));

        assertTrue(run().toString().contains(why), run()::toString);
        assertEquals(List.of(), cluster.sends());
        assertTrue(
                blind.checks().stream()
                        .anyMatch(c ->
                                c.code() == Check.Code.REHEARSAL_CANNOT_BEGIN
                                        && c.text().contains(why)),
                blind.checks()::toString);
    }

    @Test
    void aStandbyThatLacksTheProgramIsSaidToCrashAtAWrite() {
        assertTrue(lacking(plan, 2).contains("A write to them can then crash bao-2."));
        assertFalse(lacking(plan, 0).contains("crash"), "the active node");
        ReloadPlan vault = Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 2);
        assertFalse(lacking(vault, 0).contains("crash"));
    }

    private static String lacking(ReloadPlan plan, int node) {
        RehearsalResult.Finding trial =
                new RehearsalResult.Finding(
                        PluginChange.of(plan).getFirst(),
                        plan.nodes().get(node),
                        new Missing("lstat /plugins/docs: no such file"));
        return StartText.evidence(plan, List.of(trial)).checks().getFirst().text();
    }

    /// A server whose standbys run no plugins.
    private ScriptedCluster alone(ReloadPlan older) {
        return new ScriptedCluster(older, clock)
                .programs((_, version) -> program(version))
                .reads((_, _, _) -> new MountReading.NoMount());
    }

    /// Each request with its node, the random name left out.
    private List<String> sent() {
        List<String> nodes =
                cluster.calls().stream()
                        .filter(c -> c.startsWith("reload "))
                        .map(c -> c.substring("reload ".length()))
                        .toList();
        List<String> all = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            PlannedRequest r = cluster.sends().get(i);
            String version =
                    r.body().contains(Plans.NEW.version())
                            ? " new"
                            : r.body().contains(Plans.OLD.version()) ? " old" : "";
            String path =
                    r.path()
                            .replaceAll("reseat-rehearsal-\\w+", "x")
                            .replaceAll("^/v1/sys/|\\?.*", "");
            all.add(nodes.get(i) + " " + r.method() + " " + path + version);
        }
        return all;
    }

    /// Each would cost a request at every node.
    @Test
    void aClusterWithManyPluginsIsNotAskedForEachOfTheirPrograms() {
        List<Plugin> rows =
                IntStream.range(0, 500)
                        .mapToObj(i -> Example.row("p" + i + "/", "p" + i, Plans.NEW))
                        .toList();
        ClusterSnapshot many =
                Example.snapshot(
                        BAO_2_7,
                        rows.stream()
                                .map(p -> Example.mount(p.name() + "/", p.name(), Plans.NEW))
                                .toList(),
                        rows);
        assertEquals(
                PluginChange.startedBy(plan).size() + 20,
                PluginChange.neededFor(plan, many).size());
    }

    @Test
    void eachNodeStartsTheNewVersionOnAMountThatBeganWithTheOldOne() {
        assertEquals(List.of(new Starts(), new Starts(), new Starts()), rehearse());

        assertEquals(
                List.of(
                        "bao-0 POST plugins/catalog/secret/x old",
                        "bao-1 POST mounts/x old",
                        "bao-2 POST mounts/x old",
                        "bao-0 POST mounts/x old",
                        "bao-0 POST plugins/catalog/secret/x new",
                        "bao-0 POST mounts/x/tune new",
                        "bao-0 POST plugins/reload/backend",
                        "bao-0 POST mounts/x/tune new",
                        "bao-1 POST plugins/reload/backend",
                        "bao-0 POST mounts/x/tune new",
                        "bao-2 POST plugins/reload/backend",
                        "bao-0 DELETE mounts/x",
                        "bao-0 DELETE plugins/catalog/secret/x",
                        "bao-0 DELETE plugins/catalog/secret/x"),
                sent());
        assertEquals(List.of(), kept.all());
    }

    @Test
    void theActiveNodeGoesFirstAndNoStandbyMayForward() {
        cluster.nodes(() -> Example.known(Example.threeNodes().reversed()));
        run();

        assertEquals("bao-0 POST plugins/reload/backend", sent().get(6));
        assertEquals(
                List.of(false, true, true),
                cluster.sends().stream()
                        .filter(r -> r.path().endsWith("reload/backend"))
                        .map(PlannedRequest::forbidsForwarding)
                        .toList());
    }

    @Test
    void aStandbyThatLacksTheMigratedDataIsNotTried() {
        cluster.raft(node ->
                Example.known(
                        new RaftPosition(
                                node.equals("bao-1") && configured().equals(Plans.NEW) ? 7 : 8,
                                node.equals("bao-0"))));

        assertEquals(
                List.of(
                        new Starts(),
                        new CannotTell("it lags behind the active node"),
                        new Starts()),
                rehearse());
    }

    @Test
    void aNodeWithoutTheProgramIsFoundByReadingAlone() {
        cluster.programs((node, version) ->
                node.equals("bao-1") && version.equals(Plans.NEW.version())
                        ? new Part.Unreadable<>(NO_FILE)
                        : program(version));

        assertEquals(List.of(new Starts(), new Missing(NO_FILE.words()), new Starts()), rehearse());
        assertEquals(
                List.of("bao-1 POST mounts/x old"),
                sent().stream().filter(s -> s.startsWith("bao-1")).toList());
    }

    @Test
    void theActiveNodeNeedsTheProgramBeforeOthersCanTryIt() {
        cluster.programs((node, version) ->
                        node.equals("bao-0") && version.equals(Plans.NEW.version())
                                ? new Part.Unreadable<>(NO_FILE)
                                : program(version))
                .answers(DONE, DONE, new Answer.Failed(500, NO_FILE.words(), List.of()));

        Outcome later = new CannotTell(BuildRehearsal.ACTIVE_FIRST);
        assertEquals(List.of(new Missing(NO_FILE.words()), later, later), rehearse());
    }

    @Test
    void aNodeThatFailsGetsTheOldVersionBackAtOnce() {
        Answer failed =
                new Answer.Failed(
                        400, "all", List.of(new Answer.Item("x/", "checksums did not match")));
        cluster.answers(DONE, DONE, DONE, DONE, DONE, DONE, failed);

        assertEquals(
                List.of(new Starts(), new WouldFail("checksums did not match"), new Starts()),
                rehearse());
        assertEquals(
                List.of(
                        "bao-1 POST plugins/reload/backend",
                        "bao-0 POST mounts/x/tune old",
                        "bao-1 POST plugins/reload/backend"),
                sent().subList(8, 11));
    }

    @Test
    void aFirstBuildWhoseFileIsGoneIsNoErrorOfTheNewOne() {
        cluster.answers(DONE, new Answer.Failed(400, "checksums did not match", List.of()));
        String why = assertInstanceOf(CannotTell.class, rehearse().getFirst()).why();
        assertTrue(why.contains("begins with v1.0.0") && why.contains("is gone"), why);
    }

    private static Part<PluginProgram> sharedFile(String version) {
        return program(version).map(p -> Example.program("docs", List.of(), p.sha256()));
    }

    private void refusesFirstBuild(String words) {
        standbysAnswer(failed(words), failed(words));
    }

    /// Rehearses after a rehearsal that has failed on every node with these words.
    private RehearsalResult againAfter(String words) {
        return run().keeping(Trials.of(plan, _ -> new WouldFail(words)).findings());
    }

    private static List<String> failing(RehearsalResult result) {
        return result.findings().stream()
                .filter(RehearsalResult.Finding::fails)
                .map(t -> t.node().name())
                .toList();
    }

    @Test
    void aWrongSumBecomesUnknownOnceTheSharedFileIsReplaced() {
        cluster.programs((_, version) -> sharedFile(version));
        refusesFirstBuild(WRONG_SUM);
        RehearsalResult result = againAfter(WRONG_SUM);

        List<Check> checks = StartText.evidence(plan, result.findings()).checks();
        assertEquals(List.of(Check.Code.START_UNKNOWN), checks.stream().map(Check::code).toList());
        assertTrue(
                checks.getFirst()
                        .text()
                        .contains("gone from bao-1, bao-2. The active node wasn’t asked"));
        assertTrue(checks.getFirst().text().contains("Compare the sha256 on each node"));
        assertTrue(checks.getFirst().text().contains("that the file is executable"));
        assertEquals("", result.left());
    }

    @Test
    void aWrongSumStaysIfEachBuildHasItsOwnFile() {
        refusesFirstBuild(WRONG_SUM);
        assertEquals(3, failing(againAfter(WRONG_SUM)).size());
    }

    @Test
    void aFailureStaysUnlessBothErrorsAreWrongSums() {
        cluster.programs((_, version) -> sharedFile(version));
        refusesFirstBuild(WRONG_SUM);
        assertEquals(3, failing(againAfter("exit status 1")).size());
        refusesFirstBuild("exit status 1");
        assertEquals(3, failing(againAfter(WRONG_SUM)).size());
    }

    @Test
    void aWrongSumStaysOnANodeThatDoesNotAnswer() {
        silence("bao-1");
        refusesFirstBuild(WRONG_SUM);
        assertEquals(List.of("bao-1"), failing(againAfter(WRONG_SUM)));
    }

    @Test
    void aWrongSumStaysWhereTheRunningBuildStillStarts() {
        standbysAnswer(DONE, DONE);
        cluster.programs((_, version) -> sharedFile(version))
                .probes((node, _, _) ->
                        node.equals("bao-0")
                                ? new Probe.Serves()
                                : new Probe.Down(404, "route entry found, but backend is nil"));
        // Only the reloads before the removal tell the cause.
        Answer failed = new Answer.Failed(500, WRONG_SUM, List.of());
        cluster.answers(DONE, DONE, failed, DONE, failed);
        assertEquals(List.of("bao-0"), failing(againAfter(WRONG_SUM)));
        assertTrue(sent().stream().noneMatch(s -> s.contains("DELETE")), sent()::toString);
    }

    /// The nodes that got the request for the mount, in order.
    private List<String> askedToMount() {
        return sent().stream()
                .filter(s -> s.endsWith(" POST mounts/x old"))
                .map(s -> s.substring(0, s.indexOf(' ')))
                .toList();
    }

    /// Rehearses, and returns the one reason for which no node has a result.
    private String whyUnknown() {
        List<Outcome> outcomes = rehearse();
        assertEquals(1, Set.copyOf(outcomes).size(), outcomes::toString);
        return assertInstanceOf(CannotTell.class, outcomes.getFirst()).why();
    }

    private void silence(String standby) {
        VaultFailure silent =
                new VaultFailure.Unreachable(new FailedRequest("GET", HERE, "/v1/sys"), "refused");
        cluster.programs((node, version) ->
                node.equals(standby) ? new Part.Unreadable<>(silent) : sharedFile(version));
    }

    @Test
    void ifAStandbyObjectsNothingIsMountedAndEachCauseIsNamed() {
        standbysAnswer(failed("no license"), failed("fork/exec /plugins/docs: permission denied"));

        String why = whyUnknown();
        assertTrue(why.contains("fails on bao-1 (no license)"), why);
        assertTrue(
                why.contains("fails on bao-2 (fork/exec /plugins/docs: permission denied)"), why);
        assertTrue(why.contains("can leave an idle process"), why);
        assertEquals(List.of("bao-1", "bao-2"), askedToMount());
        assertEquals(List.of(), kept.all());
    }

    static Stream<Answer> noSignOfAStart() {
        return Stream.of(
                new Answer.Lost("the connection broke"),
                new Answer.Refused(429, "quota exceeded", ""),
                new Answer.Refused(301, "https://other:8200", ""),
                failed("plugin not found in the catalog: x"));
    }

    @ParameterizedTest
    @MethodSource("noSignOfAStart")
    void aStandbyWithoutAClearAnswerObjectsToo(Answer answer) {
        cluster.reads((_, _, _) -> new MountReading.NoMount());
        standbysAnswer(answer, REDIRECT);

        String why = whyUnknown();
        assertTrue(why.contains("no result on bao-1 (") && !why.contains("idle process"), why);
        assertFalse(askedToMount().contains("bao-0"));
    }

    @Test
    void aStandbyIsAskedOnlyOnceItHasTheCatalogRow() {
        cluster.raft(node ->
                Example.known(
                        new RaftPosition(node.equals("bao-1") ? 7 : 8, node.equals("bao-0"))));

        assertTrue(whyUnknown().contains("bao-1 (it lags behind the active node)"));
        assertEquals(List.of("bao-2"), askedToMount());
    }

    @Test
    void aStandbyThatLacksTheRowAllTheSameIsAskedAgain() {
        standbysAnswer(_ ->
                askedToMount().size() == 1
                        ? failed("plugin not found in the catalog: x")
                        : REDIRECT);

        assertEquals(List.of(new Starts(), new Starts(), new Starts()), rehearse());
        assertEquals(List.of("bao-1", "bao-1", "bao-2", "bao-0"), askedToMount());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMountThatAStandbysRequestHasMadeIsUsed(boolean answerLost) {
        standbysAnswer(answerLost ? new Answer.Lost("the connection broke") : DONE, REDIRECT);

        assertEquals(List.of(new Starts(), new Starts(), new Starts()), rehearse());
        assertEquals(List.of("bao-1"), askedToMount());
    }

    @Test
    void aStandbyThatServesNoReadsIsNotAskedAndKeepsItsWrongSum() {
        silence("bao-1");
        RehearsalResult result = againAfter(WRONG_SUM);

        assertEquals(List.of("bao-2", "bao-0"), askedToMount());
        assertEquals(List.of("bao-1"), failing(result));
        assertTrue(result.left().contains("on bao-1, so the earlier result stands"), result::left);
    }

    @Test
    void aSharedFileThatStartsTheRunningBuildCannotStartTheNewOne() {
        cluster.programs((_, version) -> sharedFile(version));
        standbysAnswer(failed(WRONG_SUM), REDIRECT);
        RehearsalResult result = run();

        assertEquals(List.of("bao-2"), failing(result));
        Check check = StartText.evidence(plan, result.findings()).checks().getFirst();
        assertEquals(Check.Code.FAILS_ON_NODE, check.code());
        assertTrue(
                check.text()
                        .endsWith(
                                "Both versions share one file, which still holds the running build there. Replace it, and compare its sha256 on each node."),
                check::text);
    }

    @Test
    void withOnlyTheActiveNodeRestoredEachStandbyFailsUntilItsOwnAnswer() {
        cluster.programs((_, version) -> sharedFile(version)).answers(DONE, failed(WRONG_SUM));
        RehearsalResult result = againAfter(WRONG_SUM);
        assertEquals(List.of("bao-1", "bao-2"), failing(result));

        silence("bao-2");
        refusesFirstBuild(WRONG_SUM);
        result = run().keeping(result.findings());
        assertEquals(List.of("bao-2"), failing(result));

        cluster.programs((_, version) -> sharedFile(version));
        assertEquals(List.of(), failing(run().keeping(result.findings())));
    }

    @Test
    void anInferredFailureEndsNoEarlierOneOfAnotherNode() {
        cluster.programs((_, version) -> sharedFile(version));
        standbysAnswer(failed("no license"), REDIRECT);

        assertEquals(3, failing(againAfter(WRONG_SUM)).size());
        assertEquals(3, failing(againAfter("exit status 1")).size());
    }

    @Test
    void aProgramThatRunsWithoutItsVariablesHasPassedTheCheckOfItsSum() {
        Outcome ran = tried("HTTPS_PROXY must be set", true);
        RehearsalResult earlier = Trials.of(plan, _ -> new WouldFail(WRONG_SUM));

        assertEquals(List.of(), failing(Trials.of(plan, _ -> ran).keeping(earlier.findings())));
    }

    @Test
    void theRecordOfAHealthyRehearsalShowsNoRefusal() {
        List<ReloadPlan> begun = new ArrayList<>();
        new Rehearsal(
                        cluster,
                        HERE,
                        clock,
                        kept,
                        own -> {
                            begun.add(own);
                            return journal.begin(own);
                        })
                .run(plan, _ -> false, _ -> {});
        ReloadPlan own = begun.getFirst();

        for (ReloadEvent event : journal.events()) {
            assertNotEquals(EventText.Weight.BAD, EventText.weight(event, own), event::toString);
            assertFalse(
                    EventText.of(event, ReloadRun.of(own)).contains("refused"), event::toString);
        }
        String report =
                new RunReports()
                        .render(new Journal.Stored(own, journal.events()), ReportFormat.MARKDOWN);
        assertTrue(report.contains("status 307") && !report.contains("refused"), report);
    }

    @Test
    void onlyStandbysThatRunPluginsAreAtRisk() {
        ClusterSnapshot bao =
                CheckedPlans.tuned(BAO_2_7).withNodes(Example.known(Example.threeNodes()));

        assertTrue(Rehearsal.risk(bao).orElseThrow().contains("while it initializes"));
        assertTrue(Rehearsal.risk(bao).orElseThrow().contains("PostgreSQL"));
        assertEquals(
                Optional.empty(),
                Rehearsal.risk(bao.withNodes(Example.known(Example.threeNodes().subList(0, 1)))));
        assertEquals(
                Optional.empty(),
                Rehearsal.risk(CheckedPlans.tuned(Example.VAULT_1_20).withNodes(bao.nodes())));
    }

    /// Its active node refuses a mount that it can't start, which harms nothing.
    @Test
    void aServerWhoseStandbysRunNoPluginsStartsTheNewVersionAtOnce() {
        ReloadPlan older = Plans.changing(BAO_2_4, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        ScriptedCluster alone =
                alone(older)
                        .answers(
                                DONE, new Answer.Failed(400, "checksums did not match", List.of()));

        RehearsalResult result =
                new Rehearsal(alone, HERE, clock, kept, journal::begin)
                        .run(older, _ -> false, _ -> {});

        assertEquals(List.of(new WouldFail("checksums did not match")), outcomes(result));
        assertTrue(alone.sends().get(1).body().contains(Plans.NEW.version()));
    }

    @Test
    void aContainerIsNotTriedAsAProgram() {
        cluster.programs((_, version) ->
                version.equals(Plans.OLD.version())
                        ? program(version)
                        : Example.known(
                                new PluginProgram(
                                        "",
                                        List.of(),
                                        Plans.NEW.sha256(),
                                        "registry/docs",
                                        "",
                                        EntrySource.API)));

        rehearse()
                .forEach(o ->
                        assertEquals(
                                new CannotTell(
                                        Plans.NEW.label()
                                                + " runs in a container, which no copy of its entry can start"),
                                o));
        assertEquals(List.of(), sent());
    }

    @Test
    void aQuoteEndsBeforeTheNextSentence() {
        for (String words : List.of("no license", "no license.")) {
            String text =
                    StartText.explained(
                            words,
                            Product.OPENBAO,
                            List.of(),
                            new NodeAddress("https://bao-0:8200"));
            assertTrue(text.startsWith("The server says: no license. It was tried"), text);
        }
    }

    /// The catalog never returns them, so they may be what is missing.
    @Test
    void aFailureThatEnvironmentVariablesMayExplainSaysThatTheyWereLeftOut() {
        String exits = "plugin exited before we could connect";
        assertTrue(
                StartText.explained(
                                exits,
                                Product.OPENBAO,
                                List.of(),
                                new NodeAddress("https://bao-0:8200"))
                        .contains("without environment variables"));
        assertFalse(
                StartText.explained(
                                "checksums did not match",
                                Product.OPENBAO,
                                List.of(),
                                new NodeAddress("https://bao-0:8200"))
                        .contains("without environment variables"));
    }

    @Test
    void whatARehearsalChangesOnTheServerIsRecordedWithItsVerdict() {
        RehearsalResult result = run();

        assertEquals(
                cluster.sends().stream().map(r -> r.method() + " " + r.path()).toList(),
                journal.events(ReloadEvent.Requested.class).stream()
                        .map(ReloadEvent.Requested::request)
                        .toList());
        Verdict verdict = journal.events(ReloadEvent.Closed.class).getLast().verdict();
        assertEquals(Verdict.Word.VERIFIED, verdict.word());
        assertEquals(Plans.NEW.version() + " starts on all 3 nodes.", verdict.sentence());
        assertEquals(
                Set.of(journal.recent(1).getFirst().run()),
                result.findings().stream()
                        .map(RehearsalResult.Finding::run)
                        .collect(Collectors.toSet()));
        assertFalse(journal.leased());
    }

    @Test
    void whatCannotBeRecordedIsNotSent() {
        journal.beginsNothing();

        rehearse().forEach(o -> assertTrue(o instanceof CannotTell, o::toString));
        assertEquals(List.of(), sent());
        assertEquals(List.of(), kept.all());
    }

    @Test
    void whatTheServerRefusesToMakeIsNotRemoved() {
        cluster.answers(new Answer.Refused(403, "permission denied", "by policy"));

        assertEquals("", run().left());
        assertEquals(1, sent().size());
        assertEquals(List.of(), kept.all());
    }

    @Test
    void aTrialNeedsAVersionThatRuns() {
        List<Mount> down =
                List.of(
                        Example.mount(
                                "docs/", "docs", Plans.NEW.version(), new PluginBuild("", "")));
        ReloadPlan repair =
                Plans.ofMounts(
                        Example.snapshot(BAO_2_7, down, Plans.ROWS),
                        ReloadScope.GLOBAL,
                        Pace.CAREFUL,
                        down);

        RehearsalResult result =
                new Rehearsal(cluster, HERE, clock, kept, journal::begin)
                        .run(repair, _ -> false, _ -> {});

        assertEquals(
                Set.of(new CannotTell("docs/ is down on bao-0")), Set.copyOf(outcomes(result)));
        assertEquals(List.of(), sent());
    }

    /// Vault looks for the file only when the plugin is registered. Its catalog row is always there.
    @Test
    void onVaultAMissingProgramIsFoundByRegisteringItAndNotRefutedByReading() {
        ReloadPlan older = Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        String words =
                "error while validating the command path: lstat /plugins/docs: no such file or directory";
        ScriptedCluster vault = alone(older).answers(new Answer.Failed(500, words, List.of()));

        RehearsalResult result =
                new Rehearsal(vault, HERE, clock, kept, journal::begin)
                        .run(older, _ -> false, _ -> {});

        assertEquals(List.of(new WouldFail(words)), outcomes(result));
        RehearsalResult rows =
                ProgramRow.ofAll(vault, older.nodes(), PluginChange.of(older), Runnable::run);
        assertEquals(result.findings(), StartText.known(older, result, rows));
    }

    @Test
    void nothingIsSentWhereTheOldVersionCouldNotStartAgain() {
        cluster.programs((node, version) ->
                node.equals("bao-2") && version.equals(Plans.OLD.version())
                        ? new Part.Unreadable<>(NO_FILE)
                        : program(version));

        rehearse().forEach(o -> assertTrue(o instanceof CannotTell, o::toString));
        assertEquals(List.of(), sent());
    }

    @Test
    void nothingIsSentThatCouldNotBeCleanedUpAfterACrash() {
        TemporaryMounts full =
                new TemporaryMounts() {
                    @Override
                    public List<TemporaryMount> all() {
                        return List.of();
                    }

                    @Override
                    public void add(TemporaryMount mount) throws IOException {
                        throw new IOException("disk full");
                    }

                    @Override
                    public void remove(TemporaryMount mount) {}
                };

        new Rehearsal(cluster, HERE, clock, full, journal::begin).run(plan, _ -> false, _ -> {});

        assertEquals(List.of(), sent());
    }

    @Test
    void onlyOwnLeftoversAreRemoved() {
        TemporaryMount taken = left("reseat-rehearsal-1", HERE, "");
        TemporaryMount elsewhere =
                left("reseat-rehearsal-2", new NodeAddress("https://other:8200"), "");
        TemporaryMount behindTheSameTunnel = left("reseat-rehearsal-3", HERE, "vault-staging");
        kept.add(taken);
        kept.add(elsewhere);
        kept.add(behindTheSameTunnel);
        cluster.reads((_, _, _) -> new MountReading.Own(Plans.OLD, "", "kv_1234"));

        new Leftovers(cluster, HERE, clock, kept).removeAll();

        assertEquals(List.of(elsewhere, behindTheSameTunnel), kept.all());
        assertTrue(sent().stream().noneMatch(s -> s.contains("mounts/")), sent()::toString);
    }

    @Test
    void aLeftoverInAnotherKubernetesContextStaysListed() {
        cluster.through(new Tunnel.Kubernetes("prod", "vault", "vault-0"));
        TemporaryMount inProd = left("reseat-rehearsal-1", HERE, TemporaryMount.nameOf(cluster));
        kept.add(inProd);
        kept.add(left("reseat-rehearsal-2", HERE, cluster.name()));
        cluster.through(new Tunnel.Kubernetes("restored", "vault", "vault-0"));
        cluster.reads((_, _, _) -> new MountReading.NoMount());

        new Leftovers(cluster, HERE, clock, kept).removeAll();

        assertEquals(List.of(inProd), kept.all());
    }

    private static TemporaryMount left(String name, NodeAddress address, String cluster) {
        return new TemporaryMount(
                name, address, cluster, Namespace.ROOT, PluginType.SECRET, "v1.0.0", "v1.1.0");
    }

    @Test
    void isNotOfferedWhereItCouldInterruptLiveMounts() {
        assertEquals("", objection("2.7.2"));
        assertEquals(
                "You can’t rehearse on OpenBao 2.7.1, because it could interrupt live mounts.",
                objection("2.7.1"));
        assertTrue(objection("2.6.6").contains("can’t rehearse"));
        assertTrue(objection("2.6.2").contains("can’t rehearse"));
        assertEquals("", objection("2.4.0"));
    }

    private static String objection(String version) {
        return Rehearsal.objection(TraitsTable.of(Product.OPENBAO, ServerVersion.of(version)))
                .orElse("");
    }

    @Test
    void aVersionWithVariablesThatDoesNotStartWithoutThemIsUnknown() {
        assertInstanceOf(CannotTell.class, tried("HTTPS_PROXY must be set", true));
        assertInstanceOf(WouldFail.class, tried("HTTPS_PROXY must be set", false));
        assertInstanceOf(WouldFail.class, tried("checksums did not match", true));
    }

    private Outcome tried(String words, boolean variables) {
        ReloadPlan older = Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        ScriptedCluster vault =
                alone(older).answers(DONE, new Answer.Failed(500, words, List.of()), DONE);
        return outcomes(
                        new Rehearsal(vault, HERE, clock, kept, journal::begin)
                                .run(older, _ -> variables, _ -> {}))
                .getFirst();
    }

    @Test
    void aDownloadedProgramIsLookedForButNotCopied() {
        cluster.programs((_, version) ->
                program(version)
                        .map(p ->
                                new PluginProgram(
                                        p.command(),
                                        p.args(),
                                        p.sha256(),
                                        "",
                                        "",
                                        EntrySource.DECLARED_IMAGE)));

        rehearse()
                .forEach(o ->
                        assertTrue(o.toString().contains("downloaded from an image"), o::toString));
        assertEquals(List.of(), cluster.sends());
        outcomes(ProgramRow.ofAll(cluster, plan.nodes(), PluginChange.of(plan), Runnable::run))
                .forEach(o -> assertEquals(new RehearsalResult.Awaited(), o));
    }

    @Test
    void nothingIsCreatedOnStandbysThatALimitedTokenCannotCheck() {
        cluster.token(() ->
                Example.known(
                        new TokenFacts("ann", List.of(), null, 1000, Namespace.ROOT, "", false)));

        assertEquals(3, rehearse().stream().filter(CannotTell.class::isInstance).count());
        assertEquals(List.of(), cluster.sends());
    }

    private static List<String> cures(RehearsalResult result) {
        return result.findings().stream()
                .flatMap(t -> t.cure().stream())
                .map(RehearsalResult.Cure::sentences)
                .toList();
    }

    private RehearsalResult againAfterAGoodOne() {
        return run().keeping(Trials.of(plan, _ -> new Starts()).findings());
    }

    static Stream<Answer> notPermitted() {
        return Stream.of(
                failed(NOT_EXECUTABLE),
                new Answer.Refused(
                        403,
                        "error verifying checksum: open /plugins/docs: permission denied",
                        ""));
    }

    @ParameterizedTest
    @MethodSource("notPermitted")
    void aRunningBuildThatNeedsChmodReplacesAGoodResult(Answer answer) {
        standbysAnswer(REDIRECT, answer);

        List<Check> checks = StartText.evidence(plan, againAfterAGoodOne().findings()).checks();

        assertEquals(List.of(Check.Code.START_UNKNOWN), checks.stream().map(Check::code).toList());
        assertTrue(checks.getFirst().text().contains("On bao-2: chmod 755 /plugins/docs."));
    }

    @Test
    void aRunningBuildThatNeedsChmodReplacesNoFailure() {
        standbysAnswer(REDIRECT, failed(NOT_EXECUTABLE));

        RehearsalResult result = againAfter("exit status 1");

        assertEquals(3, failing(result).size());
        assertTrue(result.left().contains("chmod 755"), result::left);
    }

    @ParameterizedTest
    @ValueSource(strings = {"open /etc/docs.key: permission denied", Trials.MISSING, WRONG_SUM})
    void anyOtherErrorOfTheRunningBuildKeepsAGoodResult(String words) {
        standbysAnswer(REDIRECT, failed(words));

        assertEquals(Set.of(new Starts()), Set.copyOf(outcomes(againAfterAGoodOne())));
    }

    @ParameterizedTest
    @CsvSource({
        "error loading shared library libx.so, Run ldd, true",
        "lstat /plugins/docs: no such file, Copy it there, true",
        "path /plugins/docs is not owned by my uid 100, sudo chown 100, true",
        "plugin exited before we could connect, run ldd, false",
        "API_KEY is not set, Look for the cause in the server log of bao-2., false"
    })
    void eachCauseOfTheRunningBuildGetsItsCure(String error, String cure, boolean liesInTheFile) {
        standbysAnswer(REDIRECT, failed(error));

        String text = StartText.evidence(plan, run().findings()).checks().getFirst().text();

        assertTrue(text.contains(cure), text);
        assertTrue(text.contains("Check every node for the same cause."), text);
        assertEquals(liesInTheFile, text.contains("and try again"), text);
        assertEquals(!liesInTheFile, text.contains("If v1.0.0 needs variables"), text);
    }

    static Stream<Answer> withoutCure() {
        return Stream.of(failed(WRONG_SUM), new Answer.Lost("connection reset by peer"));
    }

    /// An upgrade can intend to replace the file, and a lost answer says nothing about the plugin.
    @ParameterizedTest
    @MethodSource("withoutCure")
    void aReplacedFileAndALostAnswerGetNoCure(Answer answer) {
        standbysAnswer(REDIRECT, answer);

        assertEquals(List.of(), cures(run()));
    }

    @Test
    void aClosedFolderNeedsChmodToo() {
        VaultFailure closed =
                new VaultFailure.Rejected(
                        new FailedRequest("GET", HERE, "/v1/sys"),
                        500,
                        "lstat /plugins/docs: permission denied");
        cluster.programs((node, version) ->
                node.equals("bao-2") ? new Part.Unreadable<>(closed) : program(version));

        assertTrue(cures(run()).getFirst().contains("On bao-2: chmod"));
    }

    @Test
    void aStandbyThatGotTheMountUnaskedNeedsChmodToo() {
        standbysAnswer(DONE, DONE);
        cluster.probes((node, _, _) ->
                        node.equals("bao-2")
                                ? new Probe.Down(404, "backend is nil")
                                : new Probe.Serves())
                .answers(DONE, DONE, failed(NOT_EXECUTABLE));

        assertTrue(cures(run()).getFirst().contains("On bao-2: chmod"));
    }

    /// `bao-1` saves the mount by itself, and the active node knows none until it is asked to make one.
    private void standbySavesTheMount(Answer toUnmount) {
        standbysAnswer(node -> {
            if (cluster.sends().getLast().method().equals("DELETE")) {
                return toUnmount;
            }
            return node.equals("bao-1") ? DONE : REDIRECT;
        });
        cluster.reads((node, mount, _) ->
                node.equals("bao-1") || askedToMount().contains("bao-0")
                        ? new MountReading.Own(configured(), configured().version(), "x_" + mount)
                        : new MountReading.NoMount());
    }

    @Test
    void aMountThatOnlyAStandbyHasSavedIsRemovedThereAtOnce() {
        standbySavesTheMount(DONE);

        assertEquals(List.of(new Starts(), new Starts(), new Starts()), rehearse());
        assertEquals(
                List.of(
                        "bao-1 POST mounts/x old",
                        "bao-1 DELETE mounts/x",
                        "bao-2 POST mounts/x old",
                        "bao-0 POST mounts/x old"),
                sent().subList(1, 5));
        assertTrue(cluster.sends().get(2).forbidsForwarding());
        assertEquals(List.of(), kept.all());
    }

    /// On raft, that standby has become active. The former leader may tell its index only before or after that.
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aFailoverIsNoSavedQuestion(boolean indexBefore, boolean indexAfter) {
        standbySavesTheMount(DONE);
        cluster.raft(_ -> {
            boolean tells = askedToMount().isEmpty() ? indexBefore : indexAfter;
            return tells
                    ? Example.known(new RaftPosition(7, false))
                    : new Part.Unreadable<>(NO_FILE);
        });

        run();

        assertEquals(List.of("bao-1"), askedToMount());
        assertFalse(sent().contains("bao-1 DELETE mounts/x"), sent()::toString);
    }

    @Test
    void aSavedQuestionIsAlsoRemovedIfNoIndexCanBeRead() {
        standbySavesTheMount(DONE);
        cluster.raft(_ -> new Part.Unreadable<>(NO_FILE));

        run();

        assertEquals("bao-1 DELETE mounts/x", sent().get(2));
    }

    @Test
    void savingTheMountCountsAsAStartOfTheRunningBuild() {
        standbySavesTheMount(DONE);
        cluster.programs((_, version) -> sharedFile(version)).answers(DONE, failed(WRONG_SUM));

        assertEquals(List.of("bao-1", "bao-2"), failing(run()));
    }

    @Test
    void aMountThatStaysOnAStandbyIsNamedAndKeepsItsPluginUntilAFailover() {
        standbySavesTheMount(failed("no database"));
        Leftovers later = new Leftovers(cluster, HERE, clock, kept);

        String left = run().left();
        later.removeAll();

        assertTrue(
                left.contains(kept.all().getFirst().name() + "/ from bao-1 (no database)"), left);
        assertEquals("bao-1 DELETE mounts/x", sent().getLast());

        cluster.reads((_, mount, _) -> new MountReading.Own(Plans.OLD, "", "x_" + mount));
        later.removeAll();

        assertTrue(sent().contains("bao-0 DELETE mounts/x"), sent()::toString);
        assertEquals(List.of(), kept.all());
    }

    @Test
    void withoutTheActiveNodesAnswerNothingIsUnmountedAtAStandby() {
        standbysAnswer(DONE, REDIRECT);
        cluster.reads((_, _, _) -> new MountReading.NotReadable(NO_FILE));

        run();

        assertEquals(List.of("bao-1"), askedToMount());
        assertFalse(sent().contains("bao-1 DELETE mounts/x"));
    }
}
